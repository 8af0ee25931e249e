// Saves the student's lab record, grades it, and replays an earlier attempt from it.
#include <algorithm>
#include <utility>

#include "gui/session/controller.h"
#include "gui/session/explainer.h"

namespace orrery::gui {

void LabPlayer::before_command() {
  if (is_open()) engine().before_command();
}

void LabPlayer::after_command(const script::Command& command, const script::Outcome& outcome) {
  if (const auto* guidance = get_if<script::Guidance>(&outcome.demand))
    pending_guidance_ = *guidance;
  if (!is_open() || pending_guidance_) return;
  engine().after_command(command, host_.long_work().is_stopped());
  if (lab().task) lab().task->is_left = engine().task()->is_left;
}

void LabPlayer::keep_record() {
  const auto kept = is_open() ? engine().save() : Result<void>();
  if (!kept) host_.transcript().say(LineKind::Error, kept.error().detail);
}

void LabPlayer::add_record(const course::LabRecord& other) {
  if (!is_open()) return;
  engine().add_record(other);
  show_answer();
  show_task();
  host_.notify(Controller::Change::Lab);
}

Result<void> LabPlayer::hand_in(const std::string& file) {
  keep_record();
  if (!is_open() || engine().record().is_empty()) {
    return fail(Errc::NotFound,
                "There is nothing to hand in yet: answer a question, or do a task.");
  }
  engine().recorder().record().refresh();
  return engine().record().copy_to(file);
}

Result<course::Grade> LabPlayer::grade_lab() {
  if (host_.is_busy()) return LongWork::refusal();
  if (!is_open()) return fail(Errc::InvalidState, "no lab is open");
  keep_record();
  host_.become_busy();
  auto grade = course::grade(engine().lab(), engine().record());
  if (grade) take_grade(*grade);
  host_.become_idle();
  host_.notify(Controller::Change::WorkEnded);
  check_task_later();
  return grade;
}

std::vector<std::size_t> LabPlayer::parts_worth_retrying() const {
  if (host_.is_busy() || !is_open()) return {};
  return course::parts_worth_retrying(engine().lab(), engine().record());
}

void LabPlayer::take_grade(const course::Grade& grade) {
  // The parts of another edition are not those on screen.
  if (grade.edition != engine().lab().edition()) return lesson().graded.clear();
  lesson().graded = grade.parts;
  for (std::size_t i = 0; i < std::min(grade.parts.size(), lab().done.size()); ++i) {
    const course::PartGrade& one = grade.parts[i];
    if (one.max_points > 0 && one.points == one.max_points) engine().mark_done(i);
  }
  lab().done = engine().done();
}

bool LabPlayer::look_back(std::size_t part, std::size_t step, std::size_t position) {
  if (host_.is_busy() || !is_open() || part >= engine().lab().parts().size()) return false;
  keep_record();
  host_.explainer().close();
  // A step number from a grade refers to the attempt that was graded, which need not be the latest.
  const bool is_graded = step > 0 && part < lesson().graded.size();
  const course::Attempt attempt =
      engine()
          .record()
          .of_edition(engine().lab().edition())
          .attempt(part, is_graded ? lesson().graded[part].attempt : position);
  const PlaceBefore before = host_.follower().place();
  host_.follower().leave_behind();
  host_.follower().note_replaced_run();
  host_.become_busy();
  bool goes_on = enter_part(part);
  while (goes_on && engine().lab().has_next_scene()) {
    const auto scene = engine().next_scene();
    goes_on = scene ? true : stop_telling(scene.error());
    if (goes_on) show_scene(**scene);
  }
  if (goes_on) engine().replay(attempt, step == 0);
  // The attempt may have stopped before it answered the question in its task.
  const bool is_asking = lab().is_question_part_of_task && engine().waits_for_answer();
  lab().answer.reset();
  if (!is_asking) lab().question.reset();
  if (goes_on && !is_asking) hand_over();
  host_.become_idle();
  ++lab().text_counter;
  host_.follower().arrive(before);
  host_.select({});
  if (goes_on && step > 0) host_.scrub(step);
  // The hints that were open are open again, and so is their warning of a dead end.
  if (goes_on && step == 0 && !lab().hints.empty()) {
    engine().check_task();
    engine().check_hints();
    show_task();
    host_.notify(Controller::Change::Lab);
  }
  return goes_on;
}

bool LabPlayer::has_unfinished_attempt(std::size_t part) const {
  return is_open() && engine().has_unfinished_attempt(part);
}

LabBookmark LabPlayer::bookmark() const {
  if (!lab().has_points) return {};
  return {.title = lab().title,
          .part = lab().at,
          .had_started = lab().text_counter > 0,
          .has_acted = lab().task && engine().has_acts(),
          .done = lab().done};
}

void LabPlayer::resume(const LabBookmark& left) {
  if (left.part >= lab().done.size() || !left.had_started) return;
  for (std::size_t i = 0; i < std::min(left.done.size(), lab().done.size()); ++i) {
    if (left.done[i]) engine().mark_done(i);
  }
  lab().done = engine().done();
  if (!left.has_acted || !look_back(left.part, 0)) begin_part(left.part);
}

}  // namespace orrery::gui
