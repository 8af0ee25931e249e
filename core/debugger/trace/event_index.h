// EventIndex lists everything that happened on the current branch: one event for each request and one for each other
// step. `trace`, `events`, the search box and the Requests panels all read it, and event_filter.h searches it.
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "narration/run_reader.h"
#include "trace/event_list.h"
#include "trace/request_log.h"

namespace orrery::trace {

class EventIndex final : public narration::RunReader {
 public:
  EventIndex() : RunReader(Needs::WorldBeforeAndNotes) {}

  // Ordered by step.
  const EventList& events() const { return events_; }
  // How many events have happened by `position`.
  std::size_t count(std::size_t position) const { return events_.count(position); }
  // The steps that only begin requests, and for which events() has those requests instead.
  const EventList& submissions() const { return submissions_; }
  // The errors that simulated clients received: failed calls, and watches that the server canceled.
  const EventList& errors() const { return errors_; }

  const RequestLog& requests() const { return requests_; }

 private:
  void forget_after(std::size_t position, const sim::World& world) override;
  void read(const narration::ReadStep& step) override;

  EventList events_;
  EventList submissions_;
  EventList errors_;
  RequestLog requests_;
};

}  // namespace orrery::trace
