// Bug: descends into only one child, so it misses ranges that start earlier.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  const bool begun = !node.begins_later;
  return {.left = !begun, .here = begun && !node.has_ended, .right = begun};
}

}  // namespace orrery
