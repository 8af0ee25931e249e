#include "gui/session/lab_player.h"

#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/script_output_format.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"

namespace orrery::gui {

LabState& LabPlayer::lab() const {
  return host_.document().lab;
}

OpenLesson& LabPlayer::lesson() const {
  return *host_.document().lesson;
}

bool LabPlayer::is_open() const {
  return host_.document().lesson != nullptr;
}

// -- narration and questions

bool LabPlayer::continue_lab() {
  if (host_.is_busy() || !is_open() || lab().waits_for_answer() || lab().is_over()) return false;
  if (host_.policy().confirms_skipping_task && lab().task && !lab().task->may_be_left()) {
    engine().ask_to_skip_task();
    show_task();
    host_.notify(Controller::Change::Lab);
    return true;
  }
  if (!lab().task && !lab().is_part_over)
    return engine().task() ? leave_question_for_task() : play_lab_until({});
  if (const auto next = lab().next_part()) return begin_part(*next, lab().missing);
  keep_record();
  lab().over = true;
  ++lab().text_counter;
  host_.notify(Controller::Change::Lab);
  return true;
}

// The student has been in control since the question was asked, and stays where the search for its answer has led.
bool LabPlayer::leave_question_for_task() {
  const PlaceBefore before = host_.follower().place();
  host_.transcript().clear_error();
  lab().question.reset();
  lab().answer.reset();
  hand_over();
  ++lab().text_counter;
  host_.follower().arrive(before);
  return true;
}

bool LabPlayer::begin_part(std::size_t part, std::vector<std::size_t> missing) {
  if (host_.is_busy() || !is_open() || part >= engine().lab().parts().size()) return false;
  keep_record();
  host_.explainer().close();
  lab().missing = std::move(missing);
  return play_lab_until(part);
}

// Plays the script up to its next text, question or task. With `part`, it first plays all that precedes that part.
bool LabPlayer::play_lab_until(std::optional<std::size_t> part) {
  const PlaceBefore before = host_.follower().place();
  const std::size_t part_before = lab().at;
  host_.follower().leave_behind();
  // Only playing on extends the timeline. A task may have branches from before `again`, and an earlier part has fewer
  // steps.
  if (lab().task || (part && *part <= lab().at && lab().text_counter > 0)) {
    host_.document().undo_stack.clear();
    host_.follower().note_replaced_run();
  }
  host_.transcript().clear_error();
  lesson().owes_verdict = !part && lab().answer;
  lab().question.reset();
  lab().answer.reset();
  host_.become_busy();
  bool goes_on = !part || enter_part(*part);
  while (goes_on) goes_on = play_next_scene();
  host_.become_idle();
  const bool opens_lab = lab().text_counter == 0;
  ++lab().text_counter;
  host_.follower().arrive(before);
  // The commands that set up a part are not news to the student. Later parts get this from their new timeline.
  if (opens_lab && !host_.narrator().has_pinned_base()) host_.narrator().unpin_base();
  if (part || lab().at != part_before) host_.select({});
  return true;
}

// Returns false when the lab waits for the student.
bool LabPlayer::play_next_scene() {
  const auto scene = engine().next_scene();
  if (!scene) return stop_telling(scene.error());
  const bool goes_on = *scene ? show_scene(**scene) : turn_page();
  // A script that plays by itself ends with its last text, without one more Continue.
  const bool is_end =
      engine().is_playing_rest() && lab().is_last_part() && !engine().lab().has_next_scene();
  if (is_end && lesson().stepping == Stepping::Script) lab().over = true;
  return goes_on && !lab().over;
}

bool LabPlayer::stop_telling(const Error& why) {
  host_.transcript().say(LineKind::Error, why.detail);
  host_.transcript().set_error(why.detail);
  lab().narration_text = "The scenario stopped; the console shows the reason.";
  lab().over = lesson().stepping == Stepping::Script;
  lab().is_part_over = true;
  return false;
}

bool LabPlayer::show_scene(const course::LabScene& scene) {
  if (holds_alternative<script::Ask>(scene.outcome.demand)) {
    put_question();
    if (!lab().is_question_part_of_task) return false;
    while (engine().lab().has_next_scene()) {
      if (const auto next = engine().next_scene(); !next) return stop_telling(next.error());
    }
    engine().begin_turn();
    show_task();
    return false;
  }
  if (holds_alternative<script::Say>(scene.command.body)) {
    lab().narration_text = trimmed(outcome_text(scene.outcome));
    if (!engine().is_playing_rest()) lesson().narration_lines.push_back(lab().narration_text);
    // The passage before a goal stays beside it, so pausing here would show it twice.
    return lesson().stepping == Stepping::Reader && engine().lab().has_hints() &&
           engine().lab().is_task_next();
  }
  if (script::arguments_of(scene.command.body, "task") != nullptr)
    lab().given = trimmed(task_given(scene.outcome));
  if (course::is_declaration(scene.command.body)) return true;
  // The guide shows the task and the verdict, and the setup's commands can give an answer away.
  const bool is_setup = lesson().stepping == Stepping::Reader && !engine().is_playing_rest();
  if (is_setup && course::is_command(scene.command.body, {"quietly", "task", "reveal"}))
    return true;
  if (hidden_faults().until == 0 && !course::is_silent(scene.command.body))
    host_.transcript().say(LineKind::Command, scene.line);
  host_.transcript().show(scene.outcome);
  return true;
}

// After a part's introduction comes the student's turn or the reference solution, and then the next part.
bool LabPlayer::turn_page() {
  if (!engine().is_playing_rest()) {
    const bool is_turn = lesson().stepping == Stepping::Reader && !lab().given.empty();
    is_turn ? hand_over() : engine().play_rest();
    return !is_turn;
  }
  if (lab().shows_way) {
    lab().narration_text =
        "That was one possible solution. Start the part again to do it yourself.";
  }
  lab().done = engine().done();
  // The verdict on an answer belongs beside the cluster that it is about.
  if (lab().shows_way || lesson().owes_verdict || host_.policy().pauses_after_taskless_part) {
    lab().is_part_over = true;
    return false;
  }
  if (!lab().is_last_part()) return enter_part(lab().at + 1);
  lab().over = true;
  return false;
}

bool LabPlayer::enter_part(std::size_t part) {
  const auto there = engine().begin_part(part);
  if (!there) return stop_telling(there.error());
  lab().at = part;
  lab().task.reset();
  lab().shows_way = false;
  lab().over = false;
  lab().narration_text.clear();
  lab().given.clear();
  lab().is_question_part_of_task = false;
  lab().hints.clear();
  lab().hint_count = 0;
  lab().earlier.clear();
  lab().reading = engine().lab().parts()[part].reading;
  lab().layout = engine().lab().parts()[part].layout;
  lab().is_part_over = false;
  lesson().narration_lines.clear();
  return true;
}

// -- the student's turn

void LabPlayer::hand_over() {
  engine().begin_turn();
  lab().task = engine().task();
  lab().has_solution = engine().part().task.has_solution;
  show_task();
  // A lab without hints was written to be read whole during its task.
  lab().earlier =
      engine().lab().has_hints() ? lesson().narration_lines : std::vector<std::string>();
  lab().narration_text =
      lab().earlier.empty() ? joined(lesson().narration_lines, "\n") : lab().earlier.back();
  if (!lab().earlier.empty()) lab().earlier.pop_back();
  lab().shows_way = false;
  lab().is_part_over = false;
  host_.follower().forget_left_run();
  check_task_later();
}

void LabPlayer::show_task() {
  if (lab().task) lab().task = engine().task();
  lab().hints = engine().open_hints();
  lab().hint_count = engine().hint_count();
  lab().done = engine().done();
}

bool LabPlayer::begin_task_again() {
  if (host_.is_busy() || !is_open() || (!lab().task && !lab().shows_way)) return false;
  const PlaceBefore before = host_.follower().place();
  host_.transcript().clear_error();
  host_.explainer().close();
  host_.switcher().keep_lab_work(host_.session());
  host_.follower().note_replaced_run();
  engine().again();
  hand_over();
  lab().question.reset();
  lab().answer.reset();
  host_.follower().arrive(before);
  host_.follower().note_restart();
  return true;
}

bool LabPlayer::show_way() {
  if (host_.is_busy() || !lab().task) return false;
  if (const auto given_up = engine().give_up(); !given_up)
    return host_.transcript().refuse(given_up.error().detail);
  keep_record();
  host_.switcher().keep_lab_work(host_.session());
  host_.run_list().forget_saved();
  engine().play_rest();
  lab().task.reset();
  lab().shows_way = true;
  lab().narration_text.clear();
  host_.follower().note_replaced_run();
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
  if (!lab().task) return;
  const TaskState before = *lab().task;
  engine().check_task();
  show_task();
  if (lab().task->is_complete() && !before.is_complete()) keep_record();
  if (before != *lab().task) host_.notify(Controller::Change::Lab);
}

}  // namespace orrery::gui
