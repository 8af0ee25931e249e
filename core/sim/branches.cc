#include "sim/branches.h"

#include <algorithm>

namespace orrery::sim {

std::size_t common_past(const Timeline& timeline, BranchId a, BranchId b) {
  const auto& branches = timeline.branches();
  std::size_t common = std::max(branches[a].length(), branches[b].length());
  while (a != b) {
    BranchId& later = a > b ? a : b;  // a parent has the smaller number
    common = std::min(common, branches[later].fork);
    later = branches[later].parent;
  }
  return common;
}

bool begins_line(const Timeline& timeline, std::size_t position) {
  BranchId branch = timeline.branch();
  while (position <= timeline.branches()[branch].fork) branch = timeline.branches()[branch].parent;
  return std::ranges::binary_search(timeline.branches()[branch].commands, position - 1, {},
                                    &CommandMark::at);
}

}  // namespace orrery::sim
