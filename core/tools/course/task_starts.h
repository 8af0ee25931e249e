// TaskStarts keeps a lab as it is when each of its tasks begins. Every attempt at a part is then replayed on a copy,
// and the lab's script is played only once however many attempts there are.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "base/result.h"
#include "course/lab_progress.h"
#include "course/question_scores.h"

namespace orrery::course {

struct TaskStart {
  LabProgress course;                        // at the student's turn
  std::vector<SeenQuestion> questions = {};  // those that the part has asked by then
};

class TaskStarts {
 public:
  // Receives a scene of the part's setup, and the run just after it. Passed down, never a member.
  using Observer = std::function<void(const LabScene& scene, script::Interpreter& run)>;

  explicit TaskStarts(LabProgress lab) : lab_(std::move(lab)) {}

  const LabProgress& lab() const { return lab_; }

  // The observer is called only the first time that a part is asked for. Errors: those of the lab's script.
  // requires: part < lab().parts().size()
  Result<TaskStart> of(std::size_t part, const Observer& observer = {});

 private:
  LabProgress lab_;
  // By part. Copies share the starts, whose addresses are never compared.
  std::map<std::size_t, std::shared_ptr<const TaskStart>> known_;
};

}  // namespace orrery::course
