#include "sim/invariants/quiescence_check.h"

#include <algorithm>

#include "base/text.h"
#include "sim/heartbeats.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::invariants {

namespace {

using server::Channel;
using server::Member;
using server::VolatileState;
using Reason = std::optional<std::string>;

bool is_held(const sim::World& world, const sim::ChannelId& id) {
  if (world.held().empty()) return false;
  return world.held().contains(sim::Subject{
      .kind = sim::Subject::Kind::Message, .channel = id, .owner = 0, .lane = {}, .number = 0});
}

// Whether the member can make progress: it is up and not paused, and none of its lanes is held.
bool goes_ahead(const sim::World& world, std::uint32_t member) {
  for (const auto& [subject, held] : world.held()) {
    if (subject.kind == sim::Subject::Kind::Lane && subject.owner == member) return false;
  }
  return world.member(member).up() && !world.member(member).faults().paused;
}

// Whether the leader is waiting for its snapshot to reach the follower.
bool awaits_snapshot(const Member& leader, const Member& follower) {
  const raft::ProgressMap* progress = leader.running().raft.progress();
  const raft::Progress* known = progress == nullptr ? nullptr : progress->find(follower.id());
  return known != nullptr && known->state == raft::ProgressState::Snapshot;
}

bool loses_everything(const sim::Network& network, const server::Address& from,
                      const server::Address& to) {
  const sim::DegradedLink* link = network.degraded().find(std::pair(from, to));
  return network.is_cut(from, to) || (link != nullptr && link->quality.loss == 100);
}

// Whether the leader can replicate to the follower. That needs appends in one direction, all other messages in both,
// and snapshots only if one is required. Other held messages, such as a former leader's, do not matter.
bool reaches(const sim::World& world, std::uint32_t leader, std::uint32_t follower) {
  if (leader == follower) return true;
  const auto from = server::member_address(leader);
  const auto to = server::member_address(follower);
  const auto& network = world.network();
  if (loses_everything(network, from, to) || loses_everything(network, to, from)) return false;
  if (world.is_paused(from)) return false;
  const auto holds = [&](const server::Address& a, const server::Address& b, Channel channel) {
    return is_held(world, sim::ChannelId{a, b, channel});
  };
  if (holds(from, to, Channel::Append) || holds(from, to, Channel::General) ||
      holds(to, from, Channel::General)) {
    return false;
  }
  const bool holds_snapshots =
      holds(from, to, Channel::Snapshot) || holds(to, from, Channel::Snapshot);
  return !holds_snapshots || !awaits_snapshot(world.member(leader), world.member(follower));
}

// Whether a command without a deadline can get no further until a fault is repaired. It first gets as long as a member
// takes to report a timeout, and a client to notice a dead connection.
bool awaits_repair(const sim::World& world, const client::Client& client, std::uint64_t number) {
  const client::Call& call = *client.calls().find(number);
  if (call.has_deadline || call.program != 0) return false;
  if (world.now() < call.invoked + client::kSilenceLimit.value()) return false;
  if (call.phase == client::UnaryCall::Phase::AwaitConnection) {
    const Nanos* wakes_at =
        client.timers().find(client::TimerId{client::TimerId::Kind::Call, number});
    if (wakes_at != nullptr && *wakes_at <= world.now()) return false;
    return !client.promising_dial(call, world.now());
  }
  const std::uint32_t leader = sim::leader_number(world);
  return call.via > world.member_count() || !goes_ahead(world, call.via) || leader == 0 ||
         !reaches(world, leader, call.via);
}

Reason open_call(const sim::World& world) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [call, is_open] : client->open_calls()) {
      if (awaits_repair(world, *client, call)) continue;
      return text("c{} is waiting for the response to `{}`", no, client->calls().find(call)->line);
    }
  }
  return std::nullopt;
}

// Finds a watch whose member is reachable and which is only waiting for its retry timer.
Reason resuming_watch(const sim::World& world) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [timer, due] : client->timers()) {
      if (timer.kind != client::TimerId::Kind::Watch) continue;
      const client::Watch& watch = *client->watches().find(timer.no);
      if (watch.via > world.member_count() || !world.member(watch.via).up()) continue;
      const bool is_paused = world.is_paused(server::member_address(watch.via));
      if (watch.awaits_ping || (is_paused && !watch.endpoints.empty())) continue;
      return text("c{} resumes a watch at n{}", no, watch.via);
    }
  }
  return std::nullopt;
}

Reason message_on_its_way(const sim::World& world) {
  if (world.network().in_flight() == 0) return std::nullopt;
  for (const auto& [id, channel] : world.network().channels()) {
    if (channel.queue.empty() || world.network().is_cut(id.from, id.to)) continue;
    if (is_held(world, id) || world.is_paused(id.to)) continue;
    for (const sim::InFlight& message : channel.queue) {
      if (sim::is_heartbeat(message.payload)) continue;
      return text("{} -> {} {} is on its way", server::to_text(id.from), server::to_text(id.to),
                  server::describe(message.payload));
    }
  }
  return std::nullopt;
}

// A leader with a majority will commit everything, since entries of earlier terms commit with its own first entry.
bool has_majority(const sim::World& world, std::uint32_t leader) {
  return sim::is_majority(world, world.member(leader).running().membership, [&](std::uint32_t no) {
    return goes_ahead(world, no) && reaches(world, leader, no);
  });
}

// A learner that was removed while partitioned never campaigns, so it is never told of its removal. A member that
// does know shuts down soon.
bool is_forgotten(const Member& leader, const Member& member) {
  return leader.running().membership.removed().contains(member.id()) &&
         !member.running().raft.state().is_promotable() && !member.running().node.stop_at;
}

Reason behind(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0) return "there is no leader";
  if (world.member(leader).faults().paused && may_elect(world)) return "the leader is paused";
  const raft::Log& log = world.member(leader).running().raft.log();
  const Index committed = log.committed();
  if (committed < log.last_index() && has_majority(world, leader)) {
    return text("n{} has committed {} of {} entries", leader, committed.value(),
                log.last_index().value());
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (!goes_ahead(world, no)) continue;
    const Index own = member.running().raft.log().committed();
    const Index target_index = reaches(world, leader, no) ? committed : own;
    if (member.running().applied >= target_index || is_forgotten(world.member(leader), member))
      continue;
    return text("n{} has applied {} of {} entries", no, member.running().applied.value(),
                target_index.value());
  }
  return std::nullopt;
}

// Whether a successor has written entries. If that one is down, no running member need have applied them yet.
bool is_deposed(const sim::World& world, std::uint32_t leader) {
  const Term term = world.member(leader).running().raft.term();
  return std::ranges::any_of(sim::all_running(world), [&](const VolatileState* memory) {
    return memory->raft.log().last_entry().term > term;
  });
}

bool has_output(const VolatileState& memory, std::uint64_t no, const server::StreamLane& lane) {
  return !lane.inbox.empty() || lane.stream.unsent || !lane.stream.outbox.empty() ||
         !lane.stream.control.empty() || memory.watches.has_event(watch::StreamId(no));
}

Reason at_work(const Member& member) {
  const VolatileState& memory = member.running();
  if (memory.raft_lane.phase != server::RaftLane::Phase::TakeReady) {
    return text("n{} raft is at {}", member.no(), server::to_text(memory.raft_lane.phase));
  }
  if (!memory.apply.jobs.empty() || memory.apply.phase != server::ApplyLane::Phase::Begin) {
    return text("n{} is applying entries", member.no());
  }
  if (!memory.snapshot.jobs.empty()) return text("n{} is taking a snapshot", member.no());
  if (!memory.snap_receive.queue.empty()) return text("n{} is receiving a snapshot", member.no());
  if (!memory.handlers.empty()) return text("n{} is handling a request", member.no());
  if (!memory.compact.jobs.empty()) return text("n{} compacts", member.no());
  if (!memory.watches.unsynced().empty()) return text("n{} has unsynced watchers", member.no());
  if (memory.watches.has_victims()) return text("n{} has victims", member.no());
  if (!memory.client_port.is_open) return std::nullopt;  // its streams may wait forever
  for (const auto& [no, lane] : memory.streams) {
    if (has_output(memory, no, lane)) {
      return text("n{} has something to send on stream {}", member.no(), no);
    }
  }
  return std::nullopt;
}

// A recovery leaves members behind that never learn of their removal.
bool is_left_behind(const sim::World& world, const server::Member& member) {
  const server::VolatileState* furthest = world.recovery() ? sim::find_furthest(world) : nullptr;
  return furthest != nullptr && !furthest->raft.cluster().is_member(member.id());
}

}  // namespace

bool are_all_up(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (!member.up() && !was_removed(member) && !is_left_behind(world, member)) {
      return false;
    }
    if (member.faults().paused) return false;
  }
  return true;
}

HeldParts all_held(const sim::World& world) {
  HeldParts out;
  for (const auto& [subject, held] : world.held()) {
    if (subject.kind == sim::Subject::Kind::Message) out.emplace_back(subject.channel);
    if (subject.kind == sim::Subject::Kind::Lane)
      out.emplace_back(sim::RunLane{subject.owner, subject.lane});
  }
  return out;
}

// A leader with a quorum has every committed entry. Without one, any entry of any log may be committed.
Index judged_from(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader != 0 && is_deposed(world, leader)) return Index(UINT64_MAX);
  if (leader != 0 && has_majority(world, leader)) {
    const VolatileState& memory = world.member(leader).running();
    if (memory.applied == memory.raft.log().last_index()) return memory.applied;
  }
  Index last;
  for (const VolatileState* memory : sim::all_running(world))
    last = std::max(last, memory->raft.log().last_index());
  return last;
}

bool has_leader_with_quorum(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || !goes_ahead(world, leader) || !has_majority(world, leader)) return false;
  const VolatileState& own = world.member(leader).running();
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    const bool is_reachable = goes_ahead(world, no) && reaches(world, leader, no) &&
                              own.membership.find(member.id()) != nullptr;
    if (is_reachable && member.running().raft.term() > own.raft.term()) return false;
  }
  return true;
}

bool may_elect(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (goes_ahead(world, no) && has_majority(world, no)) return true;
  }
  return false;
}

std::optional<std::string> why_electing(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!goes_ahead(world, no)) continue;
    const raft::RoleName role = world.member(no).running().raft.role();
    const bool asks = role == raft::RoleName::Candidate || role == raft::RoleName::PreCandidate;
    if (asks && has_majority(world, no)) return text("n{} is a candidate", no);
  }
  return std::nullopt;
}

bool is_settled(const sim::World& world) {
  // why_unsettled() searches the streams for one with something to send, which is quadratic while thousands of them
  // drain. During that time the next action names such a stream.
  const auto next = world.next();
  const auto* run = next ? get_if<sim::RunLane>(&*next) : nullptr;
  const bool is_of_stream = run != nullptr && run->lane.kind == server::LaneKind::StreamSend;
  if (is_of_stream && goes_ahead(world, run->member)) {
    const VolatileState& state = world.member(run->member).running();
    const server::StreamLane* lane = state.streams.find(run->lane.no);
    if (lane != nullptr && has_output(state, run->lane.no, *lane)) return false;
  }
  return !why_unsettled(world);
}

std::optional<std::string> why_unsettled(const sim::World& world) {
  if (auto reason = open_call(world)) return reason;
  if (auto reason = resuming_watch(world)) return reason;
  if (auto reason = message_on_its_way(world)) return reason;
  if (auto reason = behind(world)) return reason;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!goes_ahead(world, no)) continue;
    if (auto reason = at_work(world.member(no))) return reason;
  }
  return std::nullopt;
}

}  // namespace orrery::invariants
