// Finds the command for actions that a live server has recorded without one, such as `partition n1` for four cuts.
#pragma once

#include <cstddef>
#include <string>

#include "sim/timeline.h"

namespace orrery::scenario {

struct SpelledActions {
  std::string line;
  std::size_t count = 1;
};

// The line for as many steps as one can take, from step `first` on. `world` is the one before that step.
SpelledActions spell_actions(const sim::Timeline& timeline, std::size_t first,
                             const sim::World& world);

}  // namespace orrery::scenario
