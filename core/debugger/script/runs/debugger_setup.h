// Converts an interpreter's marks, breakpoints, pins and invariants to the lines of a saved run, and back.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "script/console/interpreter.h"
#include "script/runs/saved_run.h"

namespace orrery::script {

RecordedSetup record_setup(const Interpreter& run);
// The same without the breakpoints' hit counts and the invariants' violations, which change as the run is stepped.
RecordedSetup record_setup_without_hits(const Interpreter& run);
RecordedMark record_mark(const TimelineMark& mark);

struct ParsedSetup {
  DebuggerSetup setup;
  // One line for each breakpoint that is well formed but cannot be set, such as one on code that no longer exists.
  std::vector<std::string> warnings;
};

// `timeline` is the replayed run. Errors: the first line that does not parse, with its location.
Result<ParsedSetup> parse_setup(std::string_view file, const RecordedSetup& recorded,
                                const sim::Timeline& timeline);

}  // namespace orrery::script
