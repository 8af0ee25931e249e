// EventIndex lists everything that happened on the current branch: one event for each request and one for each other
// step. It grows by replaying steps on a private world, so a caller with a long backlog can catch up in slices, and it
// keeps the shared prefix when the branch changes. event_filter.h searches it.
//   requires: one EventIndex per timeline
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "sim/timeline.h"
#include "trace/request_log.h"
#include "trace/step_event.h"

namespace orrery::trace {

class EventIndex {
 public:
  // Processes up to `max_steps` more steps of the current branch. Returns true when it has caught up.
  bool follow(const sim::Timeline& timeline, std::size_t max_steps = SIZE_MAX);
  // Processes the steps up to `position`. Returns false if the callback has canceled it.
  bool follow_to(const sim::Timeline& timeline, std::size_t position,
                 const ProgressCallback& progress_callback);
  // The steps processed so far.
  std::size_t steps() const { return steps_; }

  // Ordered by step.
  const std::vector<TraceEvent>& events() const { return events_; }
  // How many events have happened by `position`.
  std::size_t count(std::size_t position) const;
  // The request that the step concerned, or 0.
  RequestNumber request_at(std::size_t step) const;

  const RequestLog& requests() const { return requests_; }

 private:
  void forget_after(const sim::Timeline& timeline, std::size_t position);
  void add_step(const sim::Timeline& timeline);

  sim::BranchId branch_ = 0;
  std::size_t steps_ = 0;
  std::optional<sim::World> world_;  // the world at steps_; empty before the first follow()
  std::vector<TraceEvent> events_;
  RequestLog requests_;
};

}  // namespace orrery::trace
