#include "sim/trace/obstacles.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "sim/narration/key_and_entry_format.h"
#include "sim/narration/list_format.h"
#include "sim/trace/decision.h"
#include "sim/trace/request_text.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

using server::Address;
using server::member_address;

// -- Faults in the way, as clauses. Each is empty if there is none.

std::string process_obstacle(const sim::World& world, std::uint32_t no) {
  if (no == 0 || no > world.member_count()) return {};
  const server::Member& member = world.member(no);
  if (!member.up() && member.program() == nullptr) return text("n{} is down", no);
  return world.is_paused(member_address(no)) ? text("n{} is paused", no) : std::string();
}

std::string lane_obstacle(const sim::World& world, std::uint32_t no, server::LaneKind lane) {
  if (std::string stopped = process_obstacle(world, no); !stopped.empty()) return stopped;
  if (sim::find_running(world, no) == nullptr) return {};
  const sim::Subject subject{.kind = sim::Subject::Kind::Lane, .owner = no, .lane = {.kind = lane}};
  if (world.held().contains(subject)) return text("n{}'s {} loop is held", no, to_text(lane));
  const server::InjectedFaults& faults = world.member(no).faults();
  if (faults.sleeping.contains(subject.lane)) {
    return text("n{}'s {} loop sleeps in a failpoint", no, to_text(lane));
  }
  if (faults.fsync_latency == Nanos(0)) return {};
  return text("n{}'s fsyncs take {}", no, narration::time_text(faults.fsync_latency));
}

std::string link_obstacle(const sim::World& world, const Address& a, const Address& b) {
  if (are_apart(world, a, b)) {
    return text("the link between {} and {} is cut", to_text(a), to_text(b));
  }
  for (const auto& [subject, is_held] : world.held()) {
    const sim::ChannelId& id = subject.channel;
    const bool is_between = (id.from == a && id.to == b) || (id.from == b && id.to == a);
    if (subject.kind != sim::Subject::Kind::Message || !is_between) continue;
    return text("messages from {} to {} are held", to_text(id.from), to_text(id.to));
  }
  return {};
}

std::string peer_obstacle(const sim::World& world, std::uint32_t from, std::uint32_t to) {
  std::string out = process_obstacle(world, to);
  if (out.empty() && from != to)
    out = link_obstacle(world, member_address(from), member_address(to));
  return out.empty() ? lane_obstacle(world, to, server::LaneKind::Raft) : out;
}

// Says what keeps the leader from hearing enough voters. requires: the member is running
std::string quorum_obstacle(const sim::World& world, std::uint32_t leader) {
  const auto voters = world.member(leader).running().raft.cluster().voters.ids();
  std::vector<std::string> apart;
  std::vector<std::string> clauses;
  for (const NodeId id : voters) {
    const std::uint32_t no = world.number_of(id);
    if (no == 0) {
      if (!world.config().settings.members.others_outside) {
        clauses.push_back(member_name(world, id) + " has not started");
      }
    } else if (world.member(no).up() &&
               are_apart(world, member_address(leader), member_address(no))) {
      apart.push_back(text("n{}", no));
    } else if (std::string clause = peer_obstacle(world, leader, no); !clause.empty()) {
      clauses.push_back(std::move(clause));
    }
  }
  if (voters.size() - apart.size() - clauses.size() >= raft::majority_of(voters.size())) return {};
  std::ranges::sort(apart);
  std::ranges::sort(clauses);
  if (!apart.empty()) {
    clauses.push_back(
        text("the leader n{} cannot reach {}", leader, narration::format_list(apart)));
  }
  return narration::format_list(clauses);
}

std::string with_obstacle(std::string_view fact, std::string_view obstacle) {
  return obstacle.empty() ? text("{}.", fact) : text("{}: {}.", fact, obstacle);
}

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

// Whether a message in flight or about to be sent has the proposal. Only a MsgProp can give it a new index.
bool is_proposal_in_message(const sim::World& world, std::uint64_t id, bool only_as_proposal) {
  const auto carries = [&](const raftpb::Message& message) {
    if (only_as_proposal && message.type != raftpb::MessageType::Prop) return false;
    return std::ranges::any_of(message.entries,
                               [&](const raftpb::Entry& one) { return request_id_of(one) == id; });
  };
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const bool has_ready = memory->raft_lane.phase != server::RaftLane::Phase::TakeReady;
    if (std::ranges::any_of(memory->raft.state().messages, carries) ||
        (has_ready && std::ranges::any_of(memory->raft_lane.ready->messages, carries))) {
      return true;
    }
  }
  return is_in_flight<raftpb::Message>(
      world, [&](const sim::ChannelId&, const raftpb::Message& one) { return carries(one); });
}

// Returns a member that has committed another entry where this attempt's was, or 0.
std::uint32_t superseded_on(const RpcAttempt& attempt, const sim::World& world,
                            std::size_t position) {
  if (attempt.find(TraceStage::Committed, position) != nullptr) return 0;
  std::int64_t index = 0;
  for (const Milestone& one : attempt.milestones) {
    if (one.stage == TraceStage::Appended && one.step <= position)
      index = std::max(index, one.number);
  }
  for (std::uint32_t no = 1; index != 0 && no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory != nullptr &&
        memory->raft.log().committed() >= Index(static_cast<std::uint64_t>(index))) {
      return no;
    }
  }
  return 0;
}

// -- One sentence for each kind of progress

std::string describe_in_flight(const TracedRequest& request, const RpcAttempt& attempt,
                               const sim::World& world) {
  const Address client = server::client_address(request.client);
  const Address member = member_address(attempt.member);
  std::string obstacle = process_obstacle(world, attempt.member);
  if (obstacle.empty()) obstacle = link_obstacle(world, client, member);
  if (!world.config().program.empty()) {
    return with_obstacle(text("n{} has not responded", attempt.member), obstacle);
  }
  if (obstacle.empty()) {
    const bool is_under_way = request.is_watch || is_call_in_flight<server::CallRequest>(
                                                      world, client, member, request.call);
    obstacle = is_under_way ? "it is still in flight" : "it was lost on the way";
  }
  return with_obstacle(text("The request has not reached n{}", attempt.member), obstacle);
}

std::string describe_responded(const TracedRequest& request, const RpcAttempt& attempt,
                               const sim::World& world) {
  const Address client = server::client_address(request.client);
  const Address member = member_address(attempt.member);
  std::string obstacle = link_obstacle(world, client, member);
  if (obstacle.empty()) {
    const bool is_under_way =
        is_call_in_flight<server::CallAnswer>(world, member, client, request.call);
    obstacle = is_under_way ? "it is still in flight" : "it was lost on the way";
  }
  return with_obstacle(text("n{}'s response has not reached c{}", attempt.member, request.client),
                       obstacle);
}

std::string forwarded_text(const RpcAttempt& attempt, const sim::World& world,
                           std::size_t position) {
  const Milestone& proposed = *attempt.find_last(TraceStage::Proposed, position);
  const auto leader = static_cast<std::uint32_t>(proposed.number);
  if (leader == 0)
    return text("n{} has forwarded the proposal to a leader in another process.", attempt.member);
  std::string obstacle = lane_obstacle(world, attempt.member, server::LaneKind::Raft);
  if (obstacle.empty()) obstacle = peer_obstacle(world, attempt.member, leader);
  if (obstacle.empty() && is_proposal_in_message(world, proposed.detail, true)) {
    obstacle = "it is still in flight";
  }
  if (obstacle.empty()) obstacle = "it was lost or dropped, and nothing sends it again";
  return with_obstacle(
      text("n{} forwarded the proposal to n{}, but no log has it", attempt.member, leader),
      obstacle);
}

std::string describe_replicating(const RpcAttempt& attempt, const sim::World& world,
                                 std::size_t position) {
  const Milestone& appended = *attempt.find(TraceStage::Appended, position);
  if (const std::uint32_t other = superseded_on(attempt, world, position)) {
    return text(
        "Entry {} lost its place in the log: n{} has committed a later leader's entry at that "
        "index.",
        appended.number, other);
  }
  if (attempt.find(TraceStage::Proposed, position)->number == 0) {
    return text("n{} has entry {}, but its leader in another process has not reported the commit.",
                appended.member, appended.number);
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
    return text("Entry {} is on {} and not committed: n{}, which appended it, is down.",
                appended.number, narration::count_text(disks.size(), "disk"), leader);
  }
  const raft::Raft& raft = leads->raft;
  std::erase_if(disks,
                [&](std::uint32_t no) { return !raft.cluster().is_voter(world.member(no).id()); });
  const std::size_t voters = raft.cluster().voters.ids().size();
  std::string obstacle = process_obstacle(world, leader);
  if (obstacle.empty()) obstacle = quorum_obstacle(world, leader);
  if (obstacle.empty()) obstacle = lane_obstacle(world, leader, server::LaneKind::Raft);
  if (obstacle.empty() && !raft.is_leader()) obstacle = text("n{} is no longer the leader", leader);
  const std::size_t quorum = raft::majority_of(voters);
  const std::string fact =
      text("Entry {} is on {} of {} disks", appended.number, disks.size(), voters);
  return with_obstacle(disks.size() < quorum ? text("{} and needs a quorum of {}", fact, quorum)
                                             : fact + ", but no leader has counted them",
                       obstacle);
}

std::string behind_text(const sim::World& world, std::uint32_t member, Index target_index) {
  std::string out = lane_obstacle(world, member, server::LaneKind::Apply);
  const bool knows_commit = world.member(member).running().raft.log().committed() >= target_index;
  return out.empty() && !knows_commit ? leader_obstacle(world, member) : out;
}

std::string applying_text(const TracedRequest& request, const RpcAttempt& attempt,
                          const sim::World& world, std::size_t position) {
  const Index entry = request.entry_at(position);
  const Index applied = world.member(attempt.member).running().applied;
  if (applied < entry) {
    return with_obstacle(
        text("Entry {} is committed, but n{} has applied the log only up to index {}",
             entry.value(), attempt.member, applied.value()),
        behind_text(world, attempt.member, entry));
  }
  if (attempt.find(TraceStage::Applied, position, attempt.member) != nullptr) {
    return text("n{} has applied entry {}, and has yet to hand the result to the handler.",
                attempt.member, entry.value());
  }
  return text("n{} received entry {} inside a snapshot, which wakes no handler.", attempt.member,
              entry.value());
}

std::string catching_up_text(const RpcAttempt& attempt, const sim::World& world,
                             std::size_t position) {
  const auto index =
      static_cast<std::uint64_t>(attempt.find(TraceStage::ReadIndexKnown, position)->number);
  const Index applied = world.member(attempt.member).running().applied;
  if (applied >= Index(index)) {
    return text("n{} has reached the read index {}, and is about to serve the read.",
                attempt.member, index);
  }
  return with_obstacle(text("n{} must apply the log up to the read index {}, and is at {}",
                            attempt.member, index, applied.value()),
                       behind_text(world, attempt.member, Index(index)));
}

std::string handling_text(const TracedRequest& request, const RpcAttempt& attempt,
                          const sim::World& world) {
  const std::uint32_t no = attempt.member;
  for (const auto& [number, handler] : world.member(no).running().handlers) {
    if (handler.client.no != request.client || (!handler.is_own() && handler.call != request.call))
      continue;
    using Phase = server::HandlerLane::Phase;
    if (handler.phase == Phase::Forward || handler.phase == Phase::WaitPeer) {
      return with_obstacle(
          text("Only the leader can serve this request, and n{} has no response from one", no),
          leader_obstacle(world, no));
    }
    std::vector<GuardRecord> guards;
    server::readiness(world.member(no), {.kind = server::LaneKind::Handler, .no = number},
                      Guards(&guards));
    if (!guards.empty() && !guards.back().held) {
      return text("n{}'s handler waits until {}.", no, guards.back().description);
    }
    return with_obstacle(text("n{}'s handler is in its phase {}", no, to_text(handler.phase)),
                         process_obstacle(world, no));
  }
  return text("n{} is handling the request.", no);
}

}  // namespace

std::string waits_for(const TracedRequest& request, const RpcAttempt& attempt,
                      const sim::World& world, std::size_t position) {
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
    case AttemptProgress::CatchingUp: return catching_up_text(attempt, world, position);
    case AttemptProgress::Responded: return describe_responded(request, attempt, world);
    case AttemptProgress::Delivered:
      return text("c{} has n{}'s response, and waits before it tries again.", request.client, no);
    case AttemptProgress::Crashed:
      return text(
          "n{} stopped at step {} while it was handling the request, so it never responded.", no,
          attempt.find(TraceStage::Crashed, position, no)->step);
  }
  return {};
}

std::string read_index_obstacle(const sim::World& world, std::uint32_t member) {
  std::string obstacle = leader_obstacle(world, member);
  if (obstacle.empty()) obstacle = lane_obstacle(world, member, server::LaneKind::Read);
  const std::uint32_t leader = world.number_of(world.member(member).running().raft.leader());
  if (const server::VolatileState* leads = sim::find_running(world, leader);
      obstacle.empty() && leads != nullptr) {
    const raft::Log& log = leads->raft.log();
    if (log.term_or_zero(log.committed()) != leads->raft.term()) {
      obstacle = text("n{} has not committed an entry of its own term", leader);
    }
  }
  return with_obstacle(
      text("n{} has no read index, which a quorum must confirm to the leader", member), obstacle);
}

std::string leader_obstacle(const sim::World& world, std::uint32_t member) {
  if (std::string paused = process_obstacle(world, member); !paused.empty()) return paused;
  const raft::Raft& raft = world.member(member).running().raft;
  if (raft.leader() == NodeId(0)) {
    std::vector<std::string> silent;
    for (const NodeId id : raft.cluster().voters.ids()) {
      const std::uint32_t no = world.number_of(id);
      if (no != 0 && no != member && !peer_obstacle(world, member, no).empty())
        silent.push_back(text("n{}", no));
    }
    std::ranges::sort(silent);
    return text("n{} knows of no leader", member) +
           (silent.empty() ? "" : " and cannot reach " + narration::format_list(silent));
  }
  const std::uint32_t leader = world.number_of(raft.leader());
  if (leader == 0) return {};
  const std::string obstacle = peer_obstacle(world, member, leader);
  if (!obstacle.empty())
    return leader == member ? obstacle : text("its leader is n{}, and {}", leader, obstacle);
  return sim::find_running(world, leader) == nullptr ? std::string()
                                                     : quorum_obstacle(world, leader);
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
             one.number == static_cast<std::int64_t>(server::HandlerLane::Phase::WaitPeer);
    });
    const bool is_alive =
        progress == AttemptProgress::Handling || progress == AttemptProgress::Proposing ||
        progress == AttemptProgress::ReadIndex || progress == AttemptProgress::CatchingUp;
    return is_forwarded || (is_alive && attempt.find(TraceStage::Refused, position) == nullptr);
  }
  if (attempt.find(TraceStage::Committed, position) != nullptr) return true;
  if (world.config().settings.members.others_outside) return true;
  if (superseded_on(attempt, world, position) != 0) {
    return is_proposal_in_message(world, proposed->detail, true);
  }
  // The disk of a member that is down may have the entry.
  const bool may_be_on_disk = std::ranges::any_of(attempt.milestones, [&](const Milestone& one) {
    return one.stage == TraceStage::Appended && one.step <= position &&
           !world.member(one.member).up();
  });
  return may_be_on_disk || is_proposal_alive(world, proposed->detail);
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

bool are_apart(const sim::World& world, const Address& a, const Address& b) {
  return world.network().is_cut(a, b) || world.network().is_cut(b, a);
}

}  // namespace orrery::trace
