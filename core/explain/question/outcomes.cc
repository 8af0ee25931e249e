// Looks for a question's outcome in a replayed world. Leaving out a fault shifts the timing of everything after it, so
// an outcome names no step, revision or ID, and one that is about to happen counts as the same.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/question/question.h"
#include "explain/question/world_facts.h"
#include "explain/trace/blocker.h"
#include "explain/trace/lease_names.h"
#include "explain/trace/request_text.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

OutcomeCheck same_if(bool is_same, std::string same, std::string different) {
  if (is_same) return {OutcomeCheck::Kind::Same, std::move(same)};
  return {OutcomeCheck::Kind::Different, std::move(different)};
}

OutcomeCheck unknown(std::string clause) {
  return {OutcomeCheck::Kind::Unknown, std::move(clause)};
}

// -- calls. `key` is the kind of request.

std::string call_clause(const client::Call& call) {
  const bool is_get = holds_alternative<rpc::RangeRequest>(call.request);
  const std::string name = text("the {}", is_get ? "get" : server::name_of(call.request));
  if (!call.answer) return name + " still waits";
  if (call.answer->error)
    return text("{} fails: {}", name, narration::describe_error(*call.answer->error));
  if (is_get) {
    return text("{} answers: {}", name,
                narration::describe_read(call.request, call.answer->response));
  }
  const std::string summary = result_summary(call);
  if (summary == "compare failed") return "the compare fails";
  if (summary.starts_with("lease"))
    return summary == "lease gone" ? "the lease is gone" : "the lease exists";
  return name + " succeeds";
}

// CallResult: `text` is the result_summary().
OutcomeCheck check_call(const WhyQuestion& question, const sim::World& world) {
  const client::Call* call = find_call(world, question.topic.client, question.topic.number);
  if (call == nullptr || server::name_of(call->request) != question.outcome.key)
    return unknown("the request is not sent");
  bool is_same = !call->answer;
  if (question.outcome.kind == WhyOutcome::Kind::CallUnanswered) {
    is_same = is_unanswered(*call);
  } else if (question.outcome.kind == WhyOutcome::Kind::StaleRead) {
    is_same = is_same || write_missed_by(world, *call);
  } else {
    is_same = is_same || result_summary(*call) == question.outcome.text;
  }
  return same_if(is_same, call_clause(*call), call_clause(*call));
}

// -- watches

// The event has the `key` and the event_summary() `text`. The client had received `number` like it.
OutcomeCheck check_event(const WhyQuestion& question, const sim::World& world) {
  const client::Watch* watch = find_watch(world, question.topic.client, question.topic.number);
  if (watch == nullptr) return unknown("the watch is not created");
  const WhyOutcome& outcome = question.outcome;
  const bool has_it = count_received(*watch, Blob(outcome.key), outcome.text) > outcome.number;
  const auto is_failed_write = [&](const client::Call& call) {
    return (!call.answer || call.answer->error) && writes_into(call.request, Blob(outcome.key), {});
  };
  if (!has_it && !first_missing_event(world, *watch) && !last_call(world, is_failed_write))
    return unknown("there is no such event");
  return same_if(!has_it, "the event does not arrive", "the event arrives");
}

OutcomeCheck check_watch_end(const WhyQuestion& question, const sim::World& world) {
  const client::Watch* watch = find_watch(world, question.topic.client, question.topic.number);
  if (watch == nullptr) return unknown("the watch is not created");
  // A watch that lacks events has not shown yet how it goes on.
  const bool has_ended = watch->state == client::Watch::State::Canceled;
  const bool is_undecided =
      watch->state != client::Watch::State::Open || first_missing_event(world, *watch);
  return same_if(has_ended || is_undecided, "the watch is canceled", "the watch stays open");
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

// `text` is the key_state_text() on `member`, or on the furthest member if that is 0.
OutcomeCheck check_key(const WhyQuestion& question, const sim::World& world) {
  const WhyOutcome& outcome = question.outcome;
  const std::uint32_t member = outcome.member != 0 ? outcome.member : furthest_member(world);
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return unknown("the member is down");
  const Blob key(outcome.key);
  const std::string state = key_state_text(*memory, key);
  const bool is_about_to_go = outcome.text.ends_with(" is absent") &&
                              is_about_to_expire(world, memory->lessor.lease_of(key));
  return same_if(state == outcome.text || is_about_to_go, outcome.text, state);
}

// `text` is the lease's name, such as "L1", and `number` its ID, for a lease without such a name.
OutcomeCheck check_lease(const WhyQuestion& question, const sim::World& world) {
  const WhyOutcome& outcome = question.outcome;
  LeaseId id(outcome.number);
  if (!outcome.text.empty() && !grant_of(world, id)) {
    const auto named = trace::LeaseNames(world).id_of(outcome.text, world);
    if (!named) return unknown("the lease is not granted");
    id = *named;
  }
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory == nullptr) return unknown("every member is down");
  const bool exists = memory->lessor.find(id) != nullptr;
  if (outcome.kind == WhyOutcome::Kind::LeaseAlive)
    return same_if(exists, "the lease still exists", "the lease has ended");
  return same_if(!exists || is_about_to_expire(world, id), "the lease ends", "the lease lives on");
}

// -- the log

// `text` describes the entry, and `number` is the count_committed() of such entries.
OutcomeCheck check_entry(const WhyQuestion& question, const sim::World& world) {
  const Index index(static_cast<std::uint64_t>(question.topic.number));
  return same_if(count_committed(world, index, question.outcome.text) <= question.outcome.number,
                 "the entry is not committed", "the entry is committed");
}

// -- members. Each has the `member`.

OutcomeCheck check_down(const WhyQuestion& question, const sim::World& world) {
  const std::uint32_t no = question.outcome.member;
  if (no > world.member_count()) return unknown(text("n{} does not join", no));
  return same_if(!world.member(no).up(), text("n{} is down", no), text("n{} keeps running", no));
}

OutcomeCheck check_behind(const WhyQuestion& question, const sim::World& world) {
  const std::uint32_t no = question.outcome.member;
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) return unknown(text("n{} is down", no));
  return same_if(memory->applied < sim::find_furthest(world)->applied, text("n{} is behind", no),
                 text("n{} keeps up", no));
}

// `number` is the count of the snapshots that the member was sent before this one.
OutcomeCheck check_snapshot(const WhyQuestion& question, const sim::World& world) {
  const std::uint32_t no = question.outcome.member;
  const server::VolatileState* memory = sim::find_running(world, no);
  const std::uint32_t leader = sim::leader_number(world);
  const bool needs_one =
      memory != nullptr && leader != 0 &&
      memory->raft.log().last_index() + 1 < world.member(leader).running().raft.log().first_index();
  return same_if(needs_one || snapshots_sent_to(world, no) > question.outcome.number,
                 text("n{} needs a snapshot", no), text("n{} needs no snapshot", no));
}

OutcomeCheck check_compaction(const WhyQuestion& question, const sim::World& world) {
  const server::VolatileState* memory = sim::find_running(world, question.outcome.member);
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

// `member` is the previous leader and `number` its term. Which member wins depends on the random timeouts.
OutcomeCheck check_leader_change(const WhyQuestion& question, const sim::World& world) {
  const std::uint32_t leader = steady_leader(world);
  bool stays = false;
  if (leader != 0 && !is_handing_over(world, leader) && !beats_too_rarely(world, leader)) {
    const Term term = world.member(leader).running().raft.term();
    const Term before(static_cast<std::uint64_t>(question.outcome.number));
    stays = term < before || (term == before && leader == question.outcome.member);
  }
  return same_if(!stays, "there is an election", text("n{} stays the leader", leader));
}

OutcomeCheck check_no_leader(const WhyQuestion& /*question*/, const sim::World& world) {
  const std::uint32_t leader = steady_leader(world);
  return same_if(leader == 0, "there is no leader", text("n{} is the leader", leader));
}

OutcomeCheck check_not_leader(const WhyQuestion& question, const sim::World& world) {
  const std::uint32_t no = question.outcome.member;
  return same_if(sim::leader_number(world) != no, text("n{} is not the leader", no),
                 text("n{} is the leader", no));
}

struct OutcomeRow {
  WhyOutcome::Kind kind;
  OutcomeCheck (*check)(const WhyQuestion&, const sim::World&);
};

constexpr auto kOutcomeRows = std::to_array<OutcomeRow>({
    {WhyOutcome::Kind::CallUnanswered, check_call},
    {WhyOutcome::Kind::CallResult, check_call},
    {WhyOutcome::Kind::StaleRead, check_call},
    {WhyOutcome::Kind::EventMissing, check_event},
    {WhyOutcome::Kind::WatchEnded, check_watch_end},
    {WhyOutcome::Kind::KeyState, check_key},
    {WhyOutcome::Kind::LeaseGone, check_lease},
    {WhyOutcome::Kind::LeaseAlive, check_lease},
    {WhyOutcome::Kind::EntryUncommitted, check_entry},
    {WhyOutcome::Kind::MemberDown, check_down},
    {WhyOutcome::Kind::MemberBehind, check_behind},
    {WhyOutcome::Kind::LeaderChanged, check_leader_change},
    {WhyOutcome::Kind::NoLeader, check_no_leader},
    {WhyOutcome::Kind::NotLeader, check_not_leader},
    {WhyOutcome::Kind::SnapshotSent, check_snapshot},
    {WhyOutcome::Kind::CompactionPending, check_compaction},
});

}  // namespace

OutcomeCheck check_outcome(const WhyQuestion& question, const sim::World& world) {
  const auto row = std::ranges::find(kOutcomeRows, question.outcome.kind, &OutcomeRow::kind);
  return row == kOutcomeRows.end() ? OutcomeCheck() : row->check(question, world);
}

}  // namespace orrery::explain
