// Recognizes text that is probably a client event, although no reader accepts it: a misspelled field, a Python dict, an
// event inside a logger's JSON, two events on one line. Skipping such text silently could hide a violation.
#pragma once

#include <string_view>

#include "sim/linearizability/edn.h"

namespace orrery::linearizability {

// Whether the text has something like "3 :ok :read".
bool resembles_event_line(std::string_view text);
// The same, or something like the fields of an event's map.
bool resembles_event(std::string_view text);
// Whether a map that is not an event has several fields of one, or holds one in a field.
bool map_resembles_event(const Edn& map);

}  // namespace orrery::linearizability
