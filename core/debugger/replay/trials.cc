#include "replay/trials.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/key_and_entry_format.h"
#include "replay/recovery.h"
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

// The end of a lease or a key lasts, and a fault may only have moved it. Any other outcome may be over by then.
std::size_t moment_of_reading(const WhyQuestion& question) {
  const bool lasts =
      holds_alternative<ResultOutcome>(question.outcome) || can_come_late(question.outcome);
  return lasts ? end_of_question(question) : question.position;
}

}  // namespace

std::size_t end_of_question(const WhyQuestion& question) {
  const auto* outcome = get_if<ResultOutcome>(&question.outcome);
  return outcome != nullptr ? outcome->until : std::max(question.position, question.until);
}

Trial::Trial(const ReplaySource& source, RunChange change, TrialGoal goal,
             sim::ExternalNodeInterface programs)
    : replay_(source, std::move(change), std::min(end_of_question(goal.question), source.end()),
              std::move(programs)),
      goal_(std::move(goal)),
      moment_(std::min(moment_of_reading(goal_.question), source.end())),
      question_time_(source.timing(moment_).time) {
  const WhyOutcome& outcome = goal_.question.outcome;
  if (holds_alternative<ResultOutcome>(outcome)) replay_.keep_actions();
  if (!holds_alternative<ViolationOutcome>(outcome) && !can_come_late(outcome))
    replay_.skip_until(moment_);
}

std::optional<OutcomeCheck> Trial::advance() {
  const bool is_violation = holds_alternative<ViolationOutcome>(goal_.question.outcome);
  if (is_violation && replay_.state().has_violated(invariant_in(goal_.question.topic))) {
    return same_outcome();
  }
  if (replay_.has_failed()) return unknown_outcome();
  if (const auto* outcome = get_if<ResultOutcome>(&goal_.question.outcome))
    return look_for_result(*outcome);
  if (!is_violation) return look_for_outcome();
  if (!replay_.has_caught_up()) {
    replay_.follow();
    return std::nullopt;
  }
  const auto result = goal_.is_of_state ? look_for_state_violation() : look_for_step_violation();
  return replay_.has_failed() ? unknown_outcome() : result;
}

void Trial::watch_for_onset() {
  constexpr Nanos kTimeBetweenLooks = millis(100);
  const Nanos now = replay_.world().now();
  if (now < next_look_) return;
  next_look_ = now + kTimeBetweenLooks.value();
  if (!is_different(check_in_replay(goal_.question, replay_))) return;
  last_without_ = now;
  delay_then_ = replay_.delay();
}

bool can_come_late(const WhyOutcome& outcome) {
  return holds_alternative<LeaseGoneOutcome>(outcome) ||
         holds_alternative<KeyStateOutcome>(outcome);
}

OutcomeCheck Trial::no_violation() const {
  const std::string& name = invariant_in(goal_.question.topic);
  return {.kind = OutcomeCheck::Kind::Different, .clause = narration::invariant_kept(name)};
}

Nanos Trial::end_of_wait(Nanos length) const {
  return question_time_ + replay_.delay() + length.value();
}

std::optional<OutcomeCheck> Trial::look_for_step_violation() {
  if (replay_.run_on(end_of_wait(kViolationGrace))) return std::nullopt;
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
  if (replay_.run_on(end_of_wait(Nanos(wait)))) return std::nullopt;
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

// A call that waits ends somehow in the end. That is the change's doing only if the run itself goes on differently.
std::optional<OutcomeCheck> Trial::look_for_result(const ResultOutcome& outcome) {
  const std::optional<OutcomeCheck> check = wait_.advance(replay_, outcome);
  const bool comes_anyway = check && goal_.later && is_same(wait_.first_check()) &&
                            compare(*goal_.later, check->result) == result::ResultChange::Same;
  return comes_anyway ? wait_.first_check() : check;
}

// Takes one step of the rest of the run, or after it. Returns false if it is too late for that.
bool Trial::goes_on_until(Nanos time) {
  if (replay_.has_caught_up()) return replay_.run_on(time);
  if (replay_.world().now() >= time) return false;
  replay_.follow();
  return true;
}

// Returns the check once the replay has lost the outcome, or its time for that is up.
std::optional<OutcomeCheck> Trial::read_outcome() {
  // The replay can be a few steps short of where the run was asked about, so it gets a moment.
  constexpr Nanos kLeastGrace = millis(2);
  // A line that waited in the run may be over sooner here, but a timer takes as long as it did.
  const bool is_early = replay_.next_step() <= moment_ ||
                        (!replay_.has_caught_up() && replay_.world().now() < question_time_);
  if (is_early) {
    if (can_come_late(goal_.question.outcome)) watch_for_onset();
    replay_.follow();
    return std::nullopt;
  }
  if (!last_chance_)
    last_chance_ = replay_.world().now() + std::max(goal_.question.grace, kLeastGrace).value();
  const bool is_over = goal_.is_strict || !goes_on_until(*last_chance_);
  if (!is_over && ++steps_after_ % kStepsBetweenChecks != 0) return std::nullopt;
  OutcomeCheck check = check_in_replay(goal_.question, replay_);
  if (!is_over && !is_different(check)) return std::nullopt;
  if (last_without_) check.changes_at = *last_without_;
  check.delay = last_without_ ? delay_then_ : replay_.delay();
  return check;
}

// A clause that is not also true at the end of the other run says when it was.
std::optional<OutcomeCheck> Trial::look_for_outcome() {
  if (!at_end_ && replay_.has_caught_up()) at_end_ = check_in_replay(goal_.question, replay_);
  if (!found_) {
    std::optional<OutcomeCheck> check = read_outcome();
    if (!check || !is_different(*check)) return check;
    found_ = std::move(check);
    found_at_ = replay_.world().now();
  } else if (!at_end_) {
    replay_.follow();
  }
  if (!at_end_) return std::nullopt;
  if (at_end_->clause != found_->clause)
    found_->clause += text(" (as of {})", narration::time_text(found_at_));
  return found_;
}

void Trials::set_goal(TrialGoal goal) {
  goal.question.found = {};
  if (goal.question == goal_.question) return;
  results_.clear();
  control_.reset();
  goal_ = std::move(goal);
  const auto* outcome = get_if<ResultOutcome>(&goal_.question.outcome);
  // The result was read from the recorded steps in the same way, so only a wait after them needs a control.
  if (holds_alternative<ViolationOutcome>(goal_.question.outcome) ||
      (outcome != nullptr && outcome->held_up_by.empty()))
    control_ = same_outcome();
}

OutcomeCheck Trials::control() {
  if (control_) return *control_;
  // It starts as late as it can, unless it has to see when the outcome began.
  const std::size_t first =
      can_come_late(goal_.question.outcome) ? 1 : moment_of_reading(goal_.question);
  if (!is_pending()) {
    pending_ = {.remedy = {.step = std::min(first, source_->end())}};
    trial_.emplace(*source_, pending_, goal_, programs_);
  }
  return unknown_outcome();
}

void Trials::take_control(OutcomeCheck check) {
  if (holds_alternative<ResultOutcome>(goal_.question.outcome)) {
    goal_.later = check.result;
    control_ = same_outcome();
  } else if (is_same(check) || std::exchange(goal_.is_strict, true)) {
    control_ = std::move(check);
  } else {
    control();
  }
}

OutcomeCheck Trials::result_of(const RunChange& change) {
  if (!is_same(control())) return unknown_outcome();
  if (change == RunChange()) return *control_;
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
  const std::size_t played = source_->steps_played();
  std::size_t calls = 0;
  const auto done = [&] { return calls + source_->steps_played() - played; };
  for (; done() < steps && is_pending(); ++calls) advance_once();
  steps_ += done();
  return done();
}

void Trials::advance_once() {
  if (trial_) {
    auto result = trial_->advance();
    if (!result) return;
    if (is_different(*result) && holds_alternative<ResultOutcome>(goal_.question.outcome))
      other_runs_[pending_] = trial_->replay().branch();
    trial_.reset();
    ++count_;
    if (!control_) return take_control(*std::move(result));
    results_.emplace(pending_, *std::move(result));
  } else if (unfinished_ && (unfinished_->has_caught_up() || unfinished_->has_failed())) {
    wholes_.emplace(pending_, *std::move(unfinished_));
    unfinished_.reset();
    ++count_;
  } else if (unfinished_) {
    unfinished_->follow();
  }
}

}  // namespace orrery::explain
