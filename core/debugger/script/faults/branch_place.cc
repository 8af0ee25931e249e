#include "script/faults/branch_place.h"

#include <algorithm>

namespace orrery::script {

bool BranchPlace::leads_to(const sim::Timeline& timeline, sim::BranchId to, std::size_t end) const {
  if (to == branch) return !is_in_past && position <= end;
  for (sim::BranchId id = to; id != 0; id = timeline.branches()[id].parent) {
    end = std::min(end, timeline.branches()[id].fork);
    if (timeline.branches()[id].parent == branch) return id >= known_branches && position <= end;
  }
  return false;
}

BranchPlace place_of_cursor(const sim::Timeline& timeline) {
  // This is the parent of a branch that starts at the cursor.
  sim::BranchId id = timeline.branch();
  while (timeline.position() < timeline.branches()[id].fork) id = timeline.branches()[id].parent;
  return {id, timeline.position(), timeline.branches().size(), !timeline.at_tip()};
}

}  // namespace orrery::script
