// Tests crash recovery by simulating a power failure after each step of a run, on all members at once or on each
// alone.
//
// After each action the world is copied. The crashed members lose their memory and, depending on the policy, none,
// all or part of their unsynced writes. Links are then healed, the members restart, and the default schedule runs
// until the world settles. Every invariant is checked along the way, and the whole-run properties at the end, such as
// that no acknowledged write is lost.
//   invariant: the run itself is not changed; a finding names the step and what survived, so it can be reproduced by
//            hand.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "disk/crash_outcome.h"
#include "sim/timeline.h"

namespace orrery::course {

struct SweepOptions {
  std::size_t from = 0;                  // the first position to crash at
  std::size_t every = 1;                 // steps between crash points
  bool each_alone = false;               // one member after the other instead of all together
  std::uint64_t budget_steps = 300'000;  // for one recovery
};

struct SweepFinding {
  std::size_t step = 0;      // the crash follows this step
  std::string action;        // that step's action
  std::uint32_t member = 0;  // the one that crashed; 0 = all
  std::string survivors;     // the unsynced writes kept: "none", "all", "torn:3"
  std::string what;          // the violated invariant, or what failed to recover
};

struct SweepReport {
  std::size_t steps = 0;    // the steps after which a crash was tried
  std::size_t crashes = 0;  // the crashes simulated, over all steps and policies
  std::vector<SweepFinding> findings;
  std::size_t stopped_at =
      0;  // the last step tried, if the caller stopped the sweep before the end
};

// Called after each step that was tried, and returns whether to go on. Passed down, never a member.
using SweepProgress = std::function<bool(std::size_t step, std::size_t steps)>;

// Sweeps the timeline's current branch. Errors: an action cannot be replayed.
Result<SweepReport> sweep(const sim::Timeline& timeline, const SweepOptions& options,
                          const SweepProgress& progress = {});

// The policies for unsynced writes: lose all, keep all, or tear the file with the most of them after its first piece,
// in the middle or before its last.
std::vector<disk::CrashOutcome> sweep_policies(const sim::World& world);

}  // namespace orrery::course
