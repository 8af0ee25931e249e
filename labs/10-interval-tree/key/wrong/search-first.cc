// Bug: stops at the first matching range.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  const bool begun = !node.begins_later;
  const bool here = begun && !node.has_ended;
  return {.left = true, .here = here, .right = begun && !here};
}

}  // namespace orrery
