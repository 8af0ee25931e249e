// Gives the links of Why? their lines in a student's own Raft. WhyJob knows only the steps, because the lines come
// from tracing the program.
#pragma once

#include <string>
#include <string_view>

#include "why/answer.h"

namespace orrery::script {

class Interpreter;
struct EventTrace;

// Does nothing if the members run etcd. A link keeps no line if its step ran none, or the program cannot be traced.
void add_program_lines(const Interpreter& run, explain::WhyAnswer& answer);
// The program's own name for the subject of a handler's fact: "voted_for" for "vote". Empty if it has no such variable.
std::string variable_about(const EventTrace& trace, std::string_view subject);

}  // namespace orrery::script
