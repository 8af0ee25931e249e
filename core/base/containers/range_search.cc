#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  // If even the largest end in the subtree is not beyond the key, nothing in it can match.
  if (node.all_have_ended) return {};
  // The ranges on the right begin no earlier than this one, so if it begins too late, they all do. Those on the left
  // begin no later, and only their own max can rule them out.
  const bool has_begun = !node.begins_later;
  return {.left = true, .here = has_begun && !node.has_ended, .right = has_begun};
}

}  // namespace orrery
