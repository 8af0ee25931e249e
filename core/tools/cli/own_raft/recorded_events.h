// Extracts from a run the events that one member's program received, from its last start to a given step and a little
// beyond.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::cli {

struct RecordedEvents {
  std::uint32_t member = 0;
  std::size_t step = 0;            // at which the program replied to the target
  std::vector<std::string> lines;  // as the program reads them; the first is `start`
  std::size_t target = 0;          // an index into `lines`
  // The first events of the other members, each from its `start`. They are more samples of the kinds of event.
  std::vector<std::string> of_others;
};

// `step` is the arrival of an event or the reply to it; 0 means the last reply of the branch.
// Errors: no program runs in that step, with the nearest step in which one does.
Result<RecordedEvents> events_until(sim::Timeline timeline, std::size_t step);

// What distinguishes events that have different handlers: "start", "message vote", "timer election" or "ask put".
std::string kind_of_event(const std::string& line);

}  // namespace orrery::cli
