// Tells both front ends where the example cluster of Controller::explore() starts to play, so that it opens in motion.
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::gui {

// The position just before the branch's last put, or 0 if it has none.
inline std::size_t before_last_put(const sim::Branch& branch) {
  std::size_t out = 0;
  for (const sim::CommandMark& command : branch.commands) {
    if (command.line.starts_with("put ")) out = command.at;
  }
  return out;
}

}  // namespace orrery::gui
