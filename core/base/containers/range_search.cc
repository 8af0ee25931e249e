// Implements the interval tree's search rule. It is a separate object file so that a lab can link a student's version
// instead.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  const bool has_begun = !node.begins_later;
  return {.left = true, .here = has_begun && !node.has_ended, .right = has_begun};
}

}  // namespace orrery
