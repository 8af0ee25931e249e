// A trial replays the run with a change, and says whether the outcome in question is still there. The first trial is
// the control, which changes nothing and is read in the same way. Unless it has the outcome, no other trial counts.
//
// Trials makes the search for causes resumable without turning it into a state machine. The search asks for results as
// if they were all known. The first one that is not becomes the pending trial, and the search's conclusions are thrown
// away. Once that trial has run, in as many slices as the caller likes, the search starts over and gets further.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "replay/changed_replay.h"
#include "replay/result_check.h"
#include "why/question/question.h"

namespace orrery::explain {

// What a trial looks for.
struct TrialGoal {
  WhyQuestion question = {};
  bool is_of_state = false;  // of a violation; see FoundViolation
  // -- what the control has shown
  bool is_strict =
      false;  // the run itself loses the outcome within the grace, so a replay gets none
  std::optional<result::ClientResult> later =
      {};  // what becomes of a held-up result if nothing changes
};

class Trial {
 public:
  Trial(const ReplaySource& source, RunChange change, TrialGoal goal,
        sim::ExternalNodeInterface programs);

  // Does a small piece of the work, and returns the result once it is known.
  std::optional<OutcomeCheck> advance();
  const ChangedReplay& replay() const { return replay_; }

 private:
  std::optional<OutcomeCheck> look_for_step_violation();
  std::optional<OutcomeCheck> look_for_state_violation();
  std::optional<OutcomeCheck> look_for_result(const ResultOutcome& outcome);
  std::optional<OutcomeCheck> look_for_outcome();
  std::optional<OutcomeCheck> read_outcome();
  Nanos end_of_wait(Nanos length) const;
  bool goes_on_until(Nanos time);
  OutcomeCheck no_violation() const;
  void watch_for_onset();

  ChangedReplay replay_;
  TrialGoal goal_;
  ResultWait wait_;
  std::size_t moment_;  // the recorded position at which the outcome is read
  Nanos question_time_;
  std::optional<Nanos>
      last_chance_;  // to lose the outcome; set once the replay has reached the moment
  std::optional<OutcomeCheck> found_;  // a difference
  Nanos found_at_ = {};
  std::optional<OutcomeCheck> at_end_;  // when the replay had followed the whole question's run
  std::size_t steps_after_ = 0;         // since that moment
  bool is_repaired_ = false;
  Nanos next_look_ = {};
  std::optional<Nanos> last_without_;  // the last time at which the replay lacked the outcome
  std::int64_t delay_then_ = 0;
};

class Trials {
 public:
  // The source must outlive this object.
  Trials(const ReplaySource& source, sim::ExternalNodeInterface programs)
      : source_(&source), programs_(std::move(programs)) {}

  // Forgets the results, unless the goal is the same.
  void set_goal(TrialGoal goal);
  const TrialGoal& goal() const { return goal_; }
  // No further trial starts once this many more steps have been simulated.
  void allow_steps(std::size_t steps) { limit_ = steps_ + steps; }

  // The check of the control, which is Unknown if it is yet to run. The recorded steps vouch for a violation.
  OutcomeCheck control();
  // The result is Unknown if the trial is yet to run, or will not because the steps are used up.
  OutcomeCheck result_of(const RunChange& change);
  // The replay of the whole source with this change, or null if it is yet to run.
  const ChangedReplay* whole_replay(const RunChange& change);
  // requires: the goal is a result, and result_of() has found it different with this change
  const BranchOfRun& other_run(const RunChange& change) const { return other_runs_.at(change); }

  bool is_pending() const { return trial_ || unfinished_; }
  // Works on what is pending for about this many steps, and returns how many it took.
  std::size_t advance(std::size_t steps);
  std::size_t count() const { return count_; }

 private:
  void advance_once();
  void take_control(OutcomeCheck check);

  const ReplaySource* source_;  // not state
  sim::ExternalNodeInterface programs_;
  TrialGoal goal_;
  std::map<RunChange, OutcomeCheck> results_;
  std::map<RunChange, ChangedReplay> wholes_;
  std::map<RunChange, BranchOfRun> other_runs_;
  std::optional<OutcomeCheck> control_;
  RunChange pending_;
  std::optional<Trial> trial_;
  std::optional<ChangedReplay> unfinished_;
  std::size_t steps_ = 0;
  std::size_t limit_ = SIZE_MAX;
  std::size_t count_ = 0;
};

// Whether the outcome is a state that begins at some time, which a fault can put off without preventing it.
bool can_come_late(const WhyOutcome& outcome);
// The position as of which the question is asked.
std::size_t end_of_question(const WhyQuestion& question);

// check_outcome() for a replay, in which calls and watches can have other numbers.
OutcomeCheck check_in_replay(WhyQuestion question, const ChangedReplay& replay);

inline bool is_same(const OutcomeCheck& check) {
  return check.kind == OutcomeCheck::Kind::Same;
}

inline bool is_different(const OutcomeCheck& check) {
  return check.kind == OutcomeCheck::Kind::Different;
}

}  // namespace orrery::explain
