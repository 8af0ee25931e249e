// StepTrace has the calls and lines that one step executed, and names the one where its work was done. It comes from
// performing the step again on a copy of the world, so a run stores nothing for it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/probes/recording.h"
#include "debugger/source/source_file.h"
#include "debugger/source/source_site.h"
#include "sim/student_function.h"
#include "sim/timeline.h"

namespace orrery::debugger {

// A step that does more is recorded in part, so that it opens at once. units: events and values
inline constexpr std::size_t kStepTraceLimit = 150'000;
inline constexpr probes::RecorderOptions kLinesOnly{.limit = kStepTraceLimit};
inline constexpr probes::RecorderOptions kLinesAndValues{.has_values = true,
                                                         .limit = kStepTraceLimit};

struct StepTrace {
  std::uint32_t member = 0;  // the acting member; 0 for a client or the network
  probes::Recording recording = {};
  std::vector<GuardRecord> guards = {};
  // Of a student's function, and the place of its definition.
  std::vector<sim::FunctionCall> calls = {};
  SourceSite student_site = {};
  bool hides_lines = false;  // the recording has only calls and guards (hidden_rule.h)
};

// One execution of a line.
struct TracedLine {
  std::string file;  // the path from core/ on
  unsigned line = 0;
  std::optional<std::uint32_t> event = {};  // in the recording
  std::optional<bool> outcome = {};         // of a condition
  const GuardRecord* guard = nullptr;       // not state: points into the trace
};

// The state between two lines of a step that is being traced.
struct LiveStep {
  const sim::World& world;  // not state: lives for one call
  std::size_t packets_sent = 0;
  std::uint32_t event = 0;  // which begins a line or ends a call
};

using StepObserver = std::function<void(const LiveStep& live)>;

// The member whose code an action runs, or 0.
std::uint32_t acting_member(const sim::Action& action);

// A start from a large store has no guards, since it would record one for each of a million records.
StepTrace trace_step(const sim::World& before, const sim::Action& action,
                     const probes::RecorderOptions& options = kLinesOnly,
                     const StepObserver& observer = {});
// Traces the step that led to the cursor.
StepTrace trace_last_step(const sim::Timeline& timeline,
                          const probes::RecorderOptions& options = kLinesOnly);

// The first execution at which the trigger fires in this step.
std::optional<TracedLine> line_matching(const LineTrigger& trigger, const StepTrace& trace);
// Whether there would be one. This is quicker than tracing the step, and has no limit.
bool step_matches(const LineTrigger& trigger, const sim::World& before, const sim::Action& action);

// The heading of this one of StepTrace::calls, or the last line that it reached if it did not return.
TracedLine line_of_student_call(const StepTrace& trace, std::size_t call);
// The line to show for a step (trace/step_work.h). A student's call comes first, above all a wrong one.
std::optional<TracedLine> work_line(const StepTrace& trace);

// Whether the `if` that this event begins took its branch.
bool is_taken(const probes::Recording& recording, std::size_t event);

// The note on a traced condition. A bare "false" would read as the opposite beside `if (!allowed)`, so it says whether
// the branch was taken: "taken: index 5, term 4", "taken, because it is false that the roles permit this access".
std::string outcome_text(const GuardRecord& condition, const SourceSite& site);

}  // namespace orrery::debugger
