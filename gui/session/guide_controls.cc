#include "gui/session/guide_controls.h"

#include <tuple>
#include <utility>

#include "base/text.h"

namespace orrery::gui {

namespace {

constexpr const char* kRestartLabel = "Restart this part";

// A task can earn some of its points without being complete.
std::string task_cost(std::size_t worth) {
  return worth == 1 ? "costs 1 point" : text("costs up to {} points", worth);
}

std::pair<std::string, GuideControls::Emphasis> onward_of(const OpenLabState& lab) {
  using enum GuideControls::Emphasis;
  if (lab.waits_for_answer()) return {"Not answered yet", Waiting};
  if (lab.is_over() && lab.has_points) return {"See your points", Primary};
  if (lab.is_over()) return {lab.number == 0 ? "The script has ended" : "The lab is over", Plain};
  if (!lab.task && (!lab.is_part_over || !lab.has_points)) return {"Continue", Primary};
  const auto part = lab.next_part();
  const std::string next = part ? text("Continue to part {}", *part + 1) : "Finish the lab";
  if (!lab.task || lab.task->state == TaskState::State::Done) return {next, Primary};
  if (!lab.task->may_be_left()) return {"Task not complete yet", Waiting};
  const bool costs = lab.task->is_left && !lab.task->is_kept && lab.task->worth > 0;
  return {costs ? "Skip it: " + task_cost(lab.task->worth) : next, Plain};
}

std::string goal_state_of(const TaskState& task) {
  if (task.state == TaskState::State::Free)
    return "This task is not graded. Continue when you are ready.";
  if (task.state != TaskState::State::Done) {
    if (task.closing.empty() && task.is_kept)
      return "You have already completed this task, and keep its points.";
    if (!task.closing.empty() || !task.is_left) return task.closing;
    return "Not done yet: the task's goal is not met. Keep trying, or skip the task.";
  }
  if (task.is_forfeited && !task.is_kept)
    return "The goal holds, but this attempt has seen the solution and earns no points for it.";
  return task.is_complete() ? "Task complete."
                            : "The goal holds, but the exceeded limit costs points.";
}

std::string skip_question_of(const OpenLabState& lab) {
  if (!lab.waits_for_answer()) return {};
  const std::size_t worth = lab.question_worth();
  if (worth == 0) return "Skip the prediction";
  return text("Skip the prediction (costs {} {})", worth, worth == 1 ? "point" : "points");
}

void add_task_controls(const OpenLabState& lab, const TaskState& task, GuideControls& out) {
  const bool is_done = task.state == TaskState::State::Done;
  if (task.worth > 1 && !is_done) out.goal_heading = text("Goal, {} points", task.worth);
  out.goal_state = goal_state_of(task);
  if (task.advice_label != kRestartLabel) out.advice = task.advice_label;
  if (!is_done && lab.has_solution) out.show_solution = "Show the solution (forfeits the points)";
  if (!task.may_be_left()) {
    out.skip_task =
        task.worth == 0 ? "Skip this task" : text("Skip this task ({})", task_cost(task.worth));
  }
  if (!task.faulty_line.empty()) out.faulty_line = "Show the faulty line";
}

}  // namespace

GuideControls guide_controls(const OpenLabState& lab) {
  GuideControls out;
  std::tie(out.onward, out.onward_emphasis) = onward_of(lab);
  out.skip_question = skip_question_of(lab);
  const bool is_in_turn = lab.task || (lab.question && lab.is_question_part_of_task);
  if (is_in_turn) out.goal_heading = "Goal";
  if (lab.shows_way) out.goal_heading = "Reference solution";
  if (lab.task || lab.shows_way) out.restart = kRestartLabel;
  const bool is_done = lab.task && lab.task->state == TaskState::State::Done;
  if (is_in_turn && !is_done && lab.hint_count > 0) {
    out.hint = lab.hints.size() < lab.hint_count
                   ? text("Hint {} of {}", lab.hints.size() + 1, lab.hint_count)
                   : "Hint again";
  }
  if (lab.task) add_task_controls(lab, *lab.task, out);
  return out;
}

}  // namespace orrery::gui
