#include "course/task_starts.h"

#include <iterator>

namespace orrery::course {

Result<TaskStart> TaskStarts::of(std::size_t part, const Observer& observer) {
  const auto next = known_.lower_bound(part);
  if (next != known_.end() && next->first == part) return *next->second;
  TaskStart start{.course = next == known_.begin() ? lab_ : std::prev(next)->second->course};
  const auto begun = start.course.begin(part, [&](const LabScene& scene) {
    script::Interpreter& run = start.course.session().interpreter();
    if (const auto* ask = get_if<script::Ask>(&scene.outcome.demand))
      start.questions.push_back(seen_question(*ask, scene.command, lab_.variation(), run));
    if (observer) observer(scene, run);
  });
  if (!begun) return fail(begun.error());
  known_[part] = std::make_shared<const TaskStart>(start);
  return start;
}

}  // namespace orrery::course
