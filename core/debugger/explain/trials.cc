#include "explain/trials.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "explain/narration/invariant_text.h"
#include "explain/question/world_facts.h"
#include "explain/recovery.h"
#include "sim/invariants/external_node_invariants.h"

namespace orrery::explain {
namespace {

// A violation that comes this much later than in the run still counts as the same one.
constexpr Nanos kViolationGrace = seconds(2);
constexpr Nanos kTimeToSettle = seconds(5);
constexpr std::size_t kStepsBetweenChecks = 32;

OutcomeCheck unknown_outcome() {
  return {.kind = OutcomeCheck::Kind::Unknown, .clause = {}};
}

OutcomeCheck same_outcome() {
  return {.kind = OutcomeCheck::Kind::Same, .clause = {}};
}

std::optional<Errc> error_in_question(const WhyQuestion& question, const ReplaySource& source) {
  const client::Call* call = failed_call_in(question, source.at_end().world());
  if (call == nullptr || *call->returned > source.timing(question.position).time)
    return std::nullopt;
  return call->answer->error->code;
}

}  // namespace

const client::Call* failed_call_in(const WhyQuestion& question, const sim::World& world) {
  const RequestTopic* topic = request_in(question.topic);
  const bool is_of_result = holds_alternative<CallUnansweredOutcome>(question.outcome) ||
                            holds_alternative<CallResultOutcome>(question.outcome);
  const client::Call* call =
      topic != nullptr && is_of_result ? find_call(world, topic->client, topic->call) : nullptr;
  return call != nullptr && call->answer && call->answer->error ? call : nullptr;
}

Trial::Trial(const ReplaySource& source, RunChange change, TrialGoal goal,
             sim::ExternalNodeInterface programs)
    : error_(error_in_question(goal.question, source)),
      replay_(source, std::move(change), error_ ? source.end() : goal.question.position, programs),
      goal_(std::move(goal)),
      question_time_(source.timing(goal_.question.position).time) {}

std::optional<OutcomeCheck> Trial::advance() {
  const bool is_violation = holds_alternative<ViolationOutcome>(goal_.question.outcome);
  if (is_violation && replay_.state().has_violated(invariant_in(goal_.question.topic))) {
    return same_outcome();
  }
  if (replay_.has_failed()) return unknown_outcome();
  if (error_ && replay_.next_step() > goal_.question.position) return look_for_same_error();
  const Nanos grace = goal_.question.grace;
  if (grace < Nanos(0) && replay_.world().now() >= question_time_ + grace.value())
    return check_in_replay(goal_.question, replay_);
  if (can_come_late(goal_.question.outcome)) watch_for_onset();
  if (!replay_.has_caught_up()) {
    replay_.follow();
    return std::nullopt;
  }
  std::optional<OutcomeCheck> result;
  if (!is_violation) {
    result = look_for_outcome();
    if (result) result->since = last_without_.value_or(Nanos(0));
  } else if (goal_.is_of_state) {
    result = look_for_state_violation();
  } else {
    result = look_for_step_violation();
  }
  ++steps_after_;
  return replay_.has_failed() ? unknown_outcome() : result;
}

void Trial::watch_for_onset() {
  constexpr Nanos kTimeBetweenLooks = millis(100);
  const Nanos now = replay_.world().now();
  if (now < next_look_) return;
  next_look_ = now + kTimeBetweenLooks.value();
  if (is_different(check_in_replay(goal_.question, replay_))) last_without_ = now;
}

bool can_come_late(const WhyOutcome& outcome) {
  return holds_alternative<LeaseGoneOutcome>(outcome) ||
         holds_alternative<KeyStateOutcome>(outcome);
}

OutcomeCheck Trial::no_violation() const {
  const std::string& name = invariant_in(goal_.question.topic);
  return {.kind = OutcomeCheck::Kind::Different, .clause = narration::invariant_kept(name)};
}

std::optional<OutcomeCheck> Trial::look_for_step_violation() {
  if (replay_.run_on(question_time_ + kViolationGrace.value())) return std::nullopt;
  // No step checks the history of a program's clients.
  const bool is_about_history = invariant_in(goal_.question.topic) == "LinearizableReads" &&
                                !replay_.world().config().program.empty();
  if (is_about_history && !invariants::order_of_answers(replay_.world()).empty())
    return same_outcome();
  return no_violation();
}

// Such an invariant has a meaning only in an idle cluster. One that does not become idle is repaired first.
std::optional<OutcomeCheck> Trial::look_for_state_violation() {
  const std::string& name = invariant_in(goal_.question.topic);
  if (name == "Progress" || replay_.state().is_idle()) {
    const Violations found = replay_.state().state_violations();
    return std::ranges::count(found, name, &Violation::invariant) > 0 ? same_outcome()
                                                                      : no_violation();
  }
  const std::int64_t wait = kTimeToSettle.value() * (is_repaired_ ? 3 : 1);
  if (replay_.run_on(question_time_ + wait)) return std::nullopt;
  if (std::exchange(is_repaired_, true)) return unknown_outcome();
  for (const sim::Action& repair : all_repairs(replay_.world())) replay_.perform(repair);
  return std::nullopt;
}

OutcomeCheck check_in_replay(WhyQuestion question, const ChangedReplay& replay) {
  if (RequestTopic* one = request_in(question.topic); one != nullptr && one->call != 0) {
    one->call = replay.call_number(one->client, one->call);
    if (one->call == 0) return unknown_outcome();
  }
  if (WatchTopic* one = watch_in(question.topic); one != nullptr && one->watch != 0) {
    one->watch = replay.watch_number(one->client, one->watch);
    if (one->watch == 0) return unknown_outcome();
  }
  return check_outcome(question, replay.world());
}

std::optional<OutcomeCheck> Trial::look_for_outcome() {
  // The replay can be a few steps short of where the run was asked about, so it always gets a moment.
  constexpr Nanos kLeastGrace = millis(2);
  if (steps_after_ % kStepsBetweenChecks == kStepsBetweenChecks - 1) {
    if (OutcomeCheck check = check_in_replay(goal_.question, replay_); is_different(check))
      return check;
  }
  if (replay_.run_on(question_time_ + std::max(goal_.question.grace, kLeastGrace).value())) {
    return std::nullopt;
  }
  return check_in_replay(goal_.question, replay_);
}

// The replay goes on until the call has ended there too. Another error is another result.
std::optional<OutcomeCheck> Trial::look_for_same_error() {
  const RequestTopic& topic = *request_in(goal_.question.topic);
  const client::Call* call =
      find_call(replay_.world(), topic.client, replay_.call_number(topic.client, topic.call));
  if (call != nullptr && !call->answer) {
    if (!replay_.has_caught_up()) {
      replay_.follow();
      return std::nullopt;
    }
    if (replay_.run_on(question_time_ + goal_.question.grace.value())) return std::nullopt;
  }
  OutcomeCheck check = check_in_replay(goal_.question, replay_);
  const bool has_it =
      call != nullptr && call->answer && call->answer->error && call->answer->error->code == error_;
  if (is_same(check) && !has_it) check.kind = OutcomeCheck::Kind::Different;
  return check;
}

void Trials::set_goal(TrialGoal goal) {
  goal.question.found = {};
  if (goal.question != goal_.question) results_.clear();
  goal_ = std::move(goal);
}

OutcomeCheck Trials::result_of(const RunChange& change) {
  if (change.omitted.empty() && change.fixed.empty() && change != unchanged_run())
    return same_outcome();
  if (const auto known = results_.find(change); known != results_.end()) return known->second;
  if (!is_pending() && steps_ < limit_) {
    pending_ = change;
    trial_.emplace(*source_, change, goal_, programs_);
  }
  return unknown_outcome();
}

const ChangedReplay* Trials::whole_replay(const RunChange& change) {
  if (const auto known = wholes_.find(change); known != wholes_.end()) return &known->second;
  if (!is_pending()) {
    pending_ = change;
    unfinished_.emplace(*source_, change, source_->end(), programs_).keep_actions();
  }
  return nullptr;
}

std::size_t Trials::advance(std::size_t steps) {
  std::size_t done = 0;
  for (; done < steps && is_pending(); ++done) advance_once();
  steps_ += done;
  return done;
}

void Trials::advance_once() {
  if (trial_) {
    auto result = trial_->advance();
    if (!result) return;
    results_.emplace(pending_, *std::move(result));
    trial_.reset();
    ++count_;
  } else if (unfinished_ && (unfinished_->has_caught_up() || unfinished_->has_failed())) {
    wholes_.emplace(pending_, *std::move(unfinished_));
    unfinished_.reset();
    ++count_;
  } else if (unfinished_) {
    unfinished_->follow();
  }
}

}  // namespace orrery::explain
