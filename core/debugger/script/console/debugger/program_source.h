// Finds places in the source files that an external node reports in its traces, for line breakpoints, the `source`
// command and the Source panel. The files may be in any language, so functions are recognized by their keywords only.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "script/console/debugger/breakpoints.h"
#include "script/console/show/program_tracer.h"

namespace orrery::script {

// Accepts FILE, FILE:LINE or the name of a function.
Result<ProgramPlace> find_program_place(const ProgramSources& sources, std::string_view name);
// As in gdb, a blank line, a comment or a function's heading stands for the next statement.
Result<debugger::SourceSite> find_program_site(const ProgramSources& sources,
                                               const debugger::SourceSite& requested);
// Whether a line can run when an event is handled.
bool is_statement(std::string_view line);

struct ProgramFunction {
  std::string name;    // empty outside functions
  ProgramPlace place;  // the last of its lines that ran, leaving out those that run for every event
  std::size_t line_count = 0;  // likewise
};

// The functions that ran, each once, in the order in which they were entered.
std::vector<ProgramFunction> functions_of(const EventTrace& trace);
// The line to show for an event: that of its note, or else the last one in the function that did the most.
ProgramPlace work_line(const EventTrace& trace);

// The lines around a place, with those that ran marked.
std::string program_listing(const ProgramSources& sources, const ProgramPlace& place,
                            const EventTrace& trace);

}  // namespace orrery::script
