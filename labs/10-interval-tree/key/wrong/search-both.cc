// Bug: visits both children of every node.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  return {.left = true, .here = !node.begins_later && !node.has_ended, .right = true};
}

}  // namespace orrery
