// Steps a world under the invariant checks: saves what they compare against, performs the action, and reports what it
// violated, including a panic. The fuzzer does this at every step, so nothing here copies a world.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "base/violation.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/previous_state.h"
#include "sim/invariants/run_invariants.h"
#include "sim/invariants/world_checks.h"
#include "sim/world.h"

namespace orrery::invariants {

// The panic of the first member for whose number `had_panicked` is false.
template <class HadPanicked>
std::optional<Violation> new_panic(const sim::World& world, const HadPanicked& had_panicked) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (has_panicked(world.member(no)) && !had_panicked(no)) return panic_of(world.member(no));
  }
  return std::nullopt;
}

struct CheckedStep {
  PreviousState before;
  bool is_performed = false;
  Violations violations = {};  // without the panic
  std::optional<Violation> panic = {};

  // Moves out everything that the step violated, the panic last.
  Violations take_all() {
    if (panic) violations.push_back(*std::exchange(panic, std::nullopt));
    return std::exchange(violations, {});
  }
};

// Checks the step that led from `step.before` to `after`, and fills in the rest of `step`.
inline void finish_step(WorldChecks& checks, CheckedStep& step, const sim::World& after) {
  step.is_performed = true;
  step.violations = checks.observe(step.before, after);
  step.panic = new_panic(after, [&](std::uint32_t no) {
    const PreviousMemberState* then = step.before.find(no);
    return then == nullptr ? !step.before.has_joined_since(no) : then->panicked;
  });
}

// `perform()` applies `action` to `world`, and returns false if that is not possible. Nothing is checked then.
template <class Perform>
CheckedStep perform_checked(WorldChecks& checks, const sim::World& world, const sim::Action& action,
                            const Perform& perform) {
  CheckedStep step{.before = PreviousState(world, action)};
  if (perform()) finish_step(checks, step, world);
  return step;
}

// The same for a caller that has made the step already and kept both worlds.
inline CheckedStep check_step(WorldChecks& checks, const sim::World& before,
                              const sim::World& after) {
  CheckedStep step{.before = PreviousState(before, after)};
  finish_step(checks, step, after);
  return step;
}

}  // namespace orrery::invariants
