// Bug: uses the node's own end instead of the largest end in its subtree.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.has_ended) return {.left = false, .here = false, .right = !node.begins_later};
  return {.left = true, .here = !node.begins_later, .right = !node.begins_later};
}

}  // namespace orrery
