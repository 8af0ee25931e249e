// Finds the line of the reference implementation to which a lab's `faulty-line` points. A bug's name stands for the
// line that tests its switch, so that the lab stays right when the code moves.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "script/console/interpreter.h"

namespace orrery::course {

// Returns a place in the code that the run shows, such as "restore_index.cc:39".
// Errors: NotFound or InvalidArgument, if `name` is no bug, function or FILE:LINE.
Result<std::string> find_faulty_line(const script::Interpreter& run, std::string_view name);

}  // namespace orrery::course
