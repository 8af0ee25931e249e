// Looks for a question's outcome in a replayed world. Leaving out a fault shifts the timing of everything after it, so
// an outcome names no step, revision or ID, and one that is about to happen counts as the same.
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

// Whether the leader is about to find that the lease has expired, or has revoked it ahead of the other members. A
// client renews a lease with two thirds of its TTL left.
bool is_about_to_expire(const sim::World& world, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || id == LeaseId(0)) return false;
  const lease::Lease* lease = world.member(leader).running().lessor.find(id);
  return lease == nullptr ||
         (lease->expiry && *lease->expiry <= world.clock_of(leader) + seconds(1).value());
}

OutcomeCheck look_for(const KeyStateOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t member = outcome.member != 0 ? outcome.member : furthest_member(world);
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return unknown("the member is down");
  const Blob key(outcome.key);
  const std::string state = key_state_text(*memory, key);
  const bool is_about_to_go =
      outcome.is_absent && is_about_to_expire(world, memory->lessor.lease_of(key));
  if (state == outcome.state || !is_about_to_go)
    return same_if(state == outcome.state, outcome.state, state);
  return {OutcomeCheck::Kind::Same, state + ", but its lease is about to end"};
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
  return same_if(is_about_to_expire(world, id), "the lease is about to end", "the lease lives on");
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

// A leader whose clock has slowed down may still send a last heartbeat, which only puts off the election.
bool beats_too_rarely(const sim::World& world, std::uint32_t leader) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const trace::Obstacle obstacle = trace::heartbeat_obstacle(world, leader, no);
    if (no == leader || !world.member(no).up()) continue;
    if (std::ranges::count(obstacle.blockers, trace::Blocker::Kind::SlowClock,
                           &trace::Blocker::kind) == 0)
      return false;
  }
  return world.member_count() > 1;
}

// Which member wins depends on the random timeouts.
OutcomeCheck look_for(const LeaderChangedOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t leader = steady_leader(world);
  bool stays = false;
  if (leader != 0 && !is_handing_over(world, leader) && !beats_too_rarely(world, leader)) {
    const Term term = world.member(leader).running().raft.term();
    stays = term < outcome.term || (term == outcome.term && leader == outcome.previous);
  }
  return same_if(!stays, "there is an election", text("n{} stays the leader", leader));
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
