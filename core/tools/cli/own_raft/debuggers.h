// Starts a program under pdb, gdb, Delve or node inspect. Each debugger is driven by a script in this folder, which
// reads a plan, feeds the program its events from a file, and knows the current event from the number of replies.
// A plan either probes, which records the lines that events run, or stops at one line of one event.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::cli {

enum class RealDebugger : std::uint8_t { Pdb, Gdb, Delve, NodeInspect };

// From its name on the command line: pdb, gdb, dlv or node.
std::optional<RealDebugger> debugger_named(std::string_view name);
// The debugger that fits the command, if any.
std::optional<RealDebugger> debugger_for(const std::vector<std::string>& command);
// How to compile a program so that this debugger sees its lines, as a sentence; empty if there is no need.
std::string_view compile_advice(RealDebugger debugger);

struct DebuggerPlan {
  std::vector<std::string> command;
  std::vector<std::string> events;
  // A probe records the second event, and those from this one on. Otherwise this is the event to stop in.
  std::size_t event = 0;
  std::string file = {};  // where to stop; empty for a probe
  std::size_t line = 0;
};

struct ProbeOutput {
  std::string rows;     // for parse_probed_lines()
  std::string printed;  // by the debugger and the program
};

// Errors: the debugger is not installed.
Result<ProbeOutput> probe_under(RealDebugger debugger, const DebuggerPlan& plan);
// Hands the terminal to the debugger until the user quits it.
Result<void> stop_under(RealDebugger debugger, const DebuggerPlan& plan);

}  // namespace orrery::cli
