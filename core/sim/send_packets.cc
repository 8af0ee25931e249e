// Puts the packets that a step sent onto the simulated network, or drops them.
#include <utility>

#include "base/switches/changes.h"
#include "base/switches/corrections.h"
#include "base/text.h"
#include "sim/external_node/go_raft.h"
#include "sim/external_node/value_text.h"
#include "sim/world.h"

namespace orrery::sim {

using server::Address;
using server::Effects;
using server::Packet;

namespace {

bool is_elsewhere(const World& world, const Address& address) {
  return world.config().settings.members.others_outside && address.kind == Address::Kind::Member &&
         address.no > world.member_count();
}

bool runs_program(const client::Client& client) {
  for (const auto& [number, process] : client.processes()) {
    if (process.program != 0) return true;
  }
  return false;
}

// An agent without a deadline is meant to hang, so its call does not count.
bool is_awaited_for_good(const client::Client& client, std::uint64_t number) {
  const client::Call* call = client.calls().find(number);
  if (call == nullptr || call->has_deadline) return false;
  return call->program == 0 || call->is_keep_alive || call->style.as_etcdctl;
}

// TCP retransmits what a cut link loses, so a stream has no gaps: its messages wait until the link heals. A unary call
// has a connection of its own, as with etcdctl, which is lost with the call, unless the client waits for it without a
// deadline.
bool is_retransmitted(const World& world, const Packet& packet) {
  const bool to_client = packet.to.kind == Address::Kind::Client;
  const auto* owner = world.clients().find(to_client ? packet.to.no : packet.from.no);
  const bool is_of_client = to_client || packet.from.kind == Address::Kind::Client;
  if (!is_of_client || owner == nullptr ||
      server::cuts_lose_streams(world.config().settings.model()))
    return false;
  const server::Payload& payload = packet.payload;
  if (holds_alternative<server::ConnectionReset>(payload)) {
    const client::Client& client = **owner;
    return !client.watches().empty() || !client.polls().empty() ||
           !client.external_clients().streams().empty() || runs_program(client);
  }
  if (const auto* reset = get_if<server::CallReset>(&payload)) return reset->is_watch;
  if (const auto* request = get_if<server::CallRequest>(&payload))
    return is_awaited_for_good(**owner, request->call);
  if (const auto* answer = get_if<server::CallAnswer>(&payload))
    return is_awaited_for_good(**owner, answer->call);
  return true;
}

// etcd 3.5.0 lost the timeout: it was set on the HTTP transport's Dial, which Go ignores if there is a DialContext.
// from: etcd client/pkg/transport (timeout_transport.go, transport.go)
bool has_read_timeout(const server::Member& reader) {
  if (!reader.behavior().release_does(switches::Change::SilentStreamsTimeOut)) return false;
  return reader.program() == nullptr;
}

bool is_silent_link(const World& world, std::uint32_t from, std::uint32_t to) {
  return world.network().is_silent(server::member_address(from), server::member_address(to));
}

// Whether the reader's read timeout is running, because not even the writer's link heartbeats arrive.
bool misses_heartbeats(const World& world, std::uint32_t reader, std::uint32_t writer) {
  if (!has_read_timeout(world.member(reader))) return false;
  if (is_silent_link(world, writer, reader)) return true;
  const server::Behavior& behavior = world.member(reader).behavior();
  if (!behavior.has_correction(switches::Correction::PausedPeersLoseStreams)) return false;
  return world.member(writer).faults().paused;
}

// Follows an open stream through a silence. One that has timed out is opened again when the silence ends.
server::PeerStream with_silence(server::PeerStream stream, bool is_silent, Nanos now) {
  if (is_silent && !stream.silent_since) stream.silent_since = now;
  if (is_silent) return stream;
  if (stream.has_timed_out(now)) return {.open_since = now, .was_broken = true};
  stream.silent_since.reset();
  return stream;
}

// The network of the 6.5840 labs holds a request back for up to 27 ms, and a reply for 200 ms to 2.2 s.
std::int64_t lab_network_delay(bool is_reply, std::uint64_t random) {
  const std::uint64_t delay =
      is_reply ? 200 + below(random, 1 + below(combine(random, 1), 2'000)) : below(random, 27);
  return millis(static_cast<std::int64_t>(delay)).value();
}

}  // namespace

void World::flush(Effects& effects) {
  // A failed transmission may be reported to the sender's Raft, but that sends nothing, so one pass is enough.
  const std::vector<Packet> packets = std::move(effects.outbox());
  effects.outbox().clear();
  for (const Packet& packet : packets) transmit(effects, packet);
}

bool World::is_up(const Address& address) const {
  return address.no >= 1 && address.no <= members_.size() && member(address.no).up();
}

void World::transmit(Effects& effects, const Packet& packet) {
  const bool between_members =
      packet.from.kind == Address::Kind::Member && packet.to.kind == Address::Kind::Member;
  const bool leaves = is_elsewhere(*this, packet.to);
  const bool is_letter = holds_alternative<server::ProgramMessage>(packet.payload);
  const bool lost = (network_.drops(packet.from, packet.to) && !is_retransmitted(*this, packet)) ||
                    (between_members && !leaves && !is_letter && !is_up(packet.to)) ||
                    network_.is_reset(packet);
  if (effects.noting()) {
    effects.note(text("{} {} {} {}", server::to_text(packet.from), lost ? "x" : "->",
                      server::to_text(packet.to), external_node::payload_text(packet.payload)));
  }
  if (between_members && holds_alternative<server::CallRequest>(packet.payload))
    peer_streams_.set_idle_since(packet.from.no, packet.to.no, std::nullopt);
  if (lost) {
    if (between_members && !is_letter && member(packet.from.no).up()) {
      server::peer_unreachable(effects, edit_member(packet.from.no), packet);
    }
    return fail_call(packet, true);
  }
  if (leaves) {
    elsewhere_.outgoing.push_back(packet);
    return;
  }
  put_on_link(effects, packet);
}

void World::put_on_link(const Effects& effects, const Packet& packet) {
  const auto send = [&](const Packet& sent, Nanos due) {
    const ChannelId id{sent.from, sent.to, sent.channel};
    const bool was_empty = network_.front(id) == nullptr;
    network_.send(sent, due);
    if (was_empty) schedule_head(id);
  };
  Nanos due = now_ + latency(effects, packet).value();
  DegradedLink* link = network_.edit_degraded(packet.from, packet.to);
  if (link == nullptr) return send(packet, due);
  due += link->quality.latency.value();
  if (!holds_alternative<raftpb::Message>(packet.payload) &&
      !holds_alternative<server::ProgramMessage>(packet.payload)) {
    return send(packet, due);
  }
  const std::uint64_t ends = (std::uint64_t{packet.from.no} << 32U) | packet.to.no;
  const std::uint64_t random = effects.draw(Purpose::Fault, ends, link->draws++);
  if (below(random, 100) < link->quality.loss) {
    effects.note("the link loses that message");
    return fail_call(packet, false);
  }
  if (below(combine(random, 1), 100) >= link->quality.reorder) return send(packet, due);
  if (external_node::is_go_raft(config_.program)) {
    const bool is_reply = packet.channel == server::Channel::Append;
    const auto channel = is_reply ? server::Channel::Snapshot : server::Channel::Pipeline;
    return send({packet.from, packet.to, channel, packet.payload},
                due + lab_network_delay(is_reply, combine(random, 2)));
  }
  // Up to two heartbeat intervals, so that later messages overtake it even on a quiet link.
  const auto longest = static_cast<std::uint64_t>(2 * config_.settings.raft.tick.value());
  due += static_cast<std::int64_t>(below(combine(random, 2), longest));
  send({packet.from, packet.to, server::Channel::Pipeline, packet.payload}, due);
}

// A cut link also drops messages from other processes, because their sender would not hold them for later.
Result<void> World::act(ActionContext& /*effects*/, const Arrive& action) {
  const Address to = server::member_address(action.member);
  if (!config_.settings.members.others_outside || action.member == 0 || is_elsewhere(*this, to)) {
    return fail(Errc::Unsupported,
                "cannot deliver a message from a remote peer: only a member started with `orrery "
                "etcd` has peers outside the simulator");
  }
  const std::uint32_t no = action.sender == NodeId(0)
                               ? server::kUnnamedMember
                               : server::meet(edit_member(action.member), action.sender);
  const Address from = server::member_address(no);
  if (network_.is_cut(from, to)) return {};
  const ChannelId id{from, to, action.channel};
  const bool was_empty = network_.front(id) == nullptr;
  Packet packet{from, to, action.channel, *action.payload};
  if (config_.settings.hashes_prose()) server::hash_prose(packet.payload);
  network_.send(packet, now_);
  if (was_empty) schedule_head(id);
  return {};
}

Nanos World::latency(const Effects& effects, const Packet& packet) const {
  if (packet.channel == server::Channel::Calls) return config_.settings.network.call_latency;
  const auto* channel = network_.channels().find(ChannelId{packet.from, packet.to, packet.channel});
  const std::uint64_t number = channel == nullptr ? 0 : channel->sent;
  const std::uint64_t link = (std::uint64_t{packet.from.no} << 32U) | packet.to.no;
  const std::uint64_t random = effects.draw(
      Purpose::LinkLatency, combine(link, static_cast<std::uint64_t>(packet.channel)), number);
  const auto jitter = static_cast<std::uint64_t>(config_.settings.network.link_jitter.value());
  return config_.settings.network.link_latency +
         static_cast<std::int64_t>(below(random, jitter + 1));
}

// A cut link closes no stream at once: only the end of a process does, or a long silence.
void World::track_peer_streams(std::uint32_t dying) {
  for (std::uint32_t no = 1; no <= member_count(); ++no) {
    for (std::uint32_t other = no + 1; other <= member_count(); ++other) {
      const Address one = server::member_address(no);
      const Address peer = server::member_address(other);
      const bool is_open = no != dying && other != dying && is_up(one) && is_up(peer);
      const server::PeerStream was = peer_streams_.between(no, other);
      const bool is_silent =
          misses_heartbeats(*this, no, other) || misses_heartbeats(*this, other, no);
      const bool is_cut = is_silent_link(*this, no, other) || is_silent_link(*this, other, no);
      server::PeerStream stream = was;
      if (!is_open || (!was.open_since && (is_silent || is_cut))) {
        stream = {.open_since = std::nullopt, .was_broken = true};
      } else if (!was.open_since) {
        stream = {.open_since = now_, .was_broken = true};
      } else {
        stream = with_silence(was, is_silent, now_);
      }
      stream.hangs = is_cut || is_paused(one) || is_paused(peer);
      stream.drops_packets = is_cut;
      if (stream != was) peer_streams_.set(no, other, stream);
    }
  }
}

// The writer cannot learn that the reader has closed its end, and so goes on writing into a dead connection until the
// link heals. A snapshot or a forwarded call has a connection of its own, without a read timeout.
// from: etcd server/etcdserver/api/rafthttp stream.go (streamReader.run), util.go (newStreamRoundTripper)
void World::drop_timed_out_streams(const Address& from, const Address& to) {
  if (from.kind != Address::Kind::Member || to.kind != Address::Kind::Member) return;
  if (!is_up(to) || !has_read_timeout(member(to.no))) return;
  if (!peer_streams_.between(from.no, to.no).has_timed_out(now_)) return;
  for (const server::Channel channel :
       {server::Channel::Append, server::Channel::General, server::Channel::Pipeline}) {
    while (const InFlight* message = network_.front({from, to, channel}))
      (void)network_.take({from, to, channel, message->number});
  }
}

// A plain cut closes connections, so it loses what is in flight just as it loses what is sent later. The sender of a
// Raft message finds out at its next one, but that of a snapshot is still waiting for this one.
void World::drop_in_flight(const ActionContext& effects, const Address& from, const Address& to) {
  const auto channels = network_.channels();  // a copy, because the loop changes them
  for (const auto& [id, channel] : channels) {
    if (id.from != from || id.to != to) continue;
    for (const InFlight& message : channel.queue) {
      const Packet packet{from, to, id.channel, message.payload};
      if (is_retransmitted(*this, packet)) continue;
      (void)network_.take({from, to, id.channel, message.number});
      if (!holds_alternative<CopyOnWrite<server::SnapshotPost>>(packet.payload) || !is_up(from))
        continue;
      Effects sender_effects = effects.step(*this, from.no);
      server::peer_unreachable(sender_effects, edit_member(from.no), packet);
      refresh_member(from.no);
    }
  }
}

// Breaks a dead process's connections. Messages in flight to it are lost, and its clients get a connection reset.
void World::break_connections(Effects& effects, std::uint32_t no) {
  const Address dead = server::member_address(no);
  track_peer_streams(no);
  fail_calls_to(no);
  for (std::uint32_t other = 1; other <= member_count(); ++other) {
    const Address peer = server::member_address(other);
    // External nodes exchange datagrams without connections, so a message may still arrive after a restart.
    if (other == no || !config_.program.empty()) continue;
    for (const server::Channel channel :
         {server::Channel::Append, server::Channel::General, server::Channel::Snapshot,
          server::Channel::Calls, server::Channel::Pipeline}) {
      unschedule_head({peer, dead, channel});
    }
    network_.clear(peer, dead);
  }
  for (std::uint32_t other = 1; other <= member_count(); ++other) {
    if (other == no || !member(other).up()) continue;
    if (member(other).running().snap_send.transfers.empty()) continue;
    server::peer_ended(effects, edit_member(other), no);
    refresh_member(other);
  }
  for (const auto& [client, state] : clients_) {
    const Address address = server::client_address(client);
    unschedule_head({address, dead, server::Channel::Calls});
    network_.clear(address, dead);
    effects.send({dead, address, server::Channel::Calls, server::ConnectionReset{}});
  }
}

}  // namespace orrery::sim
