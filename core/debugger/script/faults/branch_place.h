// BranchPlace says where on a timeline something happened that is no step, such as the arming of a fault. Branches that
// fork there or later inherit it, unless they existed already.
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::script {

struct BranchPlace {
  sim::BranchId branch = 0;
  std::size_t position = 0;
  std::size_t known_branches = 1;  // how many there were
  bool is_in_past = false;         // then it belongs only to the branches that start there later

  // Whether it is on the way to the position `end` of the branch `to`.
  bool leads_to(const sim::Timeline& timeline, sim::BranchId to, std::size_t end = SIZE_MAX) const;
  // The same position on a branch of a rebuilt timeline, in which every branch has its own copy of what it inherited.
  BranchPlace moved_to(const sim::Timeline& timeline, sim::BranchId to) const {
    return {to, position, timeline.branches().size()};
  }
};

BranchPlace place_of_cursor(const sim::Timeline& timeline);

}  // namespace orrery::script
