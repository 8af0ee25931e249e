// Implements the `at POINT` of `crash` and `hold`.
#pragma once

#include "base/result.h"
#include "script/language/arguments.h"

namespace orrery::script {

class Interpreter;

// Runs until MEMBER is about to pass POINT, if the arguments have one. Returns false if a breakpoint came first.
Result<bool> run_to_point(Interpreter& on, const Arguments& arguments);

}  // namespace orrery::script
