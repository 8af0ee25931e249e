// Checks a student's function against one graded point. This code runs in a separate sandboxed program, into which
// the student's function is linked and whose main() submission.cc generates.
//   also in: bridge/serve_calls.cc (serve_calls)
#pragma once

#include "course/function_grader/task.h"
#include "course/function_grader/verdict.h"

namespace orrery::course::function_grader {

// Returns a verdict whatever the function does, unless it terminates the process.
Verdict try_point(const GradedPoint& point);

// Answers a debugger's calls on standard input until it is closed, and returns the exit status.
int serve_calls(std::string_view task);

}  // namespace orrery::course::function_grader

// `judge try TASK POINT` checks one point inside the sandbox. `judge serve TASK` answers a debugger's calls of the
// function (bridge/runner.h).
extern "C" int orrery_check(int count, char** argv);
