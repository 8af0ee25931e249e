// Bug: matches every range that starts before the key, even if it has ended.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  const bool begun = !node.begins_later;
  return {.left = true, .here = begun, .right = begun};
}

}  // namespace orrery
