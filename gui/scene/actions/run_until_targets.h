// Lists the events that the user can run until, as console commands. A target such as "the next revision" depends on
// the current state, so each command is built when its target is chosen.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "gui/scene/base/icon.h"
#include "sim/world.h"

namespace orrery::scene {

struct RunUntilTarget {
  const char* label;  // "a new leader"
  Icon icon;
  // `member`: the one that is shown.
  std::string (*condition)(const sim::World& world, std::uint32_t member);
  bool ends_group = false;

  // "until elected within 10s"
  std::string line(const sim::World& world, std::uint32_t member) const;
};

std::span<const RunUntilTarget> goals();

// The template for a condition that the user edits.
inline constexpr const char* kOwnGoal = "until leader != none within 10s";

}  // namespace orrery::scene
