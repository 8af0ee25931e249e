// Runs a student's function again under AddressSanitizer, which names the line that uses a dangling reference or a bad
// index. That takes a second compilation, so it happens only on demand, and it never changes the points.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "course/function_grader/submission.h"

namespace orrery::course::function_grader {

// Runs the unit cases of all points, and then all checks of the point with this position, if any. Returns sentences
// about the first error, or an empty string. Errors: as Executable::make.
Result<std::string> find_memory_error(const Task& task, const std::string& file,
                                      const std::string& source, SubmissionOptions options,
                                      std::optional<std::size_t> point);

// Describes the sanitizer's report by the lines that it names in the file `name`, whose text is `source`.
std::string describe_memory_error(std::string_view report, std::string_view name,
                                  std::string_view source);

}  // namespace orrery::course::function_grader
