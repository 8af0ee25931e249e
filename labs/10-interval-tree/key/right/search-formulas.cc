// Another design: gives each decision as one formula.
#include "base/containers/range_search.h"

namespace orrery {

Turn turn_at(RangeNode node) {
  return {!node.all_have_ended, !node.begins_later && !node.has_ended,
          !node.all_have_ended && !node.begins_later};
}

}  // namespace orrery
