#include "explain/trials.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "explain/narration/invariant_text.h"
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

std::size_t end_of_trial(const WhyQuestion& question) {
  const auto* outcome = get_if<ResultOutcome>(&question.outcome);
  return outcome != nullptr ? outcome->until : question.position;
}

// Lets a run whose lines have ended go on, until the result that was on its way has come. Adds the steps to `run`.
OutcomeCheck await_result(const ReplaySource& source, const ResultOutcome& outcome,
                          const result::StartedWork& work, BranchOfRun& run) {
  constexpr Nanos kMoment = millis(100);
  constexpr Nanos kLongestCall = seconds(20);
  CheckedWorld state = source.state_at(run.fork);
  for (const sim::Action& action : run.actions) state.perform(action);
  const Nanos began = state.world().now();
  for (Nanos until = began + kMoment.value();; until = until + kMoment.value()) {
    for (const sim::EventQueueKey* next = first_event(state.world());
         next != nullptr && next->due <= until; next = first_event(state.world())) {
      run.actions.push_back(sim::action_of(state.world(), next->subject));
      if (!state.perform(run.actions.back())) return unknown_outcome();
    }
    const result::ClientResult now = result::result_of(work, state.world(), *state.witness());
    if (now.kind != result::ClientResult::Kind::Waiting || until - began >= kLongestCall.value())
      return check_result(outcome, now);
  }
}

}  // namespace

BranchOfRun as_other_run(const sim::Timeline& recorded, const sim::Timeline& other) {
  BranchOfRun out;
  const std::size_t length = branch_length(other);
  while (out.fork < std::min(length, branch_length(recorded)) &&
         recorded.action_before(out.fork + 1) == other.action_before(out.fork + 1))
    ++out.fork;
  for (std::size_t step = out.fork + 1; step <= length; ++step)
    out.actions.push_back(other.action_before(step));
  return out;
}

Trial::Trial(const ReplaySource& source, RunChange change, TrialGoal goal,
             sim::ExternalNodeInterface programs)
    : replay_(source, std::move(change), end_of_trial(goal.question), std::move(programs)),
      goal_(std::move(goal)),
      question_time_(source.timing(goal_.question.position).time) {
  if (holds_alternative<ResultOutcome>(goal_.question.outcome)) replay_.keep_actions();
}

std::optional<OutcomeCheck> Trial::advance() {
  const bool is_violation = holds_alternative<ViolationOutcome>(goal_.question.outcome);
  if (is_violation && replay_.state().has_violated(invariant_in(goal_.question.topic))) {
    return same_outcome();
  }
  if (replay_.has_failed()) return unknown_outcome();
  if (const auto* outcome = get_if<ResultOutcome>(&goal_.question.outcome))
    return wait_.advance(replay_, *outcome);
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
  if (const auto* outcome = get_if<ResultOutcome>(&question.outcome))
    return check_result(*outcome, replay.result_of(outcome->work));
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
    plays_lines_ = can_play_lines(change);
    if (plays_lines_) scenario_->begin(has_control_ ? change.omitted : std::vector<std::size_t>());
    if (!plays_lines_) trial_.emplace(*source_, change, goal_, programs_);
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

bool Trials::can_play_lines(const RunChange& change) const {
  const auto* outcome = get_if<ResultOutcome>(&goal_.question.outcome);
  return scenario_ && outcome != nullptr && outcome->work.step != 0 &&
         outcome->until == branch_length(source_->timeline()) &&
         change == RunChange{.omitted = change.omitted} &&
         std::ranges::all_of(change.omitted, [&](std::size_t step) {
           return scenario_->line_of_fault(step).has_value();
         });
}

std::size_t Trials::advance(std::size_t steps, const ProgressCallback& progress_callback) {
  std::size_t done = 0;
  while (done < steps && plays_lines_) {
    done += scenario_->advance(progress_callback);
    if (scenario_->is_done()) take_played_lines();
    if (!progress_callback.lasts(0, 0)) done = steps;
  }
  for (; done < steps && is_pending(); ++done) advance_once();
  steps_ += done;
  return done;
}

void Trials::take_played_lines() {
  plays_lines_ = false;
  ++count_;
  const auto& outcome = get<ResultOutcome>(goal_.question.outcome);
  OutcomeCheck check = scenario_->has_failed()
                           ? unknown_outcome()
                           : check_result(outcome, scenario_->result_of(outcome.work));
  if (!std::exchange(has_control_, true)) {
    if (!is_same(check)) scenario_.reset();
    return;
  }
  const bool goes_on = is_same(check) && may_be_on_its_way(outcome, pending_);
  if (goes_on || is_different(check)) {
    BranchOfRun run = as_other_run(source_->timeline(), scenario_->timeline());
    if (goes_on) check = await_result(*source_, outcome, check.result.work, run);
    if (is_different(check)) other_runs_[pending_] = std::move(run);
  }
  results_.emplace(pending_, check);
}

void Trials::advance_once() {
  if (trial_) {
    auto result = trial_->advance();
    if (!result) return;
    if (is_different(*result))
      other_runs_[pending_] = {pending_.first_step() - 1, trial_->replay().actions()};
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
