// Explore: every order of the steps that may come next, breadth first, until a condition holds.
//   used by: commands/search.cc (find)    uses: sim/world_content.h, check, lang/expression
//   ideas:   what is due within a moment may happen in any order; ticks and other timers wait until that is done, or
//            there would be no end of them. Two orders that end alike are gone on from once. So the first moment found
//            is one of the nearest, and where nothing is left to try there is none.
//   from:    SPIN, TLC: explicit-state search
#pragma once

#include <cstdint>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/language/expression/expression.h"
#include "sim/world.h"

namespace orrery::lang {

struct Reach {
  std::uint64_t states = 20'000;  // the most different ones to look at
  Nanos moment = millis(2);       // what is due so long after the first is tried before it, too
  std::uint32_t crashes = 0;      // members may die so often, at any place
};

struct Explored {
  bool is_found = false;
  bool is_whole = false;             // there was nothing left to try
  std::uint64_t states = 0;          // different ones
  std::vector<sim::Action> actions;  // from the beginning to the moment. requires: is_found
};

// The term `violations` is answered by the claims that each order breaks. Errors: Budget, when nobody waits any more.
Result<Explored> explore(const sim::World& from, const Expression& wanted, const Reach& reach,
                         const ProgressCallback& progress_callback = {});

}  // namespace orrery::lang
