// Goals: what a run can wait for, as lines of the command language.
//   used by: the menus "Run to" of window and page    uses: sim
//   ideas:   "the next one" is one more than there is now, so each line is made when its goal is chosen.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "gui/scene/base/icon.h"
#include "sim/world.h"

namespace orrery::scene {

struct Goal {
  const char* words;  // "a new leader"
  Icon icon;
  // `member`: the one that is shown.
  std::string (*condition)(const sim::World& world, std::uint32_t member);
  bool ends_group = false;

  // "until leader != none and leader.term > 2 within 10s"
  std::string line(const sim::World& world, std::uint32_t member) const;
};

std::span<const Goal> goals();

// To be changed by its reader.
inline constexpr const char* kOwnGoal = "until leader != none within 10s";

}  // namespace orrery::scene
