// Follows a lesson's task: whether its goals hold, what to do if they do not, and its hints.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/dead_end.h"
#include "course/faulty_line.h"
#include "course/grade.h"
#include "course/hint_requests.h"
#include "course/lesson/lesson.h"
#include "course/open_goal.h"

namespace orrery::course {

namespace {

void explain_open_goal(LabProgress& lab, const RunPlace& cursor, TaskState& task) {
  const OpenGoal goal = task.done_at.branch.empty() ? examine_open_goal(lab) : OpenGoal();
  if (goal.held_at != 0) task.done_at = {.branch = cursor.branch, .position = goal.held_at};
  if (task.done_at.branch.empty()) {
    task.state = TaskState::State::Open;
    task.closing = goal.is_pending ? "The result is on its way." : "";
    if (!goal.is_pending) return;
    task.advice_label = "Run until it arrives";
    task.advice_command = text("continue steps {}", goal.due_at - cursor.position);
    return;
  }
  task.state = TaskState::State::Undone;
  task.advice_label = text("Back to step {}", task.done_at.position);
  task.closing =
      text("The goal held at step {}. {}", task.done_at.position,
           task.is_kept ? "You keep its points." : "Go back there to complete the task.");
}

}  // namespace

void Lesson::reset_task() {
  TaskState task{.is_kept = done()[lab_.part()], .is_forfeited = visit_.has_seen_solution};
  if (!task.is_kept && !task.is_forfeited) task.worth = task_worth(lab_);
  task.conditions = lab_.checklist();
  visit_.task = std::move(task);
}

void Lesson::check_task() {
  if (!visit_.task || visit_.task->dead_end == cursor()) return;
  TaskState& task = *visit_.task;
  const bool was_dead_end = std::exchange(task.dead_end, {}).has_value();
  task.advice_label.clear();
  task.advice_command.clear();
  task.faulty_line.clear();
  if (part().task.is<UncheckedTask>()) {
    task.state = TaskState::State::Free;
  } else if (lab_.is_reached()) {
    task.state = TaskState::State::Done;
    task.done_at = cursor();
    task.is_left = false;
    task.closing = joined(lab_.closing_text(), "\n");
    if (const std::string& written = part().task.faulty_line; !written.empty())
      task.faulty_line = find_faulty_line(lab_.session().interpreter(), written).value_or("");
  } else {
    explain_open_goal(lab_, cursor(), task);
  }
  task.conditions = lab_.checklist();
  task.over_limits = lab_.over_limits();
  note_done();
  // A student who goes on from a dead end is most likely still in it.
  if (was_dead_end && lab_.session().interpreter().timeline().at_tip()) check_hints();
}

void Lesson::note_done() {
  TaskState& task = *visit_.task;
  const bool is_free = task.state == TaskState::State::Free;
  const bool has_worked = has_acts() || part().questions.has_one_below_task;
  if (!(is_free || task.is_complete()) || !has_worked || task.is_forfeited) return;
  if (!is_free) recorder_.record().reach();
  mark_done(lab_.part());
  task.is_kept = true;
}

void Lesson::ask_to_skip_task() {
  if (visit_.task) visit_.task->is_left = true;
}

std::vector<std::string> Lesson::open_hints() const {
  std::vector<std::string> out = visit_.hints;
  out.resize(std::min<std::size_t>(hints_given(attempts_at(lab_.part())), out.size()));
  return out;
}

// The record counts each hint once, however often it is read.
Result<void> Lesson::take_hint() {
  if (!visit_.task || visit_.hints.empty())
    return fail(Errc::InvalidState, "There is no hint at this point of the lab.");
  visit_.wants_more_hints = open_hints().size() == visit_.hints.size();
  if (!visit_.wants_more_hints) recorder_.add("hint");
  check_task();
  check_hints();
  return {};
}

void Lesson::check_hints() {
  if (!visit_.task) return;
  TaskState& task = *visit_.task;
  if (task.state != TaskState::State::Open || !task.advice_label.empty()) return;
  if (!part().task.has_solution) {
    // A student copy has no solution to try, so the task's start is the only place known to work.
    const RunPlace start = cursor_of(lab_.setup());
    if (!has_acts() || cursor() == start || open_hints().size() < hint_count()) return;
    task.dead_end = cursor();
    task.closing =
        "The hints start from the beginning of the task. If they do not work from here, go back.";
    task.advice_label = "Back to the start of the task";
    task.advice_command = "again";
    return;
  }
  const auto found = find_dead_end(lab_);
  if (!found) return;
  task.dead_end = cursor();
  task.closing = found->sentence();
  task.advice_label =
      found->way_back ? text("Back to step {}", *found->way_back) : "Restart this part";
  task.advice_command = found->command();
}

std::string Lesson::struggle() const {
  constexpr std::size_t kManyRestarts = 2;
  constexpr std::size_t kManyLines = 3;
  if (!visit_.task || visit_.task->may_be_left()) return {};
  if (visit_.task->dead_end)
    return part().task.has_solution ? "off the hinted path" : "stuck after every hint";
  std::size_t restarts = 0;
  std::size_t since_hint = 0;
  for (const script::Command& line : record().of_edition(lab_.edition()).commands_of(lab_.part())) {
    if (is_command(line.body, {"again"})) ++restarts;
    if (!is_command(line.body, {"step", "jump", "back", "forward"})) ++since_hint;
    if (is_command(line.body, {"hint"})) since_hint = 0;
  }
  if (restarts >= kManyRestarts) return text("restarted {} times", restarts);
  const bool has_all_hints = hint_count() > 0 && open_hints().size() == hint_count();
  const bool is_stuck = has_all_hints && (since_hint >= kManyLines || visit_.wants_more_hints);
  return is_stuck ? "stuck after every hint" : "";
}

}  // namespace orrery::course
