// Keeps the displays from naming a safety rule that a lab has switched off for the student to find.
// It prevents an accidental look, not a deliberate one: the rule is still in the lab's script and in saved runs.
#pragma once

#include <string>
#include <string_view>

namespace orrery::sim {
struct Explanation;
}

namespace orrery::debugger {
struct StepTrace;
}  // namespace orrery::debugger

namespace orrery::script {

class Interpreter;

// Whether this is a lab whose cluster began with `--without`. A rule that `rule NAME off` switches off is visible.
bool hides_rules(const Interpreter& run);

// If the run hides its rules, these drop each condition that a member ignored, as if its line were not in the code.
// A trace then also loses its statements and values.
sim::Explanation as_shown(const Interpreter& run, sim::Explanation explanation);
debugger::StepTrace as_shown(const Interpreter& run, debugger::StepTrace trace);

}  // namespace orrery::script
