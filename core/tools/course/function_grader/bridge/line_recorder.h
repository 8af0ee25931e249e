// LineRecorder repeats a call of a student's function in a second checker program, which has a copy of their file with
// probes, and returns its lines and values. It runs in the same kind of sandbox as the first.
//   invariant: no result, error or point comes from this program, so a fault of the probes can cost only the lines.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/probes/recording.h"
#include "course/function_grader/bridge/checker_process.h"
#include "course/function_grader/task.h"
#include "platform/temp_directory.h"

namespace orrery::course::function_grader::bridge {

class LineRecorder {
 public:
  // Compiles the program. `build` is as in SubmissionOptions.
  LineRecorder(const Task& task, const std::string& source, const std::string& build);

  // `reply` is the plain program's, or empty if the call did not return there. A recording that lacks lines or values
  // says why in its notice.
  std::shared_ptr<const probes::Recording> record(const std::string& input,
                                                  const std::string& reply, bool has_values);

 private:
  probes::Recording explained_recording(const std::string& input, const std::string& reply,
                                        bool has_values);
  // Nothing if the call ended in another way than in the plain program.
  std::optional<probes::Recording> repeat(const std::string& input, const std::string& reply,
                                          bool has_values);

  std::string file_;
  std::size_t line_count_;
  std::string notice_;  // on the functions that have no probes
  platform::TempDirectory folder_;
  std::optional<CheckerProcess> process_;  // empty if the copy did not compile
  // By input, and by whether it has values.
  std::map<std::pair<std::string, bool>, std::shared_ptr<const probes::Recording>> recordings_;
  std::size_t kept_size_ = 0;  // their events and values
};

}  // namespace orrery::course::function_grader::bridge
