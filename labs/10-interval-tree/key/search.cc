// Reference solution for one step of the stabbing query.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  if (node.all_have_ended) return {};
  if (node.begins_later) return {.left = true};
  return {.left = true, .here = !node.has_ended, .right = true};
}

}  // namespace orrery
