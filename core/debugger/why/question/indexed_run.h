// IndexedRun is a run together with the index that reads it. Questions use it for what the last world has forgotten:
// the names of requests, such as r12, and the calls of real clients.
#pragma once

#include <algorithm>
#include <span>

#include "trace/event_index.h"

namespace orrery::explain {

struct IndexedRun {
  const sim::Timeline& timeline;  // not state
  trace::EventIndex& events;      // not state

  // Those that have begun by the cursor, or none if the callback cancels the reading. The index may have read further,
  // so a request can have later milestones.
  std::span<const trace::TracedRequest> requests(
      const ProgressCallback& progress_callback = {}) const {
    if (!events.follow_to(timeline, timeline.position(), progress_callback)) return {};
    const std::vector<trace::TracedRequest>& all = events.requests().all();
    return {all.begin(), std::ranges::upper_bound(all, timeline.position(), {},
                                                  &trace::TracedRequest::first_step)};
  }
};

}  // namespace orrery::explain
