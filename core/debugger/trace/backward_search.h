// Searches a run backward from a position, for an action or for the step since which a fact has been true.
//   units: a step is identified by the timeline position that it leads to; 0 means that there is none
#pragma once

#include <algorithm>
#include <cstddef>

#include "sim/timeline.h"

namespace orrery::trace {

// The last step up to `until` whose action matches. It needs no replay.
template <class Predicate>
std::size_t last_action(const sim::Timeline& timeline, std::size_t until,
                        const Predicate& matches) {
  while (until > 0 && !matches(timeline.action_before(until))) --until;
  return until;
}

// The last step up to `until` that may have stopped a member. A fact about running members is not monotonic across it.
std::size_t last_stop(const sim::Timeline& timeline, std::size_t until);

// Whether this step and the one before it are cuts of the same partition. Cuts that were typed one by one are, if they
// have a member in common and concern the same client or none.
bool continues_partition(const sim::Timeline& timeline, std::size_t step);
// Only the last cut of a partition is narrated as the partition. Returns that one, up to `until`, or `step` itself if
// it is no cut.
std::size_t end_of_partition(const sim::Timeline& timeline, std::size_t step, std::size_t until);

// The step that made a monotonic fact true, or 0 if it always held or does not hold at `until`. The search goes back in
// doubling strides, so a long run costs little. `worlds` has world_at(position), like a Timeline.
template <class Worlds, class Predicate>
std::size_t first_step_since(Worlds& worlds, std::size_t until, const Predicate& holds) {
  if (!holds(worlds.world_at(until))) return 0;
  std::size_t without = 0;
  for (std::size_t stride = 1;; stride *= 2) {
    without = until - std::min(until, stride);
    if (!holds(worlds.world_at(without))) break;
    if (without == 0) return 0;
    until = without;
  }
  while (without + 1 < until) {
    const std::size_t middle = without + (until - without) / 2;
    (holds(worlds.world_at(middle)) ? until : without) = middle;
  }
  return until;
}

}  // namespace orrery::trace
