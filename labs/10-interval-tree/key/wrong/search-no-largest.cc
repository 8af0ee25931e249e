// Bug: ignores the subtree's largest end, so a search for a high key visits almost every node.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  const bool begun = !node.begins_later;
  return {.left = true, .here = begun && !node.has_ended, .right = begun};
}

}  // namespace orrery
