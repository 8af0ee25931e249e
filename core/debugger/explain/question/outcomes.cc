// Looks for a question's outcome in a replayed world. Leaving out a fault shifts the timing of everything after it, so
// an outcome names no step, revision or ID, and one that is about to happen counts as the same.
#include <algorithm>

#include "base/overloaded.h"
#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/question/lock_wait.h"
#include "explain/question/topics.h"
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

// -- calls

std::string call_name(const client::Call& call) {
  const bool is_get = holds_alternative<rpc::RangeRequest>(call.request);
  return text("the {}", is_get ? "get" : server::name_of(call.request));
}

std::string call_clause(const client::Call& call) {
  const bool is_get = holds_alternative<rpc::RangeRequest>(call.request);
  const std::string name = call_name(call);
  if (!call.answer) return name + " still waits";
  if (call.answer->error)
    return text("{} fails: {}", name, narration::describe_error(*call.answer->error));
  if (is_get) {
    return text("{} answers: {}", name,
                narration::describe_read(call.request, call.answer->response));
  }
  const ResultSummary::Kind kind = result_summary(call).kind;
  if (kind == ResultSummary::Kind::CompareFailed) return "the compare fails";
  if (kind == ResultSummary::Kind::LeaseGone) return "the lease is gone";
  if (kind == ResultSummary::Kind::LeaseAlive) return "the lease exists";
  return name + " succeeds";
}

// The topic's call, if it is still a request of this kind.
const client::Call* call_in(const sim::World& world, const WhyTopic& topic,
                            std::string_view request) {
  const RequestTopic* named = request_in(topic);
  const client::Call* call =
      named == nullptr ? nullptr : find_call(world, named->client, named->call);
  return call != nullptr && server::name_of(call->request) == request ? call : nullptr;
}

// A call that still waits has not shown yet how it ends.
template <class Predicate>
OutcomeCheck check_call(const client::Call* call, const Predicate& is_same) {
  if (call == nullptr) return unknown("the request is not sent");
  return same_if(!call->answer || is_same(*call), call_clause(*call), call_clause(*call));
}

OutcomeCheck look_for(const CallUnansweredOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  return check_call(call_in(world, topic, outcome.request), is_unanswered);
}

OutcomeCheck look_for(const CallResultOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Call* call = call_in(world, topic, outcome.request);
  const auto is_it = [&](const Error& error) {
    return outcome.result == ResultSummary{ResultSummary::Kind::Error, error.code};
  };
  if (call != nullptr && std::ranges::any_of(call->token_rejections, is_it))
    return {OutcomeCheck::Kind::Same, text("the token of {} is rejected", call_name(*call))};
  return check_call(call,
                    [&](const client::Call& one) { return result_summary(one) == outcome.result; });
}

// A timeout says nothing about whether the call is allowed.
OutcomeCheck look_for(const CallAllowedOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Call* call = call_in(world, topic, outcome.request);
  if (call != nullptr && is_unanswered(*call)) return unknown(call_clause(*call));
  return check_call(call, [](const client::Call& one) {
    return !one.answer->error && result_summary(one).kind != ResultSummary::Kind::CompareFailed;
  });
}

// A healthy follower applies a write a moment after the leader does, so a read right after it is stale without any
// fault. That must not clear a fault that keeps the member behind, and only then does the question give a grace.
OutcomeCheck check_stale_read(const StaleReadOutcome& outcome, const WhyQuestion& question,
                              const sim::World& world) {
  const client::Call* call = call_in(world, question.topic, outcome.request);
  const FoundCall missed = call == nullptr ? FoundCall() : write_missed_by(world, *call);
  if (!missed) return check_call(call, [](const client::Call&) { return false; });
  const server::VolatileState* memory = sim::find_running(world, call->via);
  const bool is_momentary =
      memory != nullptr && call->invoked - *missed.call->returned < millis(5).value() &&
      memory->store.current_revision() >= acknowledged_revision(*missed.call) &&
      trace::apply_obstacle(world, call->via, Index(UINT64_MAX)).blockers.empty();
  return same_if(!is_momentary || question.grace == Nanos(0), call_clause(*call),
                 "the get misses the write only by a moment");
}

OutcomeCheck look_for(const CallSlowOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Call* call = call_in(world, topic, outcome.request);
  if (call == nullptr || !call->answer) return check_call(call, is_unanswered);
  const Nanos took(*call->returned - call->invoked);
  const std::string clause = text("{} takes {}", call_name(*call), narration::time_text(took));
  return same_if(2 * took.value() > outcome.took.value(), clause,
                 call->answer->error ? call_clause(*call) : clause);
}

// -- watches

const client::Watch* watch_of(const sim::World& world, const WhyTopic& topic) {
  const WatchTopic* named = watch_in(topic);
  return named == nullptr ? nullptr : find_watch(world, named->client, named->watch);
}

OutcomeCheck look_for(const PreviousValueMissingOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Watch* watch = watch_of(world, topic);
  if (watch == nullptr) return unknown("the watch is not created");
  const Blob key(outcome.key);
  bool is_missing = first_missing_event(world, *watch, key).has_value();
  if (!is_missing && count_received(*watch, key, outcome.summary) == 0)
    return unknown("there is no such event");
  for (const rpc::WatchResponse& response : watch->responses) {
    is_missing =
        is_missing || std::ranges::any_of(response.events, [&](const mvccpb::Event& event) {
          return event.kv.key == key && event_summary(event) == outcome.summary && !event.prev_kv &&
                 event.kv.create_revision != event.kv.mod_revision;
        });
  }
  return same_if(is_missing, "the event has no previous value", "the event has its previous value");
}

OutcomeCheck look_for(const EventMissingOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Watch* watch = watch_of(world, topic);
  if (watch == nullptr) return unknown("the watch is not created");
  const bool has_it = count_received(*watch, Blob(outcome.key), outcome.summary) > outcome.received;
  const auto is_failed_write = [&](const client::Call& call) {
    return (!call.answer || call.answer->error) && writes_into(call.request, Blob(outcome.key), {});
  };
  if (!has_it && !first_missing_event(world, *watch) && !last_call(world, is_failed_write))
    return unknown("there is no such event");
  return same_if(!has_it, "the event does not arrive", "the event arrives");
}

OutcomeCheck look_for(const EventRepeatedOutcome& outcome, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Watch* watch = watch_of(world, topic);
  if (watch == nullptr) return unknown("the watch is not created");
  const auto pair = repetition_in(events_of(*watch, Blob(outcome.key)));
  return same_if(pair && pair->first == pair->second, "the event arrives twice",
                 "no event has arrived twice");
}

OutcomeCheck look_for(const WatchEndedOutcome& /*outcome*/, const WhyTopic& topic,
                      const sim::World& world) {
  const client::Watch* watch = watch_of(world, topic);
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

OutcomeCheck look_for(const KeyStateOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const std::uint32_t member = outcome.member != 0 ? outcome.member : furthest_member(world);
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return unknown("the member is down");
  const Blob key(outcome.key);
  const std::string state = key_state_text(*memory, key);
  const bool is_about_to_go =
      outcome.is_absent && is_about_to_expire(world, memory->lessor.lease_of(key));
  return same_if(state == outcome.state || is_about_to_go, outcome.state, state);
}

std::string survival_clause(const sim::World& world, LeaseId id) {
  const std::uint32_t leader = sim::leader_number(world);
  const lease::Lease* lease =
      leader == 0 ? nullptr : world.member(leader).running().lessor.find(id);
  if (lease == nullptr || !lease->expiry) return "the lease still exists";
  return text("the lease still exists, and its TTL ends {} into the run",
              narration::time_text(world.now() + (*lease->expiry - world.clock_of(leader))));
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
  if (was_alive) return same_if(exists, survival_clause(world, id), "the lease has ended");
  return same_if(!exists || is_about_to_expire(world, id), "the lease ends", "the lease lives on");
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

OutcomeCheck look_for(const ContenderOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  for (const Contender& one : contenders_for(world)) {
    if (one.program->name != outcome.program) continue;
    const std::string_view standing = standing_of(world, one);
    const std::string clause = text("{} {}", one.name(), standing);
    return same_if(standing == outcome.standing, clause, clause);
  }
  return unknown(text("{} does not ask for the lock", outcome.program));
}

// Once the first is about to lose its key unawares, the second's turn is only a matter of time.
OutcomeCheck look_for(const TwoHoldersOutcome& outcome, const WhyTopic& /*topic*/,
                      const sim::World& world) {
  const Contenders all = contenders_for(world, Blob(outcome.lock));
  const auto name_of = [](const Contender& one) { return one.program->name; };
  const auto first = std::ranges::find(all, outcome.first, name_of);
  const auto second = std::ranges::find(all, outcome.second, name_of);
  const server::VolatileState* memory = sim::find_furthest(world);
  if (first == all.end() || second == all.end() || memory == nullptr)
    return unknown("they do not both ask for the lock");
  const bool is_open = first->hold->key == second->hold->key ||
                       is_about_to_expire(world, first->hold->lease) ||
                       !key_on(*memory, first->hold->key, memory->store.current_revision());
  return same_if(first->believes() && (second->believes() || (second->waits() && is_open)),
                 "both believe that they hold the lock", "they do not both hold the lock");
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
  const auto only_delays = [](const trace::Blocker& one) {
    return one.kind == trace::Blocker::Kind::SlowDisk ||
           one.kind == trace::Blocker::Kind::DegradedLink;
  };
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
      Overloaded{
          [](const NoOutcome&) { return OutcomeCheck(); },
          [](const ViolationOutcome&) { return OutcomeCheck(); },
          [&](const StaleReadOutcome& stale) { return check_stale_read(stale, question, world); },
          [&](const auto& outcome) { return look_for(outcome, question.topic, world); }},
      question.outcome);
}

}  // namespace orrery::explain
