// Shrinks the user's own scenario to the fewest lines and members that still do its harm (run_harm.h). The lines that
// remain are the user's, on the same release. It is behind the Shrink button and `scenario shrink`.
//   invariant: the result depends only on the run and the position, unless the caller cancels.
#pragma once

#include <cstddef>
#include <string>

#include "script/scenario/scenario.h"

namespace orrery::fuzz {

struct ShrunkScenario {
  scenario::UserLines lines;  // the numbered ones
  std::size_t position = 0;   // at which the harm shows
  std::string summary;        // how far it has shrunk, and what it has kept
};

// Keeps the harm that the run has at this position, or else the one that comes later. If the callback cancels it, the
// result is the shortest so far. Errors: InvalidState if nothing goes wrong. requires: follow() has succeeded
Result<ShrunkScenario> shrink_scenario(const scenario::EditableScenario& scenario,
                                       const script::Interpreter& run, std::size_t position,
                                       const ProgressCallback& progress);

// The lines that make a script of the current branch expect its violations. If no client has seen the harm yet, they
// go on until one does. Empty if nothing is violated. requires: follow() has succeeded
Result<std::string> lines_expecting_harm(const scenario::EditableScenario& scenario,
                                         const script::Interpreter& run,
                                         const ProgressCallback& progress);

// `scenario shrink [LINE]`, which is an edit like any other.
Result<void> run_shrink_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                const script::Arguments& arguments,
                                const ProgressCallback& progress, script::Outcome& outcome);

}  // namespace orrery::fuzz
