// ScenarioPlayer replays a candidate scenario during shrinking and records which of its items actually happened.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/progress_callback.h"
#include "tools/fuzz/invariant_checked_run.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

// The total step limit, the steps already spent, and the progress callback.
struct StepBudget {
  std::uint64_t budget = 0;
  std::uint64_t used = 0;
  ProgressCallback progress_callback = {};
};

class ScenarioPlayer {
 public:
  // Plays these items instead of the scenario's own, until its invariant is violated or the caller cancels.
  ScenarioPlayer(const FuzzScenario& story, const std::vector<StoryItem>& items,
                 const StepBudget& effort);

  bool is_awaited() const { return is_awaited_; }
  std::uint64_t steps() const { return trial_.actions().size(); }

  // Returns the scenario as played, or nothing unless the same invariant was violated.
  std::optional<FuzzScenario> told() &&;

 private:
  bool goes_on();
  void play(const DefaultSteps& stretch);
  void play(const sim::Action& action);
  bool can_be_said(const sim::Action& action) const;

  const FuzzScenario& story_;
  StepBudget effort_;
  bool is_awaited_ = true;
  CheckedRun trial_;
  std::vector<StoryItem> played_;
};

}  // namespace orrery::fuzz
