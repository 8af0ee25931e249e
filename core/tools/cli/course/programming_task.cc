#include "cli/course/programming_task.h"

#include <string_view>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/function_grader/submission.h"
#include "course/raft_grader/stages.h"
#include "platform/files.h"

namespace orrery::cli {

namespace {

// The heading in lab.md also finds a task that has a grader of its own.
std::string programming_topic(const course::Lab& lab) {
  constexpr std::string_view kHeading = "## Programming task: ";
  const std::string page = platform::read_file(lab.text()).value_or("");
  for (const std::string_view line : lines_in(page)) {
    if (line.starts_with(kHeading)) return std::string(trimmed(line.substr(kHeading.size())));
  }
  return {};
}

std::string how_code_is_graded(const course::Lab& lab) {
  const auto tasks = course::function_grader::tasks_in(lab.folder);
  if (!tasks.empty()) {
    const course::function_grader::Task& task = *tasks.front();
    return text("Edit a copy of {}, and grade it with `orrery grade {} {}` ({} points).",
                course::function_grader::given_file(lab.folder, task), course::lab_argument(lab),
                task.file(), task.points.size());
  }
  const auto* stage = course::raft_grader::find_stage(lab.number);
  if (stage == nullptr) return {};
  std::size_t points = 0;
  for (const course::raft_grader::StageRule& rule : stage->rules) points += rule.points;
  return text("{} describes it. Grade it with `orrery grade {} -- PROGRAM` ({} points).",
              lab.text(), lab.number, points);
}

}  // namespace

std::string programming_task_note(const course::Lab& lab) {
  const std::string topic = programming_topic(lab);
  const std::string how = how_code_is_graded(lab);
  if (topic.empty() && how.empty()) return {};
  return text("This lab also has a programming task, which is graded separately{}. {}",
              topic.empty() ? "" : ": " + topic, how.empty() ? lab.text() + " describes it." : how);
}

}  // namespace orrery::cli
