// Continues a world until its cluster has recovered from all faults. `futures`, `blame` and `sweep` evaluate a
// condition there, and Why? checks the invariants of an idle cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/invariants/quiescence_check.h"
#include "sim/world.h"
#include "sim/world_lookups.h"

namespace orrery::explain {

// The actions that crash the running members, or `only` that one. `survivors` are the unsynced writes that they keep.
std::vector<sim::Action> power_failure_of(const sim::World& world, std::uint32_t only = 0,
                                          const disk::CrashOutcome& survivors = {});

// The actions that heal the links between members, release everything that is held, end the lasting faults and restart
// the members that are down.
std::vector<sim::Action> all_repairs(const sim::World& world);

enum class RecoveryEnd : std::uint8_t { Settled, Stopped, OutOfEvents, OutOfSteps };

// Performs all repairs, and runs until there is a leader and the world has settled. `next(i)` chooses the i-th action,
// if there is one. `perform(action)` applies a restart or such an action to `world`, and returns false to stop.
template <class Next, class Perform>
RecoveryEnd recover(sim::World& world, std::uint64_t max_steps, const Next& next,
                    const Perform& perform) {
  for (const sim::Action& repair : all_repairs(world)) {
    if (!holds_alternative<sim::Restart>(repair)) {
      (void)world.perform(repair);
    } else if (!perform(repair)) {
      return RecoveryEnd::Stopped;
    }
  }
  for (std::uint64_t i = 0; i < max_steps; ++i) {
    if (sim::leader_number(world) != 0 && !invariants::why_unsettled(world)) {
      return RecoveryEnd::Settled;
    }
    const auto action = next(i);
    if (!action) return RecoveryEnd::OutOfEvents;
    if (!perform(*action)) return RecoveryEnd::Stopped;
  }
  return RecoveryEnd::OutOfSteps;
}

// The world once it has recovered, or after ten seconds. Future 0 follows the default schedule. Each other number gives
// another order to the events that are due at about the same time.
sim::World recovered_future(sim::World world, std::uint64_t future = 0);
// The world after ten seconds in which nothing is repaired.
sim::World unrepaired_future(sim::World world);

}  // namespace orrery::explain
