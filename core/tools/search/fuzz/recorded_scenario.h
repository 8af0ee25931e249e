// ScenarioRecorder turns a run that was not generated as a scenario into one, so that it can be shrunk and written as a
// script. Stretches of the default schedule become `step N`, and other actions the command that performs them.
#pragma once

#include <optional>

#include "base/progress_callback.h"
#include "base/result.h"
#include "search/fuzz/scenario.h"
#include "sim/timeline.h"

namespace orrery::fuzz {

class ScenarioRecorder {
 public:
  explicit ScenarioRecorder(const sim::WorldConfig& config, const InvariantFilter& invariants = {})
      : run_(config, invariants), scenario_{config} {}

  // Does nothing if the action is not enabled, or if an invariant has been violated.
  void perform(const sim::Action& action);
  // Runs the checks at the end of a scenario, and returns it if it has violated an invariant.
  std::optional<FuzzFind> finish();
  // Lets the cluster settle, so that finish() can check its stores and the clients' histories.
  void settle();

  const CheckedRun& run() const { return run_; }

 private:
  CheckedRun run_;
  FuzzScenario scenario_;
};

}  // namespace orrery::fuzz
