#include "trace/obstacles.h"

#include <algorithm>
#include <set>

#include "base/strings/plural.h"
#include "base/text.h"
#include "sim/world_lookups.h"
#include "trace/decision.h"
#include "trace/request_text.h"
#include "trace/stored_log.h"

namespace orrery::trace {
namespace {

using server::Address;
using server::member_address;

// -- Where a request or its proposal is

template <class Message, class Predicate>
bool is_in_flight(const sim::World& world, const Predicate& matches) {
  return std::ranges::any_of(world.network().channels(), [&](const auto& row) {
    return std::ranges::any_of(row.second.queue, [&](const sim::InFlight& in_flight) {
      const auto* message = get_if<Message>(&in_flight.payload);
      return message != nullptr && matches(row.first, *message);
    });
  });
}

template <class Message>
bool is_call_in_flight(const sim::World& world, const Address& from, const Address& to,
                       std::uint64_t call) {
  return is_in_flight<Message>(world, [&](const sim::ChannelId& id, const Message& message) {
    return id.from == from && id.to == to && message.call == call;
  });
}

// Only a MsgProp can give a proposal a new index.
auto carrier_of(std::uint64_t id, bool only_as_proposal) {
  return [=](const raftpb::Message& message) {
    if (only_as_proposal && message.type != raftpb::MessageType::Prop) return false;
    return std::ranges::any_of(message.entries,
                               [&](const raftpb::Entry& one) { return request_id_of(one) == id; });
  };
}

// Whether a message in flight or about to be sent has the proposal.
bool is_proposal_in_message(const sim::World& world, std::uint64_t id, bool only_as_proposal) {
  const auto carries = carrier_of(id, only_as_proposal);
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const bool has_ready = memory->raft_lane.phase != server::RaftLane::Phase::TakeReady;
    if (std::ranges::any_of(memory->raft.state().messages, carries) ||
        std::ranges::any_of(memory->node.proposals, carries) ||
        (has_ready && std::ranges::any_of(memory->raft_lane.ready->messages, carries))) {
      return true;
    }
  }
  return is_in_flight<raftpb::Message>(
      world, [&](const sim::ChannelId&, const raftpb::Message& one) { return carries(one); });
}

// A follower sends the messages of a Ready after its fsync.
bool has_yet_to_forward(const server::VolatileState& memory, std::uint64_t id) {
  using Phase = server::RaftLane::Phase;
  const server::RaftLane& lane = memory.raft_lane;
  const bool has_unsent = lane.phase != Phase::TakeReady && lane.phase != Phase::Advance;
  return std::ranges::any_of(memory.raft.state().messages, carrier_of(id, true)) ||
         (has_unsent && std::ranges::any_of(lane.ready->messages, carrier_of(id, true)));
}

Index last_appended(const RpcAttempt& attempt, std::size_t position) {
  std::int64_t index = 0;
  for (const Milestone& one : attempt.milestones) {
    if (one.stage == TraceStage::Appended && one.step <= position)
      index = std::max(index, one.number);
  }
  return Index(static_cast<std::uint64_t>(index));
}

// -- One sentence for each kind of progress

Obstacle describe_in_flight(const TracedRequest& request, const RpcAttempt& attempt,
                            const sim::World& world) {
  const Address client = server::client_address(request.client);
  const Address member = member_address(attempt.member);
  Obstacle obstacle = process_obstacle(world, attempt.member);
  if (obstacle.empty()) obstacle = link_obstacle(world, client, member);
  if (!world.config().program.empty()) {
    return with_obstacle(text("n{} has not responded", attempt.member), obstacle);
  }
  if (obstacle.empty()) {
    const bool is_under_way = request.is_watch || is_call_in_flight<server::CallRequest>(
                                                      world, client, member, request.call);
    obstacle.text = is_under_way ? "it is still in flight" : "it was lost on the way";
  }
  return with_obstacle(
      text("The {} has not reached n{}", request.is_watch ? "watch" : "request", attempt.member),
      obstacle);
}

Obstacle describe_responded(const TracedRequest& request, const RpcAttempt& attempt,
                            const sim::World& world) {
  const Address client = server::client_address(request.client);
  const Address member = member_address(attempt.member);
  Obstacle obstacle = link_obstacle(world, client, member);
  if (obstacle.empty()) {
    const bool is_under_way =
        is_call_in_flight<server::CallAnswer>(world, member, client, request.call);
    obstacle.text = is_under_way ? "it is still in flight" : "it was lost on the way";
  }
  return with_obstacle(text("n{}'s response has not reached c{}", attempt.member, request.client),
                       obstacle);
}

Obstacle forwarded_text(const RpcAttempt& attempt, const sim::World& world, std::size_t position) {
  const Milestone& proposed = *attempt.find_last(TraceStage::Proposed, position);
  const auto leader = static_cast<std::uint32_t>(proposed.number);
  if (leader == 0)
    return {text("n{} has forwarded the proposal to a leader in another process.", attempt.member)};
  const server::VolatileState* memory = sim::find_running(world, attempt.member);
  if (memory != nullptr && has_yet_to_forward(*memory, proposed.detail)) {
    return with_obstacle(text("n{} has yet to send the proposal to n{}", attempt.member, leader),
                         lane_obstacle(world, attempt.member, {.kind = server::LaneKind::Raft}));
  }
  // Once the message has left, the sender's Raft loop no longer matters.
  Obstacle obstacle = memory == nullptr ? process_obstacle(world, attempt.member) : Obstacle();
  const server::VolatileState* receiver = sim::find_running(world, leader);
  if (receiver != nullptr &&
      std::ranges::any_of(receiver->node.proposals, carrier_of(proposed.detail, true)))
    obstacle = leader_obstacle(world, leader);
  if (obstacle.empty()) obstacle = peer_obstacle(world, attempt.member, leader);
  if (obstacle.empty() && is_proposal_in_message(world, proposed.detail, true)) {
    obstacle.text = "it is still in flight";
  }
  if (obstacle.empty()) obstacle.text = "it was lost or dropped, and nothing sends it again";
  return with_obstacle(
      text("n{} forwarded the proposal to n{}, but no log has it", attempt.member, leader),
      obstacle);
}

Obstacle describe_replicating(const RpcAttempt& attempt, const sim::World& world,
                              std::size_t position) {
  const Milestone& appended = *attempt.find(TraceStage::Appended, position);
  if (const std::uint32_t other = superseded_on(attempt, world, position)) {
    return {
        text("Entry {} lost its place in the log: n{} has committed a later leader's entry at that "
             "index.",
             appended.number, other)};
  }
  if (attempt.find(TraceStage::Proposed, position)->number == 0) {
    return {text("n{} has entry {}, but its leader in another process has not reported the commit.",
                 appended.member, appended.number)};
  }
  std::set<std::uint32_t> disks;
  for (const Milestone& one : attempt.milestones) {
    if (one.step > position) break;
    if (one.stage == TraceStage::Synced) disks.insert(one.member);
    if (one.stage == TraceStage::Overwritten) disks.erase(one.member);
  }
  const std::uint32_t leader = appended.member;
  const server::VolatileState* leads = sim::find_running(world, leader);
  if (leads == nullptr) {
    return {text("Entry {} is on {} and not committed: n{}, which appended it, is down.",
                 appended.number, count_text(disks.size(), "disk"), leader),
            process_obstacle(world, leader).blockers};
  }
  const raft::Raft& raft = leads->raft;
  std::erase_if(disks,
                [&](std::uint32_t no) { return !raft.cluster().is_voter(world.member(no).id()); });
  const std::size_t voters = raft.cluster().voters.ids().size();
  Obstacle obstacle = process_obstacle(world, leader);
  if (obstacle.empty()) obstacle = quorum_obstacle(world, leader);
  if (obstacle.empty()) obstacle = lane_obstacle(world, leader, {.kind = server::LaneKind::Raft});
  if (obstacle.empty() && !raft.is_leader())
    obstacle.text = text("n{} is no longer the leader", leader);
  const std::size_t quorum = raft::majority_of(voters);
  // Under a later leader, the logs may have another entry at this index.
  const std::string entry =
      sim::leader_number(world) == leader &&
              attempt.find(TraceStage::Overwritten, position) == nullptr
          ? text("Entry {}", appended.number)
          : text("The entry that n{} appended at index {}", leader, appended.number);
  const std::string fact = text("{} is on {} of {} disks", entry, disks.size(), voters);
  return with_obstacle(disks.size() < quorum ? text("{} and needs a quorum of {}", fact, quorum)
                                             : fact + ", but no leader has counted them",
                       obstacle);
}

Obstacle handling_text(const TracedRequest& request, const RpcAttempt& attempt,
                       const sim::World& world) {
  const std::uint32_t no = attempt.member;
  for (const auto& [number, handler] : world.member(no).running().handlers) {
    if (handler.client.no != request.client || (!handler.is_own() && handler.call != request.call))
      continue;
    if (!world.member(no).running().client_port.is_open) {
      return with_obstacle(
          text("After a start, n{} serves no client until it has caught up with a leader", no),
          apply_obstacle(world, no, Index(UINT64_MAX)));
    }
    using Phase = server::CallPhase;
    if (phase_of(handler) == Phase::Forward || phase_of(handler) == Phase::WaitPeer) {
      return with_obstacle(
          text("Only the leader can serve this request, and n{} has no response from one", no),
          leader_obstacle(world, no));
    }
    const auto* move = message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(handler.request);
    if (move != nullptr && phase_of(handler) == Phase::WaitLeader) {
      return with_obstacle(text("n{} waits for {} to take over as the leader", no,
                                member_name(world, move->target_id)),
                           member_obstacle(world, no, move->target_id));
    }
    const server::LaneId lane{.kind = server::LaneKind::Handler, .no = number};
    const Obstacle obstacle = lane_obstacle(world, no, lane);
    std::vector<GuardRecord> guards;
    with_conditions(guards, [&] { return server::readiness(world.member(no), lane); });
    if (obstacle.empty() && !guards.empty() && !guards.back().held) {
      return {text("n{}'s handler waits until {}.", no, guards.back().description)};
    }
    return with_obstacle(text("n{} has not finished handling the request", no), obstacle);
  }
  return {text("n{} has not finished handling the request.", no)};
}

Obstacle applying_text(const TracedRequest& request, const RpcAttempt& attempt,
                       const sim::World& world, std::size_t position) {
  const Index entry = request.entry_at(position);
  const Index applied = world.member(attempt.member).running().applied;
  if (applied < entry) {
    return with_obstacle(
        text("Entry {} is committed, but n{} has applied the log only up to index {}",
             entry.value(), attempt.member, applied.value()),
        apply_obstacle(world, attempt.member, entry));
  }
  if (attempt.find(TraceStage::Applied, position, attempt.member) != nullptr) {
    // A handler that has its result no longer waits for the apply loop.
    const Milestone* proposed = attempt.find_last(TraceStage::Proposed, position);
    if (proposed != nullptr &&
        !world.member(attempt.member).running().waiters.contains(proposed->detail))
      return handling_text(request, attempt, world);
    return {text("n{} has applied entry {}, and has yet to hand the result to the handler.",
                 attempt.member, entry.value())};
  }
  return {text("n{} received entry {} inside a snapshot, which wakes no handler.", attempt.member,
               entry.value())};
}

Obstacle catching_up_text(const TracedRequest& request, const RpcAttempt& attempt,
                          const sim::World& world, std::size_t position) {
  const auto index =
      static_cast<std::uint64_t>(attempt.find(TraceStage::ReadIndexKnown, position)->number);
  const Index applied = world.member(attempt.member).running().applied;
  if (applied >= Index(index)) {
    if (!world.member(attempt.member).running().batch_tx.free()) {
      Obstacle waiting = handling_text(request, attempt, world);
      if (!waiting.blockers.empty()) return waiting;
    }
    return {text("n{} has reached the read index {}, and is about to serve the read.",
                 attempt.member, index)};
  }
  return with_obstacle(text("n{} must apply the log up to the read index {}, and is at {}",
                            attempt.member, index, applied.value()),
                       apply_obstacle(world, attempt.member, Index(index)));
}

}  // namespace

std::uint32_t superseded_on(const RpcAttempt& attempt, const sim::World& world,
                            std::size_t position) {
  if (attempt.find(TraceStage::Committed, position) != nullptr) return 0;
  const Index index = last_appended(attempt, position);
  for (std::uint32_t no = 1; index != Index() && no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory != nullptr && memory->raft.log().committed() >= index) return no;
  }
  return 0;
}

Obstacle waits_for(const TracedRequest& request, const RpcAttempt& attempt, const sim::World& world,
                   std::size_t position) {
  const std::uint32_t no = attempt.member;
  switch (attempt.progress_at(position)) {
    case AttemptProgress::InFlight: return describe_in_flight(request, attempt, world);
    case AttemptProgress::Handling: return handling_text(request, attempt, world);
    case AttemptProgress::Proposing:
      return with_obstacle(text("n{} has not proposed the request", no),
                           leader_obstacle(world, no));
    case AttemptProgress::Forwarded: return forwarded_text(attempt, world, position);
    case AttemptProgress::Replicating: return describe_replicating(attempt, world, position);
    case AttemptProgress::Applying: return applying_text(request, attempt, world, position);
    case AttemptProgress::ReadIndex: return read_index_obstacle(world, no);
    case AttemptProgress::CatchingUp: return catching_up_text(request, attempt, world, position);
    case AttemptProgress::Responded: return describe_responded(request, attempt, world);
    case AttemptProgress::Delivered:
      return {text("c{} has n{}'s response, and waits before it tries again.", request.client, no)};
    case AttemptProgress::Crashed:
      return {
          text("n{} stopped at step {} while it was handling the request, so it never responded.",
               no, attempt.find(TraceStage::Crashed, position, no)->step)};
  }
  return {};
}

Obstacle read_index_obstacle(const sim::World& world, std::uint32_t member) {
  Obstacle obstacle = leader_obstacle(world, member);
  if (obstacle.empty()) obstacle = lane_obstacle(world, member, {.kind = server::LaneKind::Read});
  const std::uint32_t leader = world.number_of(world.member(member).running().raft.leader());
  if (const server::VolatileState* leads = sim::find_running(world, leader);
      obstacle.empty() && leads != nullptr) {
    const raft::Log& log = leads->raft.log();
    if (log.term_or_zero(log.committed()) != leads->raft.term()) {
      obstacle.text = text("n{} has not committed an entry of its own term", leader);
    }
  }
  return with_obstacle(
      text("n{} has no read index, which a quorum must confirm to the leader", member), obstacle);
}

bool may_still_apply(const TracedRequest& request, const RpcAttempt& attempt,
                     const sim::World& world, std::size_t position) {
  const Milestone* proposed = attempt.find_last(TraceStage::Proposed, position);
  if (proposed == nullptr) {
    const AttemptProgress progress = attempt.progress_at(position);
    if (progress == AttemptProgress::InFlight) {
      return is_call_in_flight<server::CallRequest>(world, server::client_address(request.client),
                                                    member_address(attempt.member), request.call);
    }
    // A promotion is proposed by the leader that the endpoint has asked.
    const bool is_forwarded = std::ranges::any_of(attempt.milestones, [&](const Milestone& one) {
      return one.stage == TraceStage::Phase && one.step <= position &&
             one.number == static_cast<std::int64_t>(server::CallPhase::WaitPeer);
    });
    const bool is_alive =
        progress == AttemptProgress::Handling || progress == AttemptProgress::Proposing ||
        progress == AttemptProgress::ReadIndex || progress == AttemptProgress::CatchingUp;
    return is_forwarded || (is_alive && attempt.find(TraceStage::Refused, position) == nullptr);
  }
  return attempt.find(TraceStage::Committed, position) != nullptr ||
         may_be_committed(world, proposed->detail, last_appended(attempt, position));
}

bool may_be_committed(const sim::World& world, std::uint64_t id, Index last) {
  if (world.config().settings.members.others_outside) return true;
  if (last == Index()) return is_proposal_alive(world, id);
  const auto has_it = [&](const auto& log) {
    return last >= log.first_index() && last <= log.last_index() &&
           request_id_of(log.at(last)) == id;
  };
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const raft::Log& log = memory->raft.log();
    if (log.committed() >= last) return has_it(log) || is_proposal_in_message(world, id, true);
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up() && stored_log(world.member(no)).transform(has_it).value_or(false))
      return true;
  }
  return is_proposal_alive(world, id);
}

bool is_yet_to_be_proposed(const sim::World& world, std::uint32_t client, std::uint64_t call) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    for (const auto& [no, handler] : memory->handlers) {
      const bool is_early = phase_of(handler) != server::CallPhase::WaitApply;
      if (is_early && handler.client == server::client_address(client) && handler.call == call)
        return true;
    }
  }
  return is_in_flight<server::CallRequest>(world, [&](const sim::ChannelId& id, const auto& sent) {
    return id.from == server::client_address(client) && sent.call == call;
  });
}

bool is_proposal_alive(const sim::World& world, std::uint64_t request_id) {
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const raft::Log& log = memory->raft.log();
    for (Index at = log.last_index(); at > memory->applied && at >= log.first_index(); --at) {
      if (request_id_of(log.at(at)) == request_id) return true;
    }
  }
  return is_proposal_in_message(world, request_id, false);
}

}  // namespace orrery::trace
