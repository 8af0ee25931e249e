// Shrinks a failing run to a shorter one that violates the same invariant (delta debugging). A run is represented as
// a scenario relative to the default schedule: operations and faults, out-of-order picks, and stretches of default
// scheduling. Any subset is still a valid scenario, because items that have become impossible are skipped, so ever
// smaller chunks are removed while the violation persists. Schedule normalization (schedule_normalization.h) and
// retiming (action_retiming.h) run first.
//   from:    Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (ddmin)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/progress_callback.h"
#include "base/violation.h"
#include "tools/fuzz/invariant_checked_run.h"

namespace orrery::fuzz {

// A number of consecutive actions of the default schedule.
struct DefaultSteps {
  std::uint64_t steps = 0;
  friend bool operator==(const DefaultSteps&, const DefaultSteps&) = default;
};

using StoryItem = OneOf<DefaultSteps, sim::Action>;

struct FuzzScenario {
  sim::WorldConfig config;
  std::vector<StoryItem> items;
  Violation found;
  bool at_rest = false;  // the violation appears only once the world has settled
  InvariantFilter invariants = {};
};

// Reports whether the item is a client operation or an injected fault.
bool is_operation(const StoryItem& item);
// Reports whether the default schedule would take this action, so that it can be folded into DefaultSteps.
bool is_next(const sim::World& world, const sim::Action& action);
// More of the default schedule behind the others.
void add_steps(std::vector<StoryItem>& items, std::uint64_t steps);

// requires: trial.found()
FuzzScenario story_of(const CheckedRun& trial, const ProgressCallback& progress_callback = {});

// Shrinks until nothing more can be removed, the step budget is spent or the caller cancels. The result violates the
// same invariant, possibly with a different message.
FuzzScenario shrink(const FuzzScenario& story, std::uint64_t budget,
                    const ProgressCallback& progress_callback = {});

// How many actions it has.
std::uint64_t length_of(const FuzzScenario& story);
// Measures how much of the scenario there is to read and to play.
std::uint64_t size_of(const FuzzScenario& story);

}  // namespace orrery::fuzz
