#include "sim/branches.h"

#include <algorithm>

namespace orrery::sim {

std::size_t common_past(const Timeline& timeline, BranchNo a, BranchNo b) {
  const auto& branches = timeline.branches();
  std::size_t common = std::max(branches[a].length(), branches[b].length());
  while (a != b) {
    BranchNo& later = a > b ? a : b;  // a parent has the smaller number
    common = std::min(common, branches[later].fork);
    later = branches[later].parent;
  }
  return common;
}

bool begins_line(const Timeline& timeline, std::size_t position) {
  BranchNo branch = timeline.branch();
  while (position <= timeline.branches()[branch].fork) branch = timeline.branches()[branch].parent;
  return std::ranges::binary_search(timeline.branches()[branch].commands, position - 1, {},
                                    &CommandMark::at);
}

}  // namespace orrery::sim
