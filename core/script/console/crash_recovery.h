// Cuts the power of a simulated cluster and lets it recover. `orrery sweep` checks the invariants along the way, and
// the console's `sweep`, `blame` and `futures` evaluate a condition at the end.
#pragma once

#include <cstdint>
#include <vector>

#include "script/console/show/quiescence_check.h"
#include "script/console/show/world_terms.h"
#include "sim/fault_repairs.h"

namespace orrery::script {

// The actions that crash the running members, or `only` that one. `survivors` are the unsynced writes that they keep.
inline std::vector<sim::Action> power_failure_of(const sim::World& world, std::uint32_t only = 0,
                                                 const disk::CrashOutcome& survivors = {}) {
  std::vector<sim::Action> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up() || (only != 0 && only != no)) continue;
    out.emplace_back(sim::Crash{.member = no, .survivors = survivors});
  }
  return out;
}

// Heals all links, releases everything that is held and ends the lasting faults.
inline void remove_faults(sim::World& world) {
  for (std::uint32_t a = 1; a <= world.member_count(); ++a) {
    for (std::uint32_t b = 1; b <= world.member_count(); ++b) {
      const auto from = server::member_address(a);
      const auto to = server::member_address(b);
      if (world.network().is_cut(from, to)) (void)world.perform(sim::HealLink{from, to});
    }
  }
  for (const auto& what : all_held(world)) (void)world.perform(sim::ReleaseHold{what});
  for (const sim::Action& repair : sim::repairs_of(world)) (void)world.perform(repair);
}

enum class RecoveryEnd : std::uint8_t { Settled, Stopped, OutOfEvents, OutOfSteps };

// Removes all faults, restarts the members that are down, and runs until there is a leader and the world has settled.
// `next(i)` chooses the i-th action, if there is one. `perform(action)` applies it to `world`, and returns false to
// stop.
template <class Next, class Perform>
RecoveryEnd recover(sim::World& world, std::uint64_t max_steps, const Next& next,
                    const Perform& perform) {
  remove_faults(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up() && !perform(sim::Restart{.member = no})) return RecoveryEnd::Stopped;
  }
  for (std::uint64_t i = 0; i < max_steps; ++i) {
    if (leader_number(world) != 0 && !why_unsettled(world)) return RecoveryEnd::Settled;
    const auto action = next(i);
    if (!action) return RecoveryEnd::OutOfEvents;
    if (!perform(*action)) return RecoveryEnd::Stopped;
  }
  return RecoveryEnd::OutOfSteps;
}

}  // namespace orrery::script
