// Reads the bands about Raft and the order of events: logs, messages, lanes and the WAL.
#include <algorithm>
#include <array>
#include <set>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/diagram/bands.h"
#include "gui/scene/queries/disk_and_wal_rows.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/member_status.h"
#include "narration/condition_text.h"
#include "narration/key_and_entry_format.h"
#include "proto/codec.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

constexpr std::uint64_t kBandColumns = 5;
constexpr std::size_t kMostArrows = 6;

// Calls visit(before, action, after) for the steps after `from`.
template <class Visit>
void replay_for_band(const BandSource& source, std::size_t from, const Visit& visit) {
  const sim::Timeline& timeline = source.run.timeline();
  sim::World world = sim::Timeline(timeline).world_at(std::min(from, timeline.position()));
  for (std::size_t at = from + 1; at <= timeline.position(); ++at) {
    const sim::World before = world;
    const sim::Action action = timeline.action_before(at);
    if (!world.perform(action)) return;
    visit(before, action, world);
  }
}

// By how the description begins. Five entries must fit on a phone.
constexpr auto kShortEntryLabels = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"member attributes", "attributes"},
     {"lease checkpoint", "checkpoint"},
     {"a lease of", "grant"},
     {"revoke lease", "revoke"},
     {"authenticate", "log in"},
     {"remove a member", "remove"},
     {"user grant-role", "grant role"}});

DiagramCell entry_cell(const sim::World& world, const raftpb::Entry& entry) {
  std::string label = narration::describe_entry(world, entry);
  if (entry.type == raftpb::EntryType::Normal && entry.data.empty()) label = "no-op";
  if (label.starts_with("put ") && label.size() < 18) label.erase(0, 4);
  for (const auto& [begin, brief] : kShortEntryLabels) {
    if (label.starts_with(begin)) label = brief;
  }
  return {.text = label, .detail = text("term {}", entry.term.value()), .term = entry.term.value()};
}

DiagramBand log_band(const BandSource& source, std::uint32_t no, std::uint64_t first) {
  const server::Member& member = source.world().member(no);
  const MemberLog log(member);
  DiagramBand band{.label = text("n{} {}", no, role_label(source.world(), no)),
                   .grid = "log",
                   .id = text("log of n{}", no)};
  if (member.up()) {
    band.detail = text("term {}{}", member.running().raft.term().value(),
                       is_partitioned(source.world(), no) ? ", cut off" : "");
  }
  if (!log.is_readable()) return band;
  const auto durable = source.run.world().member(no).up()
                           ? member.running().raft.storage().last_index().value()
                           : log.last();
  for (std::uint64_t index = first; index <= log.last(); ++index) {
    DiagramCell cell{.text = "snapshot", .tone = DiagramCell::Tone::Absent};
    if (const raftpb::Entry* entry = log.at(index)) cell = entry_cell(source.world(), *entry);
    cell.column = index - first;
    cell.is_tentative = index > durable && cell.term != 0;
    cell.is_committed = index <= log.committed();
    band.cells.push_back(std::move(cell));
  }
  if (band.cells.empty()) band.note = text("its log ends at entry {}", log.last());
  return band;
}

// -- messages

std::string append_label(const raftpb::Message& m) {
  const std::string previous = text("after {} of term {}", m.index.value(), m.log_term.value());
  if (m.entries.empty()) return text("AppendEntries: commit {}", m.commit.value());
  return text("{}, {}", narration::span_text(m.entries.front().index, m.entries.back().index),
              previous);
}

std::string read_id_label(const Blob& context) {
  return text("read {}", context.empty() ? 0 : static_cast<unsigned char>(context.view().back()));
}

std::string vote_message_label(const raftpb::Message& m) {
  using enum raftpb::MessageType;
  if (m.type == PreVoteResp)
    return text("I would{}, term {}", m.reject ? " not" : "", m.term.value());
  if (m.type == VoteResp) return text("{}, term {}", m.reject ? "no" : "yes", m.term.value());
  return text("{} in term {}? My log ends at {}", m.type == Vote ? "Vote" : "PreVote",
              m.term.value(), m.index.value());
}

std::string raft_message_label(const raftpb::Message& m) {
  using enum raftpb::MessageType;
  const std::string read = m.context.empty() ? "" : " for " + read_id_label(m.context);
  if (m.type == App) return append_label(m);
  if (m.type == AppResp && m.reject) return text("rejected: try {}", m.reject_hint.value());
  if (m.type == AppResp) return text("I have up to {}", m.index.value());
  if (m.type == Vote || m.type == PreVote || m.type == VoteResp || m.type == PreVoteResp)
    return vote_message_label(m);
  if (m.type == Heartbeat && read.empty()) return text("heartbeat: commit {}", m.commit.value());
  if (m.type == Heartbeat) return "heartbeat" + read;
  if (m.type == HeartbeatResp) return "reply" + read;
  if (m.type == ReadIndex) return "ReadIndex, " + read_id_label(m.entries.front().data);
  if (m.type == ReadIndexResp) return text("read index {}", m.index.value());
  return "proposal";
}

struct ListedMessage {
  server::Address from;
  server::Address to;
  DiagramArrow arrow;
};

std::optional<DiagramArrow> watch_arrow(const rpc::WatchResponse& response) {
  if (response.created) return std::nullopt;
  if (response.canceled) return DiagramArrow{.text = "canceled", .is_refusal = true};
  if (!response.events.empty())
    return DiagramArrow{.text = count_text(response.events.size(), "event")};
  return DiagramArrow{.text = text("progress: all up to {}", response.header.revision)};
}

std::optional<DiagramArrow> raft_arrow(const BandSource& source, const raftpb::Message& m) {
  using enum raftpb::MessageType;
  const bool is_beat = m.type == Heartbeat || m.type == HeartbeatResp;
  const bool is_read =
      m.type == ReadIndex || m.type == ReadIndexResp || (is_beat && !m.context.empty());
  const bool is_vote =
      m.type == Vote || m.type == VoteResp || m.type == PreVote || m.type == PreVoteResp;
  const bool is_append = m.type == App || m.type == AppResp || m.type == Prop;
  if ((is_read && source.has("reads")) || (is_vote && source.has("votes")) ||
      (is_append && source.has("appends")) || (m.type == Heartbeat && source.has("beats"))) {
    return DiagramArrow{.text = raft_message_label(m), .is_refusal = m.reject};
  }
  return std::nullopt;
}

std::optional<DiagramArrow> arrow_of(const BandSource& source, const server::Payload& payload) {
  if (const auto* message = get_if<raftpb::Message>(&payload)) return raft_arrow(source, *message);
  if (const auto* post = get_if<CopyOnWrite<server::SnapshotPost>>(&payload)) {
    return DiagramArrow{
        .text = text("the whole store, as of entry {}", (*post)->message.snapshot.index.value())};
  }
  if (const auto* answer = get_if<server::WatchAnswer>(&payload))
    return source.has("watches") ? watch_arrow(answer->response) : std::nullopt;
  if (!source.has("calls")) return std::nullopt;
  if (const auto* call = get_if<server::CallRequest>(&payload))
    return DiagramArrow{.text = narration::describe_request(source.world(), call->request)};
  if (const auto* answer = get_if<server::CallAnswer>(&payload))
    return DiagramArrow{.text = answer->error ? "error" : "OK", .is_refusal = !!answer->error};
  return std::nullopt;
}

std::vector<ListedMessage> listed_messages(const BandSource& source) {
  std::vector<ListedMessage> out;
  const std::vector<std::uint32_t> members = source.members();
  const auto is_named = [&](const server::Address& party) {
    return party.kind == server::Address::Kind::Client || std::ranges::count(members, party.no) > 0;
  };
  const auto add = [&](const server::Address& from, const server::Address& to,
                       const server::Payload& payload, bool is_in_flight) {
    auto arrow = is_named(from) && is_named(to) ? arrow_of(source, payload) : std::nullopt;
    if (!arrow) return;
    arrow->is_in_flight = is_in_flight;
    const auto is_same = [&](const ListedMessage& one) {
      return one.from == from && one.to == to && one.arrow.text == arrow->text &&
             one.arrow.is_in_flight == is_in_flight;
    };
    if (std::ranges::none_of(out, is_same)) out.push_back({from, to, *std::move(arrow)});
  };
  replay_for_band(source, source.has("all") ? source.mark_begin : source.block_begin,
                  [&](const sim::World& before, const sim::Action& action, const sim::World&) {
                    const auto* delivery = get_if<sim::Deliver>(&action);
                    if (delivery == nullptr) return;
                    const sim::MessageId& id = delivery->message;
                    add(id.from, id.to, before.network().find(id)->payload, false);
                  });
  for (const auto& [id, channel] : source.world().network().channels()) {
    for (const sim::InFlight& one : channel.queue) add(id.from, id.to, one.payload, true);
  }
  return out;
}

// -- lanes

struct PhaseLabel {
  std::string_view lane;
  std::string_view phase;
  std::string_view label;
};

// The other phases are bookkeeping.
constexpr std::array kPhaseLabels{
    PhaseLabel{"apply", "change", "write"},        PhaseLabel{"apply", "notify", "notify"},
    PhaseLabel{"apply", "wake", "answer"},         PhaseLabel{"sync-watchers", "choose", "choose"},
    PhaseLabel{"sync-watchers", "scan", "scan"},   PhaseLabel{"sync-watchers", "send", "move"},
    PhaseLabel{"compact", "batch", "delete"},      PhaseLabel{"", "commit: write-pages", "pages"},
    PhaseLabel{"", "commit: sync-pages", "fsync"}, PhaseLabel{"", "commit: write-meta", "meta"},
    PhaseLabel{"", "commit: sync-meta", "fsync"}};

bool holds_lock(const BandSource& source, const sim::World& world, server::LaneKind lane) {
  const server::VolatileState* memory = sim::find_running(world, source.member());
  return memory != nullptr &&
         (source.has("watch-mutex") ? memory->watch_mutex : memory->batch_tx).owner == lane;
}

bool waits_for_lock(const sim::World& world, const std::string& subject) {
  return std::ranges::any_of(world.blocked(), [&](const sim::BlockedAction& one) {
    return one.subject == subject && !one.reasons.empty() &&
           narration::lock_owner(one.reasons.back()).has_value();
  });
}

// -- the WAL

// An entry replaces those from its index on.
void mark_replaced(std::vector<DiagramCell>& cells, const std::vector<std::uint64_t>& indexes,
                   std::uint64_t index) {
  for (std::size_t i = 0; i < indexes.size(); ++i) {
    if (indexes[i] < index) continue;
    cells[i].term = 0;
    cells[i].tone = DiagramCell::Tone::Absent;
    cells[i].detail = "replaced";
  }
}

}  // namespace

Diagram log_bands(const BandSource& source) {
  std::uint64_t last = 0;
  for (const std::uint32_t no : source.members()) {
    const MemberLog log(source.world().member(no));
    if (log.is_readable()) last = std::max(last, log.last());
  }
  const std::uint64_t first =
      std::max(source.number(1), std::max(last, kBandColumns) - kBandColumns + 1);
  Diagram out;
  for (const std::uint32_t no : source.members()) out.push_back(log_band(source, no, first));
  const auto longest =
      std::ranges::max_element(out, {}, [](const DiagramBand& band) { return band.cells.size(); });
  // The first band numbers the columns, even those that it has no entry in.
  const std::size_t columns = longest->cells.size();
  std::vector<DiagramCell>& top = out.front().cells;
  if (columns > 0) out.front().note.clear();
  while (top.size() < columns)
    top.push_back({.tone = DiagramCell::Tone::Blank, .column = top.size()});
  for (std::size_t i = 0; i < top.size(); ++i) top[i].above = text("entry {}", first + i);
  return out;
}

Diagram message_bands(const BandSource& source) {
  std::vector<ListedMessage> messages = listed_messages(source);
  const std::size_t most = source.number(kMostArrows);
  if (messages.size() > most)
    messages.erase(messages.begin(), messages.end() - static_cast<std::ptrdiff_t>(most));
  std::set<server::Address> parties;
  for (const ListedMessage& one : messages) parties.insert({one.from, one.to});
  DiagramBand band{.label = "Messages", .note = messages.empty() ? "none" : ""};
  // Clients come first.
  std::vector<server::Address> ordered(parties.begin(), parties.end());
  std::ranges::stable_partition(ordered, [](const server::Address& party) {
    return party.kind == server::Address::Kind::Client;
  });
  for (const server::Address& party : ordered) band.parties.push_back(server::to_text(party));
  const auto place_of = [&](const server::Address& party) {
    return static_cast<std::size_t>(std::ranges::find(ordered, party) - ordered.begin());
  };
  for (ListedMessage& one : messages) {
    one.arrow.from = place_of(one.from);
    one.arrow.to = place_of(one.to);
    band.arrows.push_back(std::move(one.arrow));
  }
  return {band};
}

Diagram lane_bands(const BandSource& source) {
  Diagram out;
  for (const char* lane : {"sync-watchers", "commit", "compact", "apply"}) {
    if (source.has(lane)) out.push_back({.label = lane, .detail = "goroutine", .grid = kTimeGrid});
  }
  const std::uint32_t no = source.member();
  const char* const lock = source.has("watch-mutex") ? "mutex" : "lock";
  std::size_t column = 0;
  const auto add_phase = [&](const sim::World& before, const sim::Action& action,
                             const sim::World& after) {
    const auto* run = get_if<sim::RunLane>(&action);
    if (run == nullptr || run->member != no) return;
    const auto band = std::ranges::find(out, server::to_text(run->lane.kind), &DiagramBand::label);
    if (band == out.end()) return;
    const std::string phase = server::position_of(before.member(no), run->lane);
    const auto named = std::ranges::find_if(kPhaseLabels, [&](const PhaseLabel& one) {
      return one.phase == phase && (one.lane.empty() || one.lane == band->label);
    });
    if (named == kPhaseLabels.end()) return;
    const bool holds =
        holds_lock(source, before, run->lane.kind) || holds_lock(source, after, run->lane.kind);
    band->cells.push_back({.text = std::string(named->label),
                           .detail = holds ? text("has {}", lock) : "",
                           .is_strong = holds,
                           .column = column++});
  };
  replay_for_band(source, source.mark_begin, add_phase);
  for (DiagramBand& band : out) {
    if (!waits_for_lock(source.world(), text("n{} {}", no, band.label))) continue;
    band.cells.push_back(
        {.text = "waits", .detail = text("for {}", lock), .is_tentative = true, .column = column});
  }
  return out;
}

Diagram held_read_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  const std::string label = text("Reads at n{}", member.no());
  if (!member.up()) return {band_of_stopped(label, member)};
  const server::VolatileState& memory = member.running();
  return {{.label = label,
           .cells = {{.text = text("{}", memory.read.round.size()), .above = "waiting for Raft"},
                     {.text = text("{}", memory.raft.state().postponed_reads.size()),
                      .above = "queued in Raft"}}}};
}

Diagram wal_bands(const BandSource& source) {
  const server::Member& member = source.world().member(source.member());
  DiagramBand band{.label = text("n{}'s WAL", member.no()), .detail = "in file order"};
  std::vector<std::uint64_t> indexes;  // by cell
  for (const WalFile& file : read_segments(member.disk())) {
    for (const wal::Located& one : file.segment.records) {
      if (one.record.type != walpb::RecordType::Entry) continue;
      const auto entry = raftpb::decode<raftpb::Entry>(one.record.data);
      if (!entry || entry->index.value() < source.number(1)) continue;
      mark_replaced(band.cells, indexes, entry->index.value());
      DiagramCell cell = entry_cell(source.world(), *entry);
      cell.above = text("entry {}", entry->index.value());
      cell.is_tentative = !is_durable(*member.disk().find_file(file.path), one.offset,
                                      BytesView(file.stored).substr(one.offset, one.size));
      if (cell.is_tentative) cell.detail = "not synced";
      band.cells.push_back(std::move(cell));
      indexes.push_back(entry->index.value());
    }
    if (file.segment.ending == wal::Ending::Torn)
      band.cells.push_back({.text = "torn record", .is_tentative = true});
  }
  if (band.cells.size() > kBandColumns + 1)
    band.cells.erase(band.cells.begin(), band.cells.end() - kBandColumns - 1);
  if (band.cells.empty()) band.note = "no new entry";
  return {band};
}

}  // namespace orrery::scene
