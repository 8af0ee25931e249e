// RemedyTrial replays a run with one remedy and judges it. Three mistakes are easy to make:
// - Another run is not a remedy. A fault that hit the leader must hit the leader again, or the trial cannot tell.
// - A longer timer may merely move the outcome past the end of the run, so the replay goes on until it has run out.
// - The outcome may change into another one, which helps only if that is the remedy's purpose.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "replay/changed_replay.h"
#include "replay/intervention.h"
#include "replay/result_check.h"
#include "replay/symptoms.h"
#include "why/remedy.h"

namespace orrery::explain {

// What the remedies for one question are held against.
struct RemedyGoal {
  WhyQuestion question = {};
  Symptoms symptoms = {};
  std::size_t until = 0;    // the position as of which the question is asked
  Nanos lease_ended = {};   // in the run, if a lost lease is a symptom
  Leadership deposed = {};  // the one that the outcome is about; its member is 0 if there is none
  std::size_t anchor = 0;   // the first fault under that leader, who must then lead in a replay too
  std::vector<Intervention> faults = {};  // up to the question
  // The later faults and commands, which could bring the outcome about a second time. Later repairs do count.
  std::vector<std::size_t> later_steps = {};
};

struct RemedyResult {
  Remedy::Verdict verdict = Remedy::Verdict::CannotTell;
  std::string sentence = {};
  Nanos seen_at = {};
  std::size_t diverged_at = 0;  // the step at which the replay was in another situation, if any
};

class RemedyTrial {
 public:
  // The source and the goal must outlive the trial. A change without a row is the control experiment.
  // With another seed, it cannot tell unless the same member leads when the trouble begins.
  RemedyTrial(const ReplaySource& source, const RemedyGoal& goal, const RemedyChange& change,
              std::optional<std::uint64_t> seed = {});

  // Does a small piece of the work, and returns the result once it is known.
  std::optional<RemedyResult> advance();
  // Whether the verdict rests on the state at the question's time, which may differ even without the remedy.
  bool needs_control() const { return checks_outcome_; }

 private:
  std::optional<RemedyResult> follow_to_question();
  bool has_other_leader_by_seed() const;
  std::optional<RemedyResult> look_for_outcome();
  std::optional<RemedyResult> look_for_cancellation();
  std::optional<RemedyResult> look_for_recurrence();
  RemedyResult judged(const OutcomeCheck& check) const;
  RemedyResult result(Remedy::Verdict verdict, std::string clause) const;
  bool goes_on_for(Nanos time);
  bool has_recurred() const;

  const ReplaySource* source_;  // not state
  const RemedyGoal* goal_;      // not state
  RemedyChange change_;
  ChangedReplay replay_;
  Nanos question_time_;
  Nanos reprieve_;  // for how long the remedy could merely postpone the outcome; 0 if it cannot
  bool checks_outcome_;
  bool has_other_seed_;
  ResultWait wait_;
  std::optional<RemedyResult> so_far_;  // the outcome is gone at the question's time
  std::size_t next_fault_ = 0;
  std::size_t steps_after_ = 0;  // the question's position
};

}  // namespace orrery::explain
