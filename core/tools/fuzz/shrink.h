// Shrinking: a shorter run that breaks the same claim.
//   used by: script_writer.h (writes it down), cli (hunt --shrink), tests/tools/fuzz    uses: checked_run.h
//   ideas:   a story is what a run was, seen from the default schedule: acts (of clients, of fate), picks (something
//            went before its turn) and stretches of the default schedule between them. Taking any of them away leaves
//            a story: what may not happen any more is passed over. So ever smaller pieces are taken away as long as
//            the same claim breaks. Before that a plainer run is looked for (schedule_normalization.h), and told anew (retiming.h).
//   from:    Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (ddmin)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/one_of.h"
#include "base/progress_callback.h"
#include "base/violation.h"
#include "tools/fuzz/checked_run.h"

namespace orrery::fuzz {

// So many actions of the default schedule.
struct DefaultSteps {
  std::uint64_t steps = 0;
  friend bool operator==(const DefaultSteps&, const DefaultSteps&) = default;
};

using StoryItem = OneOf<DefaultSteps, sim::Action>;

struct FuzzScenario {
  sim::WorldConfig config;
  std::vector<StoryItem> items;
  Violation found;
  bool at_rest = false;  // the claim breaks when all has come to rest behind the last item
  InvariantFilter invariants = {};
};

// Somebody's, a client's or fate's.
bool is_operation(const StoryItem& item);
// Is it what the default schedule would do? Then it belongs to a stretch.
bool is_next(const sim::World& world, const sim::Action& action);
// More of the default schedule behind the others.
void add_steps(std::vector<StoryItem>& items, std::uint64_t steps);

// requires: trial.found()
FuzzScenario story_of(const CheckedRun& trial, const ProgressCallback& progress_callback = {});

// Until nothing more can be left out, so many steps were tried, or nobody waits any more. The result breaks the same
// claim, perhaps with another sentence.
FuzzScenario shrink(const FuzzScenario& story, std::uint64_t budget,
                    const ProgressCallback& progress_callback = {});

// How many actions it has.
std::uint64_t length_of(const FuzzScenario& story);
// How much there is to read and to play.
std::uint64_t size_of(const FuzzScenario& story);

}  // namespace orrery::fuzz
