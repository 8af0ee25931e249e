// Gives the links of Why? their lines in a student's own Raft. WhyJob knows only the steps, because the lines come
// from tracing the program.
#pragma once

#include "explain/answer.h"

namespace orrery::script {

class Interpreter;

// Does nothing if the members run etcd. A link keeps no line if its step ran none, or the program cannot be traced.
void add_program_lines(const Interpreter& run, explain::WhyAnswer& answer);

}  // namespace orrery::script
