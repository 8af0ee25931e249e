#include "course/authoring/exercise_checks.h"

#include <string>

#include "base/text.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/submission.h"
#include "platform/sandbox/filesystem_jail.h"
#include "platform/temp_directory.h"
#include "session/source_text.h"

namespace orrery::course {

namespace {

using function_grader::Task;
using function_grader::TrivialFunction;

// The starter code is compiled too, because any harmless edit takes it past the grader's comparison of the texts.
Result<void> check_trivial_function(const Task& task, const TrivialFunction& trivial,
                                    const std::string& file, LabReport& report) {
  const auto starter = read_source(file);
  if (!starter) return fail(starter.error());
  const platform::TempDirectory scratch;
  const auto program = function_grader::Executable::make(
      task, file, with_statement(*starter, task, trivial.statement), scratch.folder(), {});
  if (!program) return fail(program.error());
  const function_grader::CodeGrade grade = program->grade();
  ++report.attempts;
  const std::string what = trivial.statement.empty()
                               ? std::string("the starter code")
                               : text("a function that only does `{}`", trivial.statement);
  if (grade.points > task.trivial_points()) {
    report.mistakes.push_back(text("{}: {} gets {} of {} points; the maximum is a quarter", file,
                                   what, grade.points, grade.max_points));
  }
  if (grade.passes != trivial.passes) {
    report.notes.push_back(text("{}: {} passes the checks {}, but the grader expects {}", file,
                                what, grade.passes, trivial.passes));
  }
  return {};
}

Result<void> check_exercise(const Task& task, const std::string& file, LabReport& report) {
  if (const auto confined = platform::check_confinement(); !confined)
    return fail(Errc::Io, confined.error().detail);
  for (const TrivialFunction& one : task.trivial) {
    if (const auto checked = check_trivial_function(task, one, file, report); !checked)
      return checked;
  }
  return {};
}

}  // namespace

void check_exercises(const Lab& lab, LabReport& report) {
  for (const Task* task : function_grader::tasks_in(lab.folder)) {
    const auto checked = check_exercise(*task, given_file(lab.folder, *task), report);
    if (checked) continue;
    (checked.error().code == Errc::Io ? report.notes : report.mistakes)
        .push_back(text("{} was not checked: {}", task->file(), checked.error().detail));
  }
}

}  // namespace orrery::course
