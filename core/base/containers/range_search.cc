// The search's rule: an object of its own, since a lab links the student's in its place.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  const bool has_begun = !node.begins_later;
  return {.left = true, .here = has_begun && !node.has_ended, .right = has_begun};
}

}  // namespace orrery
