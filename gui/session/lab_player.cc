#include "gui/session/lab_player.h"

#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/faulty_line.h"
#include "course/lab_completion.h"
#include "course/open_goal.h"
#include "course/script_output_format.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"

namespace orrery::gui {

namespace {

std::string joined_lines(const std::vector<std::string>& lines) {
  std::string out;
  for (const std::string& line : lines) out += (out.empty() ? "" : "\n") + line;
  return out;
}

void explain_open_goal(course::LabProgress& course, const std::string& branch, TaskState& task) {
  const course::OpenGoal goal =
      task.done_at.branch.empty() ? course::examine_open_goal(course) : course::OpenGoal();
  if (goal.held_at != 0) task.done_at = {.branch = branch, .position = goal.held_at};
  if (task.done_at.branch.empty()) {
    task.state = TaskState::State::Open;
    task.closing = goal.is_pending ? "The result is on its way." : "";
    if (!goal.is_pending) return;
    task.advice_label = "Run until it arrives";
    task.advice_command = text("continue steps {}",
                               goal.due_at - course.session().interpreter().timeline().position());
    return;
  }
  task.state = TaskState::State::Undone;
  task.advice_label = text("Back to step {}", task.done_at.position);
  task.closing =
      text("The goal held at step {}. {}", task.done_at.position,
           task.is_kept ? "You keep its points." : "Go back there to complete the task.");
}

}  // namespace

LabState& LabPlayer::lab() const {
  return host_.document().lab;
}

Lesson& LabPlayer::lesson() const {
  return *host_.document().lesson;
}

bool LabPlayer::is_open() const {
  return host_.document().lesson != nullptr;
}

// -- narration and questions

bool LabPlayer::continue_lab() {
  if (host_.is_busy() || !is_open() || lab().waits_for_answer() || lab().is_over()) return false;
  if (host_.policy_.confirms_skipping_task && lab().task && !lab().task->may_be_left()) {
    lab().task->is_left = true;
    host_.notify(Controller::Change::Lab);
    return true;
  }
  const bool turns_page = lab().task || lesson().is_part_over;
  if (!turns_page) {
    // A question below the task may send the student back in time, and answering it must leave them there.
    const bool is_exploring = lab().question && !lab().given.empty();
    const CursorPosition left = host_.stand();
    play_lab_until({});
    if (is_exploring && lab().task && left.branch == host_.stand().branch &&
        left.position < host_.position())
      host_.jump(left.position);
    return true;
  }
  if (const auto next = lab().next_part()) return begin_part(*next, lab().missing);
  keep_record();
  lab().over = true;
  ++lab().text_counter;
  host_.notify(Controller::Change::Lab);
  return true;
}

bool LabPlayer::begin_part(std::size_t part, std::vector<std::size_t> missing) {
  if (host_.is_busy() || !is_open() || part >= lesson().course.parts().size()) return false;
  keep_record();
  host_.explainer().close();
  lab().missing = std::move(missing);
  return play_lab_until(part);
}

// Plays the script up to its next text, question or task. With `part`, it first plays all that precedes that part.
bool LabPlayer::play_lab_until(std::optional<std::size_t> part) {
  const Controller::Place before = host_.place();
  const std::size_t part_before = lab().at;
  host_.leave_behind();
  // Only playing on extends the timeline. A task may have branches from before `again`, and an earlier part has fewer
  // steps.
  if (lab().task || (part && *part <= lab().at && lab().text_counter > 0)) {
    host_.document().undo_stack.clear();
    host_.is_another_run_ = true;
  }
  host_.error_message_.clear();
  lesson().owes_verdict = !part && lab().answer;
  lab().question.reset();
  lab().answer.reset();
  host_.become_busy();
  bool goes_on = !part || enter_part(*part);
  while (goes_on) goes_on = play_next_scene();
  host_.become_idle();
  const bool opens_lab = lab().text_counter == 0;
  ++lab().text_counter;
  host_.arrive(before);
  // The commands that set up a part are not news to the student. Later parts get this from their new timeline.
  if (opens_lab && !host_.pinned_) host_.unpin_base();
  if (part || lab().at != part_before) host_.select({});
  return true;
}

// Returns false when the lab waits for the student.
bool LabPlayer::play_next_scene() {
  const auto scene = lesson().course.next_scene();
  if (!scene) return stop_telling(scene.error());
  const bool goes_on = *scene ? show_scene(**scene) : turn_page();
  // A script that plays by itself ends with its last text, without one more Continue.
  const bool is_end =
      lesson().plays_way && lab().is_last_part() && !lesson().course.has_next_scene();
  if (is_end && lesson().stepping == Stepping::Script) lab().over = true;
  return goes_on && !lab().over;
}

bool LabPlayer::stop_telling(const Error& why) {
  host_.say(LineKind::Error, why.detail);
  host_.error_message_ = why.detail;
  lab().narration_text = "The scenario stopped; the console shows the reason.";
  lab().over = lesson().stepping == Stepping::Script;
  lesson().is_part_over = true;
  return false;
}

bool LabPlayer::show_scene(const course::LabScene& scene) {
  if (const auto* ask = get_if<script::Ask>(&scene.outcome.demand)) {
    put_question(*ask);
    return false;
  }
  if (holds_alternative<script::Say>(scene.command.body)) {
    lab().narration_text = trimmed(outcome_text(scene.outcome));
    if (!lesson().plays_way) lesson().narration_lines.push_back(lab().narration_text);
    // The passage before a goal stays beside it, so pausing here would show it twice.
    return lesson().stepping == Stepping::Reader && lesson().course.has_hints() &&
           lesson().course.is_task_next();
  }
  if (script::arguments_of(scene.command.body, "task") != nullptr) {
    lab().given = trimmed(task_given(scene.outcome));
    offer_hints();
  }
  if (course::is_declaration(scene.command.body)) return true;
  // The guide shows the task and the verdict, and the setup's commands can give an answer away.
  const bool is_setup = lesson().stepping == Stepping::Reader && !lesson().plays_way;
  if (is_setup && course::is_command(scene.command.body, {"quietly", "task", "reveal"}))
    return true;
  if (hidden_faults().until == 0 && !course::is_silent(scene.command.body))
    host_.say(LineKind::Command, scene.line);
  host_.show(scene.outcome);
  return true;
}

// After a part's introduction comes the student's turn or the reference solution, and then the next part.
bool LabPlayer::turn_page() {
  Lesson& at = lesson();
  if (!at.plays_way && at.stepping == Stepping::Reader && !lab().given.empty()) {
    hand_over();
    return false;
  }
  if (!at.plays_way) {
    at.plays_way = true;
    at.course.begin_way(at.course.parts()[lab().at].behind);
    return true;
  }
  if (lab().shows_way) {
    lab().narration_text =
        "That was one possible solution. Start the part again to do it yourself.";
  }
  if (course::is_part_done(at.course.parts()[lab().at], at.attempts_at(lab().at)))
    lab().done[lab().at] = true;
  // The verdict on an answer belongs beside the cluster that it is about.
  if (lab().shows_way || at.owes_verdict || host_.policy_.pauses_after_taskless_part) {
    at.is_part_over = true;
    return false;
  }
  if (!lab().is_last_part()) return enter_part(lab().at + 1);
  lab().over = true;
  return false;
}

bool LabPlayer::enter_part(std::size_t part) {
  const auto there = lesson().course.approach(part);
  if (!there) return stop_telling(there.error());
  lab().at = part;
  lab().task.reset();
  lab().shows_way = false;
  lab().over = false;
  lab().narration_text.clear();
  lab().given.clear();
  lab().hints.clear();
  lab().hint_count = 0;
  lab().earlier.clear();
  lab().reading = lesson().course.parts()[part].reading;
  lab().layout = lesson().course.parts()[part].layout;
  lesson().plays_way = false;
  lesson().is_part_over = false;
  lesson().has_operations = false;
  lesson().has_answered = false;
  lesson().was_shown = false;
  lesson().narration_lines.clear();
  lesson().earlier = {};
  lesson().questions.clear();
  lesson().repeated.clear();
  lesson().record.begin(part, lesson().course.worlds(), lesson().course.edition());
  return true;
}

// -- the student's turn

void LabPlayer::hand_over() {
  lab().task = TaskState{.is_kept = lab().done[lab().at]};
  const bool costs = lab().has_points && !lab().task->is_kept;
  if (costs) lab().task->worth = course::task_worth(lesson().course);
  lab().task->conditions = lesson().course.checklist();
  // A lab without hints was written to be read whole during its task.
  lab().earlier =
      lesson().course.has_hints() ? lesson().narration_lines : std::vector<std::string>();
  lab().narration_text =
      lab().earlier.empty() ? joined_lines(lesson().narration_lines) : lab().earlier.back();
  if (!lab().earlier.empty()) lab().earlier.pop_back();
  lab().shows_way = false;
  lesson().plays_way = false;
  lesson().is_part_over = false;
  lesson().noted = host_.stand();
  host_.left_.reset();
  check_task_later();
}

bool LabPlayer::begin_task_again() {
  if (host_.is_busy() || !is_open() || (!lab().task && !lab().shows_way)) return false;
  const Controller::Place before = host_.place();
  host_.error_message_.clear();
  host_.explainer().close();
  note_place();
  lesson().record.add("again");
  host_.keep_lab_work(host_.session());
  host_.is_another_run_ = true;
  lesson().course.again();
  hand_over();
  lab().question.reset();
  lab().answer.reset();
  host_.arrive(before);
  host_.starts_over_ = true;
  return true;
}

bool LabPlayer::show_way() {
  if (host_.is_busy() || !lab().task) return false;
  if (!lesson().course.parts()[lab().at].has_way)
    return host_.refuse("This part of the lab has no solution to show.");
  note_place();
  lesson().record.add("show me");
  host_.keep_lab_work(host_.session());
  host_.runs_.forget_saved();
  lesson().course.begin_way(lesson().course.parts()[lab().at].behind);
  lesson().plays_way = true;
  lesson().was_shown = true;
  lab().task.reset();
  lab().shows_way = true;
  lab().narration_text.clear();
  host_.is_another_run_ = true;
  return play_lab_until({});
}

bool LabPlayer::follow_advice() {
  if (lab().task && !lab().task->advice_command.empty())
    return host_.execute(std::string(lab().task->advice_command));
  if (!lab().task || lab().task->state != TaskState::State::Undone) return false;
  const CursorPosition there = lab().task->done_at;
  if (there.branch != host_.stand().branch && !host_.execute("switch " + there.branch))
    return false;
  return host_.jump(there.position);
}

// Handles `again`, `show me` and `continue` typed in the console.
void LabPlayer::follow_guidance() {
  const auto guidance = std::exchange(pending_guidance_, {});
  if (!guidance) return;
  if (guidance == script::Guidance::Again) {
    begin_task_again();
  } else if (guidance == script::Guidance::ShowMe) {
    show_way();
  } else {
    continue_lab();
  }
}

// An action may move the cursor several times, and the goal is checked once for all of them.
void LabPlayer::check_task_later() {
  if (!lab().task || is_task_check_due_) return;
  is_task_check_due_ = true;
  host_.defer([this] {
    is_task_check_due_ = false;
    if (!host_.is_busy()) check_task();
  });
}

void LabPlayer::check_task() {
  if (!lab().task || lab().task->dead_end == host_.stand()) return;
  TaskState now = *lab().task;
  now.dead_end.reset();
  now.advice_label.clear();
  now.advice_command.clear();
  course::LabProgress& course = lesson().course;
  const course::Part& part = course.parts()[lab().at];
  if (part.goals.empty() && part.trials.empty() && !part.asks) {
    now.state = TaskState::State::Free;
  } else if (course.is_reached()) {
    now.state = TaskState::State::Done;
    now.done_at = host_.stand();
    now.is_left = false;
    now.closing = joined_lines(course.closing_text());
  } else {
    explain_open_goal(course, host_.stand().branch, now);
  }
  now.conditions = course.checklist();
  const bool shows_line = now.state == TaskState::State::Done && !part.faulty_line.empty();
  now.faulty_line = shows_line ? course::find_faulty_line(lesson().course.session().interpreter(),
                                                          part.faulty_line)
                                     .value_or("")
                               : "";
  const TaskState before = std::exchange(*lab().task, now);
  note_done();
  if (now.state == TaskState::State::Done && before.state != now.state) keep_record();
  if (before != *lab().task) host_.notify(Controller::Change::Lab);
  // A student who goes on from a dead end is most likely still in it.
  if (before.dead_end && host_.timeline().at_tip()) check_hints();
}

// A completed task stays completed, whatever the student tries afterward.
void LabPlayer::note_done() {
  const bool counts = lab().task->is_settled() && !lab().task->is_left;
  if (!counts || !lesson().has_acts() || lesson().was_shown) return;
  if (lab().task->state == TaskState::State::Done) lesson().record.reach();
  lab().done[lab().at] = true;
  lab().task->is_kept = true;
}

}  // namespace orrery::gui
