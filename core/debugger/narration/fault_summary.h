// Describes a lasting fault (sim/fault_kinds.h) in one short clause, for `show faults` and the debugger.
#pragma once

#include <string>

#include "sim/action.h"

namespace orrery::narration {

// "n2's fsyncs take 200 ms", "n1->n2 has 50 ms of extra latency, 10% loss"
// requires: the action is one of sim::lasting_faults()
std::string describe_fault(const sim::Action& fault);

}  // namespace orrery::narration
