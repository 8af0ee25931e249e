// Decodes an event into named fields, as a packet analyzer does: a message's fields and log entries, a request's
// fields and result, or the files that a member wrote.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/timeline.h"
#include "trace/event_index.h"

namespace orrery::trace {

struct EventField {
  int depth = 0;  // a field belongs to the last one before it with a smaller depth
  std::string name;
  std::string value;  // empty for a group
};

// Fields with default values are left out, long lists and values are shortened, and passwords are hidden. This replays
// the steps since the last checkpoint, so call it for one event and not for a list.
// A request is shown as it stands at `position`.
std::vector<EventField> fields_of(const EventIndex& index, const TraceEvent& event,
                                  const sim::Timeline& timeline, std::size_t position = SIZE_MAX);

}  // namespace orrery::trace
