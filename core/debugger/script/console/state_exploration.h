// Implements the `find` command: a breadth-first search over the possible orders of steps until a condition holds.
//
// Events due at about the same time may happen in any order. Ticks and other timers wait until those are done, which
// keeps the search finite. Equal states are expanded once. The first state found is therefore one of the nearest, and
// an exhausted search means that there is none with the timeouts that the seed has drawn.
//   from: SPIN, TLC: explicit-state search
#pragma once

#include <cstdint>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/language/expression/expression.h"
#include "sim/world.h"

namespace orrery::script {

struct Reach {
  std::uint64_t states = 20'000;  // maximum number of distinct states
  Nanos moment = millis(2);       // events due within this window may be reordered
  std::uint32_t crashes = 0;      // maximum number of crashes, at any step
};

struct Explored {
  bool is_found = false;
  bool is_whole = false;             // the search space was exhausted
  std::uint64_t states = 0;          // the number of distinct states visited
  std::vector<sim::Action> actions;  // the path to the state; requires is_found
  bool had_value = false;            // the condition could be evaluated in some state
};

// The term `violations` refers to the invariants violated on each path. Errors: Budget, if the caller cancels.
Result<Explored> explore(const sim::World& from, const Expression& condition, const Reach& reach,
                         const ProgressCallback& progress_callback = {});
// Follows the default order for about a minute, and else does so after one brief delay or allowed crash. explore()
// cannot wait, since it takes states that differ only in time for equal.
Explored explore_by_waiting(const sim::World& from, const Expression& condition, const Reach& reach,
                            const ProgressCallback& progress_callback);

// The verdict of a search whose condition names something that never existed, which is not the same as false.
std::unexpected<Error> never_had_value(const Expression& condition, const sim::World& world);

}  // namespace orrery::script
