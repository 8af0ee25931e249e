// RunTrace is the format-independent trace that the exporters use: what each participant did and when, and which
// messages passed between them. It is built by replaying the run and inspecting each step.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "narration/narration.h"
#include "server/simulator/packet.h"
#include "sim/timeline.h"

namespace orrery::exporter {

struct TracedStep {
  std::size_t position = 0;
  Nanos when = {};
  server::Address at = {};  // where it happened; number 0 for a link or the clock
  std::string part = {};  // a member's lane, such as "apply"; "network" for a delivery; else empty
  std::string action = {};  // in the syntax of saved runs
  std::string text = {};    // the narration; may be empty
  narration::Rank rank = narration::Rank::Quiet;
  int delivered = -1;  // the delivered message, in RunTrace::messages; -1 = none
};

// A message that was delivered, dropped or is still in flight. Messages lost to a crash or a cut link are omitted.
struct TracedMessage {
  sim::MessageId id = {};
  std::string label = {};   // a short label: "hello = world2"
  std::size_t sent = 0;     // the step that sent it; 0 = it was there from the beginning
  std::size_t arrived = 0;  // the step that delivered it; 0 = still in flight
  bool is_dropped = false;  // the step `arrived` dropped it instead
  bool is_quiet = false;    // a heartbeat or its answer
};

struct RunTrace {
  std::vector<server::Address> parties = {};  // clients, then members
  std::vector<TracedStep> steps = {};
  std::vector<TracedMessage> messages = {};  // in order of arrival, then those in flight
  Nanos end = {};
};

// Traces the run up to the timeline's cursor, or until canceled.
RunTrace trace_of(const sim::Timeline& timeline, const ProgressCallback& progress_callback = {});

}  // namespace orrery::exporter
