// Decides whether a trial explains what the user saw. The whole scenario is the evidence, so there are three questions:
//
//   1. Does the trial have the symptom?
//   2. Does its control lack it? The control has the same lines, with any added wait, but not the fault.
//   3. Which other results differ from what the user saw? That is the control's results, or else the `expect` lines.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "search/outcomes/find.h"
#include "search/outcomes/goal.h"

namespace orrery::outcomes {

// What the user saw. It has a goal, or uses the `expect` lines, or both.
struct UserReport {
  std::optional<Goal> goal = {};
  bool uses_expects = false;
};

// The results of `trial` that contradict the report, apart from those that are its symptom.
std::vector<ChangedResult> other_changes(const UserReport& report, const FaultTrial& trial,
                                         const FaultTrial& control);

class FindCheck {
 public:
  // The baseline must outlive it.
  FindCheck(const Baseline& baseline, UserReport report);

  const UserReport& report() const { return report_; }
  const TrialEnd& trial_end() const { return end_; }
  // What in the trial is the symptom, as a clause. Empty if nothing is.
  std::string evidence_in(const FaultTrial& trial) const;
  // The scenario as it is, if it has the symptom without a fault.
  std::optional<Find> find_without_fault(const ProgressCallback& progress) const;
  // `find` has only its faults so far, and `trial` is a run with them. Nothing if that explains nothing.
  std::optional<Find> judge(Find find, FaultTrial trial, const ProgressCallback& progress) const;
  // The same, after playing the faults exactly as a script would have them. It also adds the waits that they need.
  std::optional<Find> play_and_judge(std::vector<PlacedFault> faults,
                                     const ProgressCallback& progress) const;

 private:
  // Null if the user has stopped it.
  const FaultTrial* control(const AddedWaits& waits, const ProgressCallback& progress) const;
  bool control_lacks_symptom(const FaultTrial& trial, const ProgressCallback& progress) const;

  const Baseline* baseline_;
  UserReport report_;
  TrialEnd end_;
  mutable std::map<AddedWaits, FaultTrial> controls_;
};

}  // namespace orrery::outcomes
