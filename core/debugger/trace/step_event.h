// Turns one step into an event: its kind, where it happened, and a line of text. The event index keeps these.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "narration/step_context.h"
#include "sim/timeline.h"
#include "trace/request.h"

namespace orrery::trace {

enum class EventKind : std::uint8_t {
  Request,  // a call or a watch begins
  Message,  // a message is delivered
  Disk,     // a member writes or syncs a file
  Timer,    // a tick, a timeout or a periodic check
  Fault,    // anything injected, and its repair
  Step,     // any other work of a member or a client
};
std::string_view to_text(EventKind kind);

struct TraceEvent {
  std::size_t step = 0;
  Nanos when = {};
  EventKind kind = EventKind::Step;
  server::Address at = {};    // no = 0: it happened to a link or to time
  server::Address from = {};  // the sender of a message
  RequestNumber request = 0;  // the request that begins, or the first one that the step concerned
  std::string text =
      {};  // "deliver n1->n2 append#3 (MsgApp term 2 ...)"; empty for a request, which has its own

  friend bool operator==(const TraceEvent&, const TraceEvent&) = default;
};

// `notes` are those of World::perform(). The event's request is not set.
TraceEvent event_of_step(const narration::StepScene& scene, std::size_t step,
                         const std::vector<std::string>& notes);

// "deliver n1->n2 append#3 (MsgApp term 2 ...)", "run n1 raft (wal-sync)". The world is the one before.
std::string describe(const sim::World& world, const sim::Action& action);
// The member or client at which an action happens. A fault has none.
server::Address place_of_action(const sim::Action& action);

}  // namespace orrery::trace
