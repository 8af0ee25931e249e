// Looks for a question's outcome in a replayed world. Leaving out a fault shifts the timing of everything after it, so
// an outcome names no step, revision or ID, and one that is about to happen counts as the same. Whether it is,
// a copy of the world shows by going on.
#include <algorithm>

#include "base/overloaded.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/blocker.h"
#include "trace/lease_names.h"
#include "trace/request_text.h"
#include "why/question/condition.h"
#include "why/question/follow.h"
#include "why/question/lock_wait.h"

namespace orrery::explain {
namespace {

OutcomeCheck same_if(bool is_same, std::string same, std::string different) {
  if (is_same) return {OutcomeCheck::Kind::Same, std::move(same)};
  return {OutcomeCheck::Kind::Different, std::move(different)};
}

OutcomeCheck unknown(std::string clause) {
  return {OutcomeCheck::Kind::Unknown, std::move(clause)};
}

// -- calls

OutcomeCheck look_for(const TokenRejectedOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Call* call = find_call(world, request_in(topic)->client, request_in(topic)->call);
  if (call == nullptr) return unknown("the request is not sent");
  return same_if(
      !call->answer || std::ranges::count(call->auth.rejections, outcome.error, &Error::code) > 0,
      "the token is rejected", "the token is accepted");
}

// -- keys and leases

// Only a lease that has less than a second left is worth the steps. The leader looks for it every 500 ms.
bool is_about_to_expire(const sim::World& world, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || id == LeaseId(0)) return false;
  const auto has_time_left = [&](const sim::World& then) {
    const server::VolatileState* memory = sim::find_running(then, leader);
    const lease::Lease* lease = memory == nullptr ? nullptr : memory->lessor.find(id);
    return lease != nullptr &&
           (!lease->expiry || *lease->expiry > then.clock_of(leader) + seconds(1).value());
  };
  bool has_ended = false;
  return !has_time_left(world) && comes_about(world, seconds(2), [&](const sim::World& then) {
    has_ended = !has_lease(then, id);
    return has_ended || has_time_left(then);
  }) && has_ended;
}

OutcomeCheck yet_to_come(std::string clause) {
  return {.kind = OutcomeCheck::Kind::Same, .clause = std::move(clause), .is_yet_to_come = true};
}

OutcomeCheck look_for(const KeyStateOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t member = outcome.member != 0 ? outcome.member : furthest_member(world);
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return unknown("the member is down");
  const Blob key(outcome.key);
  const std::string state = key_state_text(*memory, key);
  if (state == outcome.state) return {OutcomeCheck::Kind::Same, state};
  if (outcome.is_absent && is_about_to_expire(world, memory->lessor.lease_of(key)))
    return yet_to_come(state + ", but its lease is about to end");
  return {OutcomeCheck::Kind::Different, state};
}

OutcomeCheck survival_of(const sim::World& world, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  const lease::Lease* lease =
      leader == 0 ? nullptr : world.member(leader).running().lessor.find(id);
  const std::optional<Nanos> end = lease == nullptr || !lease->expiry
                                       ? std::nullopt
                                       : time_of_reading(world, leader, *lease->expiry);
  if (!end) return {OutcomeCheck::Kind::Same, "the lease still exists"};
  return {.kind = OutcomeCheck::Kind::Same,
          .clause = text("the lease still exists, and its TTL ends {} into the run",
                         narration::time_text(*end)),
          .changes_at = *end};
}

// A replay may give the lease of this name another ID.
OutcomeCheck check_lease(const sim::World& world, LeaseId id, const std::string& name,
                         bool was_alive) {
  if (!name.empty() && !grant_of(world, id)) {
    const auto named = trace::LeaseNames(world).id_of(name, world);
    if (!named) return unknown("the lease is not granted");
    id = *named;
  }
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory == nullptr) return unknown("every member is down");
  const bool exists = memory->lessor.find(id) != nullptr;
  if (was_alive && exists) return survival_of(world, id);
  if (was_alive) return {OutcomeCheck::Kind::Different, "the lease has ended"};
  if (!exists) return {OutcomeCheck::Kind::Same, "the lease ends"};
  if (is_about_to_expire(world, id)) return yet_to_come("the lease is about to end");
  return {OutcomeCheck::Kind::Different, "the lease lives on"};
}

OutcomeCheck look_for(const LeaseGoneOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  return check_lease(world, outcome.id, outcome.name, false);
}

OutcomeCheck look_for(const LeaseAliveOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  return check_lease(world, outcome.id, outcome.name, true);
}

OutcomeCheck look_for(const LockWaitOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const client::Client* owner = sim::find_client(world, outcome.client);
  const auto wait = owner == nullptr ? std::nullopt : lock_wait_of(*owner, outcome.program);
  if (!wait) return unknown(text("{} does not ask for the lock", outcome.program));
  const std::string name = text("c{}'s program {}", outcome.client, outcome.program);
  if (!wait->acquired) return {OutcomeCheck::Kind::Same, name + " still waits"};
  const Nanos waited = wait->length(world.now());
  const std::string clause = text("{} gets its turn after {}", name, narration::time_text(waited));
  return same_if(10 * waited.value() > 9 * outcome.waited.value(), clause, clause);
}

// -- the log

OutcomeCheck look_for(const EntryUncommittedOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  return same_if(count_committed(world, outcome.index, outcome.description) <= outcome.committed,
                 "the entry is not committed", "the entry is committed");
}

// -- members

OutcomeCheck look_for(const MemberDownOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t no = outcome.member;
  if (no > world.member_count()) return unknown(text("n{} does not join", no));
  return same_if(!world.member(no).up(), text("n{} is down", no), text("n{} keeps running", no));
}

OutcomeCheck look_for(const MemberBehindOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t no = outcome.member;
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) return unknown(text("n{} is down", no));
  return same_if(memory->applied < sim::find_furthest(world)->applied, text("n{} is behind", no),
                 text("n{} keeps up", no));
}

OutcomeCheck look_for(const SnapshotSentOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t no = outcome.member;
  const server::VolatileState* memory = sim::find_running(world, no);
  const std::uint32_t leader = sim::leader_number(world);
  const bool needs_one =
      memory != nullptr && leader != 0 &&
      memory->raft.log().last_index() + 1 < world.member(leader).running().raft.log().first_index();
  return same_if(needs_one || snapshots_sent_to(world, no) > outcome.earlier,
                 text("n{} needs a snapshot", no), text("n{} needs no snapshot", no));
}

OutcomeCheck look_for(const CompactionPendingOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const server::VolatileState* memory = sim::find_running(world, outcome.member);
  if (memory == nullptr || memory->store.compact_revision() <= 0)
    return unknown("there is no compaction");
  return same_if(!memory->compact.jobs.empty(), "the compaction does not finish",
                 "the compaction finishes");
}

// -- leadership

bool is_handing_over(const sim::World& world, std::uint32_t leader) {
  const server::Member& member = world.member(leader);
  return member.running().raft.state().leader().transferee != NodeId(0) ||
         member.faults().stops_by || last_call(world, [](const client::Call& call) {
           return !call.answer &&
                  trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(call.request);
         });
}

// A leader that hands over, or whose clock is slow, still sends heartbeats for a while. Any other fault may end in a
// later line, which a copy of the world would not play.
bool is_about_to_be_replaced(const sim::World& world, std::uint32_t leader) {
  const sim::Clock* clock = world.clocks().find(leader);
  const bool is_slow = clock != nullptr && clock->pace() < sim::kRightPace;
  if (!is_slow && !is_handing_over(world, leader)) return false;
  const Term term = world.member(leader).running().raft.term();
  const Nanos within(3 * world.settings_of(leader).raft.election_timeout().value());
  return comes_about(world, within, [&](const sim::World& then) {
    return std::ranges::any_of(sim::all_running(then), [&](const server::VolatileState* memory) {
      return memory->raft.term() > term;
    });
  });
}

// Which member wins depends on the random timeouts.
OutcomeCheck look_for(const LeaderChangedOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t leader = steady_leader(world);
  const Term term = leader == 0 ? Term(0) : world.member(leader).running().raft.term();
  const bool is_old = term < outcome.term || (term == outcome.term && leader == outcome.previous);
  return same_if(leader == 0 || !is_old || is_about_to_be_replaced(world, leader),
                 "there is an election", text("n{} stays the leader", leader));
}

OutcomeCheck look_for(const LeaderStayedOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t no = outcome.leader;
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr || !memory->raft.is_leader() || memory->raft.term() != outcome.term)
    return {OutcomeCheck::Kind::Different, text("n{} steps down", no)};
  return same_if(!std::ranges::all_of(trace::leader_obstacle(world, no).blockers, only_delays),
                 text("n{} leads without a quorum", no), text("n{} keeps its quorum", no));
}

OutcomeCheck look_for(const NoLeaderOutcome& /*outcome*/, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t leader = steady_leader(world);
  return same_if(leader == 0, "there is no leader", text("n{} is the leader", leader));
}

OutcomeCheck look_for(const NotLeaderOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t no = outcome.member;
  return same_if(sim::leader_number(world) != no, text("n{} is not the leader", no),
                 text("n{} is the leader", no));
}

OutcomeCheck look_for(const ConditionFalseOutcome& /*outcome*/, const WhyTopic& topic,
                      const sim::World& world) {
  return check_condition(get<ConditionTopic>(topic), world);
}

}  // namespace

OutcomeCheck check_outcome(const WhyQuestion& question, const sim::World& world) {
  return visit(
      Overloaded{[](const NoOutcome&) { return OutcomeCheck(); },
                 [](const ViolationOutcome&) { return OutcomeCheck(); },
                 [](const ResultOutcome&) { return OutcomeCheck(); },
                 [&](const auto& outcome) { return look_for(outcome, question.topic, world); }},
      question.outcome);
}

}  // namespace orrery::explain
