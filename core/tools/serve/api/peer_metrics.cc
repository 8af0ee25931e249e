#include "serve/api/peer_metrics.h"

#include <array>
#include <string>
#include <string_view>

#include "base/text.h"

namespace orrery::net {

namespace {

std::string hex(NodeId id) {
  return text("{:x}", id.value());
}

struct CountRow {
  std::string_view name;
  std::string_view help;
  std::string_view label;  // "To" the other member, or "From" it
  std::uint64_t (*count)(const PeerCounters& figures);
};

constexpr std::array kCounts{
    CountRow{"etcd_network_peer_sent_bytes_total", "Bytes sent to the peer.", "To",
             [](const PeerCounters& one) { return one.sent_bytes; }},
    CountRow{"etcd_network_peer_received_bytes_total", "Bytes received from the peer.", "From",
             [](const PeerCounters& one) { return one.received_bytes; }},
    CountRow{"etcd_network_peer_sent_failures_total",
             "Messages that could not be sent to the peer.", "To",
             [](const PeerCounters& one) { return one.failed_sends; }},
    CountRow{"etcd_network_snapshot_send_success", "Snapshots sent to the peer successfully.", "To",
             [](const PeerCounters& one) { return one.sent.successes; }},
    CountRow{"etcd_network_snapshot_send_failures", "Snapshots that could not be sent to the peer.",
             "To", [](const PeerCounters& one) { return one.sent.failures; }},
    CountRow{"etcd_network_snapshot_receive_success",
             "Snapshots received from the peer and accepted.", "From",
             [](const PeerCounters& one) { return one.received.successes; }},
    CountRow{"etcd_network_snapshot_receive_failures",
             "Snapshots from the peer that were not accepted.", "From",
             [](const PeerCounters& one) { return one.received.failures; }}};

struct TimeRow {
  std::string_view name;
  std::string_view help;
  std::string_view label;
  const Histogram& (*times)(const PeerCounters& figures);
};

constexpr std::array kTimes{
    TimeRow{"etcd_network_peer_round_trip_time_seconds", "Round-trip time to the peer.", "To",
            [](const PeerCounters& one) -> const Histogram& { return one.round_trips; }},
    TimeRow{"etcd_network_snapshot_send_total_duration_seconds", "Time taken to send a snapshot.",
            "To", [](const PeerCounters& one) -> const Histogram& { return one.sent.times; }},
    TimeRow{"etcd_network_snapshot_receive_total_duration_seconds",
            "Time taken to receive a snapshot.", "From",
            [](const PeerCounters& one) -> const Histogram& { return one.received.times; }}};

void add_links(MetricsText& out, const std::string& self, const FiguresByPeer& others) {
  constexpr Metric kActive{"etcd_network_active_peers", kGauge,
                           "Whether the connection to the peer is active."};
  constexpr Metric kBreaks{"etcd_network_disconnected_peers_total", kCounter,
                           "Peer connections that were lost."};
  const auto labels = [&](NodeId id) { return text(R"(Local="{}",Remote="{}")", self, hex(id)); };
  for (const auto& [id, one] : others) out.line(kActive, labels(id), one.is_active ? 1 : 0);
  for (const auto& [id, one] : others) {
    if (one.breaks > 0) out.line(kBreaks, labels(id), one.breaks);
  }
}

}  // namespace

void add_peer_metrics(MetricsText& out, const server::Member& member, const FiguresByPeer& others) {
  const std::string self = hex(member.id());
  if (others.empty()) {
    for (const auto& [id, one] : member.running().membership.members()) {
      if (id == member.id()) continue;
      const std::string other = hex(id);
      out.add_unmeasured("etcd_network_active_peers", kGauge,
                         text(R"(Local="{}",Remote="{}")", self, other));
      out.add_unmeasured("etcd_network_peer_received_bytes_total", kCounter,
                         text(R"(From="{}")", other));
      return out.add_unmeasured("etcd_network_peer_sent_bytes_total", kCounter,
                                text(R"(To="{}")", other));
    }
    return;
  }
  add_links(out, self, others);
  for (const CountRow& row : kCounts) {
    for (const auto& [id, one] : others) {
      if (row.count(one) == 0) continue;
      out.line({row.name, kCounter, row.help}, text(R"({}="{}")", row.label, hex(id)),
               row.count(one));
    }
  }
  for (const TimeRow& row : kTimes) {
    for (const auto& [id, one] : others) {
      if (row.times(one).total() == 0) continue;
      out.times(row.name, row.help, text(R"({}="{}")", row.label, hex(id)), row.times(one));
    }
  }
}

}  // namespace orrery::net
