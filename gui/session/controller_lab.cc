// Plays a lab part by part: its narration, its questions, and the student's turn.
#include <utility>

#include "base/strings/split.h"
#include "course/faulty_line.h"
#include "course/lab_completion.h"
#include "gui/session/controller.h"
#include "script/console/hidden_rule.h"

namespace orrery::gui {

namespace {

std::string joined_lines(const std::vector<std::string>& lines) {
  std::string out;
  for (const std::string& line : lines) out += (out.empty() ? "" : "\n") + line;
  return out;
}

}  // namespace

// -- narration and questions

bool Controller::continue_lab() {
  if (busy_ || !lesson_ || lab_.waits_for_answer() || lab_.is_over()) return false;
  if (policy_.confirms_skipping_task && lab_.task && !lab_.task->may_be_left()) {
    lab_.task->is_left = true;
    notify(Change::Lab);
    return true;
  }
  const bool turns_page = lab_.task || lesson_->is_part_over;
  if (!turns_page) {
    // A question below the task may send the student back in time, and answering it must leave them there.
    const bool is_exploring = lab_.question && !lab_.given.empty();
    const CursorPosition left = stand();
    play_lab_until({});
    if (is_exploring && lab_.task && left.branch == stand().branch && left.position < position())
      jump(left.position);
    return true;
  }
  if (const auto next = lab_.next_part()) return begin_part(*next, lab_.missing);
  keep_record();
  lab_.over = true;
  ++lab_.text_counter;
  notify(Change::Lab);
  return true;
}

bool Controller::begin_part(std::size_t part, std::vector<std::size_t> missing) {
  if (busy_ || !lesson_ || part >= lesson_->course.parts().size()) return false;
  keep_record();
  lab_.missing = std::move(missing);
  return play_lab_until(part);
}

// Plays the script up to its next text, question or task. With `part`, it first plays all that precedes that part.
bool Controller::play_lab_until(std::optional<std::size_t> part) {
  const Place before = place();
  const std::size_t part_before = lab_.at;
  leave_behind();
  // Only playing on extends the timeline. A task may have branches from before `again`, and an earlier part has fewer
  // steps.
  if (lab_.task || (part && *part <= lab_.at && lab_.text_counter > 0)) {
    undo_stack_.clear();
    is_another_run_ = true;
  }
  error_message_.clear();
  lesson_->owes_verdict = !part && lab_.answer;
  lab_.question.reset();
  lab_.answer.reset();
  become_busy();
  bool goes_on = !part || enter_part(*part);
  while (goes_on) goes_on = play_next_scene();
  become_idle();
  const bool opens_lab = lab_.text_counter == 0;
  ++lab_.text_counter;
  arrive(before);
  // The commands that set up a part are not news to the student. Later parts get this from their new timeline.
  if (opens_lab && !pinned_) unpin_base();
  if (part || lab_.at != part_before) select({});
  return true;
}

// Returns false when the lab waits for the student.
bool Controller::play_next_scene() {
  const auto scene = lesson_->course.next_scene();
  if (!scene) return stop_telling(scene.error());
  const bool goes_on = *scene ? show_scene(**scene) : turn_page();
  // A script that plays by itself ends with its last text, without one more Continue.
  const bool is_end =
      lesson_->plays_way && lab_.is_last_part() && !lesson_->course.has_next_scene();
  if (is_end && lesson_->stepping == Stepping::Script) lab_.over = true;
  return goes_on && !lab_.over;
}

bool Controller::stop_telling(const Error& why) {
  say(LineKind::Error, why.detail);
  error_message_ = why.detail;
  lab_.narration_text = "The scenario stopped; the console shows the reason.";
  lab_.over = lesson_->stepping == Stepping::Script;
  lesson_->is_part_over = true;
  return false;
}

bool Controller::show_scene(const course::LabScene& scene) {
  if (const auto* ask = get_if<script::Ask>(&scene.outcome.demand)) {
    put_question(*ask);
    return false;
  }
  if (holds_alternative<script::Say>(scene.command.body)) {
    lab_.narration_text = trimmed(outcome_text(scene.outcome));
    if (!lesson_->plays_way) lesson_->narration_lines.push_back(lab_.narration_text);
    // The passage before a goal stays beside it, so pausing here would show it twice.
    return lesson_->stepping == Stepping::Reader && lesson_->course.has_hints() &&
           lesson_->course.is_task_next();
  }
  if (script::arguments_of(scene.command.body, "task") != nullptr) {
    lab_.given = trimmed(task_given(scene.outcome));
    offer_hints();
  }
  if (course::is_declaration(scene.command.body)) return true;
  if (hidden_faults().until == 0) say(LineKind::Command, script::with_rules_hidden(scene.line));
  show(scene.outcome);
  return true;
}

// After a part's introduction comes the student's turn or the reference solution, and then the next part.
bool Controller::turn_page() {
  Lesson& at = *lesson_;
  if (!at.plays_way && at.stepping == Stepping::Reader && !lab_.given.empty()) {
    hand_over();
    return false;
  }
  if (!at.plays_way) {
    at.plays_way = true;
    at.course.begin_way(at.course.parts()[lab_.at].behind);
    return true;
  }
  if (lab_.shows_way)
    lab_.narration_text = "That was one possible solution. Start the part again to do it yourself.";
  if (course::is_part_done(at.course.parts()[lab_.at], at.attempts_at(lab_.at)))
    lab_.done[lab_.at] = true;
  // The verdict on an answer belongs beside the cluster that it is about.
  if (lab_.shows_way || at.owes_verdict || policy_.pauses_after_taskless_part) {
    at.is_part_over = true;
    return false;
  }
  if (!lab_.is_last_part()) return enter_part(lab_.at + 1);
  lab_.over = true;
  return false;
}

bool Controller::enter_part(std::size_t part) {
  const auto there = lesson_->course.approach(part);
  if (!there) return stop_telling(there.error());
  lab_.at = part;
  lab_.task.reset();
  lab_.shows_way = false;
  lab_.over = false;
  lab_.narration_text.clear();
  lab_.given.clear();
  lab_.hints.clear();
  lab_.hint_count = 0;
  lab_.earlier.clear();
  lab_.reading = lesson_->course.parts()[part].reading;
  lab_.layout = lesson_->course.parts()[part].layout;
  lesson_->plays_way = false;
  lesson_->is_part_over = false;
  lesson_->has_operations = false;
  lesson_->has_answered = false;
  lesson_->was_shown = false;
  lesson_->narration_lines.clear();
  lesson_->earlier.clear();
  lesson_->questions.clear();
  lesson_->repeated.clear();
  lesson_->record.begin(part, lesson_->course.worlds(), lesson_->course.edition());
  return true;
}

// -- the run that the script and the student share

// The lab continues in its script's world. If the student has changed that world, undo() can bring their run back.
void Controller::leave_behind() {
  stop_listening(run_->interpreter());
  keep_lab_work(*run_);
  if (!has_strayed_) return;
  if (!lab_.task) left_ = std::make_unique<course::FileSession>(*run_);
  undo_stack_.clear();
  is_another_run_ = true;
}

// Views highlight everything that the script did as if it were one action.
void Controller::arrive(const Place& before) {
  const bool is_same_run =
      !is_another_run_ && (before.position == 0 || timelines_ == interpreter().timelines());
  forget_saved();
  moved(before);
  announce_runs();
  check_task_later();
  has_strayed_ = false;
  branched_ = false;
  if (is_same_run && !pinned_ && position() > before.position) {
    base_ = before.world;
    notify(Change::Cursor);
  }
  notify(Change::Console);
  notify(Change::Lab);
}

// -- the student's turn

void Controller::hand_over() {
  lab_.task = TaskState{.is_kept = lab_.done[lab_.at]};
  const bool costs = lab_.has_points && !lab_.task->is_kept;
  if (costs) lab_.task->worth = course::task_worth(lesson_->course);
  lab_.task->conditions = lesson_->course.checklist();
  // A lab without hints was written to be read whole during its task.
  lab_.earlier =
      lesson_->course.has_hints() ? lesson_->narration_lines : std::vector<std::string>();
  lab_.narration_text =
      lab_.earlier.empty() ? joined_lines(lesson_->narration_lines) : lab_.earlier.back();
  if (!lab_.earlier.empty()) lab_.earlier.pop_back();
  lab_.shows_way = false;
  lesson_->plays_way = false;
  lesson_->is_part_over = false;
  lesson_->noted = stand();
  left_.reset();
  check_task_later();
}

bool Controller::begin_task_again() {
  if (busy_ || !lesson_ || (!lab_.task && !lab_.shows_way)) return false;
  const Place before = place();
  error_message_.clear();
  note_place();
  lesson_->record.add("again");
  keep_lab_work(*run_);
  is_another_run_ = true;
  lesson_->course.again();
  hand_over();
  lab_.question.reset();
  lab_.answer.reset();
  arrive(before);
  starts_over_ = true;
  return true;
}

bool Controller::show_way() {
  if (busy_ || !lab_.task) return false;
  if (!lesson_->course.parts()[lab_.at].has_way)
    return refuse("This part of the lab has no solution to show.");
  note_place();
  lesson_->record.add("show me");
  keep_lab_work(*run_);
  forget_saved();
  lesson_->course.begin_way(lesson_->course.parts()[lab_.at].behind);
  lesson_->plays_way = true;
  lesson_->was_shown = true;
  lab_.task.reset();
  lab_.shows_way = true;
  lab_.narration_text.clear();
  is_another_run_ = true;
  return play_lab_until({});
}

bool Controller::return_to_done() {
  if (!lab_.task || lab_.task->state != TaskState::State::Undone) return false;
  const CursorPosition there = lab_.task->done_at;
  if (there.branch != stand().branch && !execute("switch " + there.branch)) return false;
  return jump(there.position);
}

// Handles `again`, `show me` and `continue` typed in the console.
void Controller::guide(script::Guidance guidance) {
  if (guidance == script::Guidance::Again) {
    begin_task_again();
  } else if (guidance == script::Guidance::ShowMe) {
    show_way();
  } else {
    continue_lab();
  }
}

// An action may move the cursor several times, and the goal is checked once for all of them.
void Controller::check_task_later() {
  if (!lab_.task || is_task_check_due_) return;
  is_task_check_due_ = true;
  defer([this] {
    is_task_check_due_ = false;
    if (!busy_) check_task();
  });
}

void Controller::check_task() {
  if (!lab_.task) return;
  TaskState now = *lab_.task;
  course::LabProgress& course = lesson_->course;
  const course::Part& part = course.parts()[lab_.at];
  if (part.goals.empty() && part.trials.empty() && !part.asks) {
    now.state = TaskState::State::Free;
  } else if (course.is_reached()) {
    now.state = TaskState::State::Done;
    now.done_at = stand();
    now.is_left = false;
    now.closing = joined_lines(course.closing_text());
  } else {
    now.state = now.done_at.branch.empty() ? TaskState::State::Open : TaskState::State::Undone;
    now.closing.clear();
  }
  now.conditions = course.checklist();
  const bool shows_line = now.state == TaskState::State::Done && !part.faulty_line.empty();
  now.faulty_line = shows_line ? course::find_faulty_line(part.faulty_line).value_or("") : "";
  const TaskState before = std::exchange(*lab_.task, now);
  note_done();
  if (now.state == TaskState::State::Done && before.state != now.state) keep_record();
  if (before != *lab_.task) notify(Change::Lab);
}

// A completed task stays completed, whatever the student tries afterward.
void Controller::note_done() {
  const bool counts = lab_.task->is_settled() && !lab_.task->is_left;
  if (!counts || !lesson_->has_acts() || lesson_->was_shown) return;
  if (lab_.task->state == TaskState::State::Done) lesson_->record.reach();
  lab_.done[lab_.at] = true;
  lab_.task->is_kept = true;
}

}  // namespace orrery::gui
