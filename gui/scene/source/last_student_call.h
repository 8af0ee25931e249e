// LastStudentCall leads from a run's failure to the code of a student who builds a project (labs/projects): to their
// last call that had the failure's watcher, lease or key among its values. The failure is the run's first violation,
// or else its last pin, where labs/projects/check puts a failed expectation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "gui/scene/source/line_navigator.h"
#include "script/runs/changed_core.h"

namespace orrery::scene {

struct FailureSubject {
  std::string kind = {};     // "watcher", "lease" or "key"; if empty, every call counts
  std::string name = {};     // as Variables shows it
  std::uint32_t member = 0;  // 0 if the failure names none
};

struct StudentCallPlace {
  std::size_t step = 0;
  // Events of that step's recording: the call's first, and the first that has the subject.
  std::uint32_t begin = UINT32_MAX;
  std::uint32_t event = 0;
};

class LastStudentCall {
 public:
  explicit LastStudentCall(script::ProjectCode code = script::project_code()) : code_(code) {}

  // Goes there, or from there to the call before it. Returns a command if that takes another step.
  std::string go(const script::Interpreter& run, LineNavigator& lines);
  // Call it whenever `lines` has opened a step.
  void follow(const script::Interpreter& run, LineNavigator& lines);

 private:
  void find_from_failure(const script::Interpreter& run);

  script::ProjectCode code_;
  FailureSubject subject_;
  std::optional<StudentCallPlace> found_;
  bool is_awaited_ = false;
};

}  // namespace orrery::scene
