// Compiles a student's function and runs its calls in a sandboxed process, so that a debugger can show a cluster with
// that function and never executes the student's code itself. The process is the checker program (checker.h), under the
// same restrictions as in grading. Results and errors come from it, and lines from a second one (line_recorder.h).
#pragma once

#include <string>

#include "base/result.h"
#include "sim/config.h"

namespace orrery::course::function_grader {

// The file's name in `path` selects the exercise. `build` is as in SubmissionOptions.
// Errors: as Executable::make; Unsupported, if this platform's linker cannot redirect calls.
Result<sim::SharedFunction> build_function_in(const std::string& build, const std::string& path,
                                              const std::string& source);
// The same for the source in a saved run, which may have an earlier form, with this program's own build.
Result<sim::SharedFunction> build_function(const std::string& path, const std::string& source);
// The same for a checker program that exists already, and must outlive the function. Its calls have no lines.
Result<sim::SharedFunction> function_of_checker(const std::string& checker, const std::string& path,
                                                const std::string& source);

}  // namespace orrery::course::function_grader
