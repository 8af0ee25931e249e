// Implements `why` and `without` on the library in core/debugger/why.
#pragma once

#include "base/result.h"
#include "script/language/arguments.h"
#include "why/why_job.h"

namespace orrery::script {

class Interpreter;

// How a front end asks Why? about this interpreter's run: with its programs, and without giving away a lab's answer.
explain::WhyOptions why_options(const Interpreter& run);

Result<void> why_command(Interpreter& on, const Arguments& arguments);
Result<void> without_command(Interpreter& on, const Arguments& arguments);

}  // namespace orrery::script
