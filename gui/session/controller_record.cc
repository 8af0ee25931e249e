// Keeps the student's lab record, grades it, and replays an earlier attempt from it.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "script/console/password_hashing.h"

namespace orrery::gui {

// Records what the current attempt has taken over from earlier ones.
void Controller::note_pending() {
  Lesson& at = *lesson_;
  for (const std::string& line : std::exchange(at.repeated, {})) at.record.add(line);
  at.has_operations = at.has_acts();
  for (const script::Command& one : std::exchange(at.earlier, {})) {
    at.record.add(script::to_text(one.body));
  }
}

// Brings the record up to the cursor, which may have been dragged or be in a replayed attempt.
void Controller::note_place() {
  Lesson& at = *lesson_;
  note_pending();
  const CursorPosition now = stand();
  if (at.noted == now) return;
  if (at.noted.branch != now.branch) at.record.add("switch " + now.branch);
  at.record.add(text("jump {}", now.position));
  at.noted = now;
}

void Controller::note_operation(const script::Command& command) {
  const auto body = script::without_passwords(command.body, world());
  if (!body) return;
  lesson_->record.add(script::to_text(*body));
  lesson_->has_operations = true;
  lab_.task->is_left = false;
  // A command that the user stopped runs to its end in a replay, so the next note_place() must record a jump.
  lesson_->noted =
      stops_ ? CursorPosition{.branch = stand().branch, .position = position() + 1} : stand();
}

void Controller::keep_record() {
  if (!lesson_ || lesson_->record.file().empty()) return;
  if (lab_.task && lesson_->has_operations) note_place();
  const auto kept = lesson_->record.save();
  if (!kept) say(LineKind::Error, kept.error().detail);
}

Result<course::Grade> Controller::grade_lab() {
  if (busy_) return still_busy();
  if (!lesson_) return fail(Errc::InvalidState, "no lab is open");
  if (lab_.task && lesson_->has_operations) note_place();
  keep_record();
  become_busy();
  auto grade = course::grade(lesson_->course, lesson_->record);
  if (grade) take_grade(*grade);
  become_idle();
  notify(Change::WorkEnded);
  check_task_later();
  return grade;
}

void Controller::take_grade(const course::Grade& grade) {
  // The parts of another edition are not those on screen.
  if (grade.edition != lesson_->course.edition()) return lesson_->graded.clear();
  lesson_->graded = grade.parts;
  for (std::size_t i = 0; i < std::min(grade.parts.size(), lab_.done.size()); ++i) {
    const course::PartGrade& one = grade.parts[i];
    if (one.max_points > 0 && one.points == one.max_points) lab_.done[i] = true;
  }
}

bool Controller::look_back(std::size_t part, std::size_t step) {
  if (busy_ || !lesson_ || part >= lesson_->course.parts().size()) return false;
  keep_record();
  // A step number from a grade refers to the attempt that was graded, which need not be the latest.
  const bool is_graded = step > 0 && part < lesson_->graded.size();
  const std::vector<script::Command> done =
      lesson_->record.of_edition(lesson_->course.edition())
          .commands_of(part, is_graded ? lesson_->graded[part].attempt : 0);
  const Place before = place();
  leave_behind();
  is_another_run_ = true;
  become_busy();
  bool goes_on = enter_part(part);
  while (goes_on && lesson_->course.has_next_scene()) {
    const auto scene = lesson_->course.next_scene();
    goes_on = scene ? true : stop_telling(scene.error());
    if (goes_on) show_scene(**scene);
  }
  lab_.question.reset();
  lab_.answer.reset();
  // The replayed attempt has its own answers.
  if (!done.empty()) lesson_->repeated.clear();
  if (goes_on) {
    hand_over();
    course::play_again(lesson_->course, done);
    lesson_->noted = stand();
    lesson_->earlier = done;
  }
  become_idle();
  ++lab_.text_counter;
  arrive(before);
  select({});
  if (goes_on && step > 0) scrub(step);
  return goes_on;
}

}  // namespace orrery::gui
