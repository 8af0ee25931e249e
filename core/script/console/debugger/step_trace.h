// StepTrace lists the traced lines that one step executed, in order, and names the one where its work was done.
// It comes from performing the step again on a copy of the world, so a run stores nothing for it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/console/debugger/breakpoints.h"
#include "script/console/debugger/source_file.h"
#include "sim/student_function.h"
#include "sim/timeline.h"

namespace orrery::script {

struct TracedLine {
  std::string file;  // the path relative to core/
  unsigned line = 0;
  std::optional<GuardRecord> condition = {};  // empty for the entry into a function
};

struct StepTrace {
  std::uint32_t member = 0;  // the acting member; 0 for a client or the network
  std::vector<TracedLine> lines = {};
  // The lines before this index are the scheduler's checks that the step is possible.
  std::size_t first_work = 0;
  // Of a student's function. If there are any, its definition is the last of the lines.
  std::vector<sim::FunctionCall> calls = {};
};

// The member whose code an action runs, or 0.
std::uint32_t acting_member(const sim::Action& action);

// The trace is empty for a start from a large store, which would record a condition for each of a million records.
StepTrace trace_step(const sim::World& before, const sim::Action& action);
// Traces the step that led to the cursor.
StepTrace trace_last_step(const sim::Timeline& timeline);

// The line at which a Line trigger fires in this step, or null.
const TracedLine* line_matching(const Trigger& trigger, const StepTrace& trace);

// The line to show for a step: in the last handler or phase that it entered, the last condition that was false, or else
// the last condition, or else the entry. Null if the trace is empty.
const TracedLine* work_line(const StepTrace& trace);

struct FunctionVisit {
  std::string name;
  SourcePlace place;  // the line that work_line() would choose within this function
};

// The functions that the step's work went through, each once, in the order in which it entered them.
std::vector<FunctionVisit> functions_of(const StepTrace& trace);

// The note below a condition. A bare "false" would read as the opposite below `if (!allowed)`, so it says whether the
// branch was taken: "taken: index 5, term 4", "taken, because it is false that the user's roles permit this access".
std::string outcome_text(const GuardRecord& condition, const SourceSite& site);

}  // namespace orrery::script
