// Keeps the student's lab record, grades it, and replays an earlier attempt from it.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "course/lab_completion.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "script/console/password_hashing.h"

namespace orrery::gui {

// Records what the current attempt has taken over from earlier ones.
void LabPlayer::note_pending() {
  Lesson& at = lesson();
  for (const std::string& line : std::exchange(at.repeated, {})) at.record.add(line);
  at.has_operations = at.has_acts();
  const course::Attempt earlier = std::exchange(at.earlier, {});
  if (std::exchange(at.continues_earlier, false) && at.record.resume(earlier)) return;
  for (const script::Command& one : earlier.commands) at.record.add(script::to_text(one.body));
}

// Brings the record up to the cursor, which may have been dragged or be in a replayed attempt.
void LabPlayer::note_place() {
  Lesson& at = lesson();
  note_pending();
  const CursorPosition now = host_.stand();
  if (at.noted == now) return;
  if (at.noted.branch != now.branch) at.record.add("switch " + now.branch);
  at.record.add(text("jump {}", now.position));
  at.noted = now;
}

void LabPlayer::before_command() {
  if (lab().task) note_place();
}

void LabPlayer::after_command(const script::Command& command, const script::Outcome& outcome) {
  if (const auto* guidance = get_if<script::Guidance>(&outcome.demand))
    pending_guidance_ = *guidance;
  if (lab().task && !pending_guidance_) note_operation(command);
}

void LabPlayer::note_operation(const script::Command& command) {
  const auto body = script::without_passwords(command.body, host_.world());
  if (!body) return;
  lesson().record.add(script::to_text(*body));
  lesson().has_operations = true;
  lab().task->is_left = false;
  // A command that the user stopped runs to its end in a replay, so the next note_place() must record a jump.
  lesson().noted = host_.work_.is_stopped() ? CursorPosition{.branch = host_.stand().branch,
                                                             .position = host_.position() + 1}
                                            : host_.stand();
}

void LabPlayer::keep_record() {
  if (!is_open() || lesson().record.file().empty()) return;
  if (lab().task && lesson().has_operations) note_place();
  const auto kept = lesson().record.save();
  if (!kept) host_.say(LineKind::Error, kept.error().detail);
}

void LabPlayer::add_record(const course::LabRecord& other) {
  if (!is_open()) return;
  lesson().record.join(other);
  const std::vector<bool> done = course::parts_done(lesson().course, lesson().record);
  for (std::size_t i = 0; i < done.size(); ++i) lab().done[i] = lab().done[i] || done[i];
  if (!lab().given.empty()) offer_hints();
  if (lab().waits_for_answer()) repeat_first_answer();
  host_.notify(Controller::Change::Lab);
}

Result<course::Grade> LabPlayer::grade_lab() {
  if (host_.is_busy()) return LongWork::refusal();
  if (!is_open()) return fail(Errc::InvalidState, "no lab is open");
  if (lab().task && lesson().has_operations) note_place();
  keep_record();
  host_.become_busy();
  auto grade = course::grade(lesson().course, lesson().record);
  if (grade) take_grade(*grade);
  host_.become_idle();
  host_.notify(Controller::Change::WorkEnded);
  check_task_later();
  return grade;
}

std::vector<std::size_t> LabPlayer::parts_worth_retrying() const {
  if (host_.is_busy() || !is_open()) return {};
  return course::parts_worth_retrying(lesson().course, lesson().record);
}

void LabPlayer::take_grade(const course::Grade& grade) {
  // The parts of another edition are not those on screen.
  if (grade.edition != lesson().course.edition()) return lesson().graded.clear();
  lesson().graded = grade.parts;
  for (std::size_t i = 0; i < std::min(grade.parts.size(), lab().done.size()); ++i) {
    const course::PartGrade& one = grade.parts[i];
    if (one.max_points > 0 && one.points == one.max_points) lab().done[i] = true;
  }
}

bool LabPlayer::look_back(std::size_t part, std::size_t step) {
  if (host_.is_busy() || !is_open() || part >= lesson().course.parts().size()) return false;
  keep_record();
  host_.explainer().close();
  // A step number from a grade refers to the attempt that was graded, which need not be the latest.
  const bool is_graded = step > 0 && part < lesson().graded.size();
  const course::Attempt attempt = lesson()
                                      .record.of_edition(lesson().course.edition())
                                      .attempt(part, is_graded ? lesson().graded[part].attempt : 0);
  const std::vector<script::Command>& done = attempt.commands;
  const Controller::Place before = host_.place();
  host_.leave_behind();
  host_.is_another_run_ = true;
  host_.become_busy();
  bool goes_on = enter_part(part);
  while (goes_on && lesson().course.has_next_scene()) {
    const auto scene = lesson().course.next_scene();
    goes_on = scene ? true : stop_telling(scene.error());
    if (goes_on) show_scene(**scene);
  }
  lab().question.reset();
  lab().answer.reset();
  // The replayed attempt has its own answers.
  if (!done.empty()) lesson().repeated.clear();
  if (goes_on) {
    hand_over();
    course::play_again(lesson().course, done);
    lesson().noted = host_.stand();
    lesson().earlier = attempt;
    lesson().continues_earlier = step == 0;
  }
  host_.become_idle();
  ++lab().text_counter;
  host_.arrive(before);
  host_.select({});
  if (goes_on && step > 0) host_.scrub(step);
  // The hints that were open are open again, and so is their warning of a dead end.
  if (goes_on && step == 0 && !lab().hints.empty()) check_hints();
  return goes_on;
}

bool LabPlayer::has_unfinished_attempt(std::size_t part) const {
  if (!is_open() || part >= lab().done.size() || lab().done[part]) return false;
  const std::vector<script::Command> commands =
      lesson().record.of_edition(lesson().course.edition()).commands_of(part);
  bool has_work = false;
  for (const script::Command& one : commands) {
    const script::Arguments* show = script::arguments_of(one.body, "show");
    if (show != nullptr && show->has("me")) return false;  // that attempt can earn nothing
    has_work = has_work || !course::is_command(one.body, {"answer", "hint"});
  }
  return has_work;
}

LabBookmark LabPlayer::bookmark() const {
  if (!lab().has_points) return {};
  return {.title = lab().title,
          .part = lab().at,
          .had_started = lab().text_counter > 0,
          .has_acted = lab().task && lesson().has_acts(),
          .done = lab().done};
}

void LabPlayer::resume(const LabBookmark& left) {
  if (left.part >= lab().done.size() || !left.had_started) return;
  for (std::size_t i = 0; i < std::min(left.done.size(), lab().done.size()); ++i) {
    lab().done[i] = lab().done[i] || left.done[i];
  }
  if (!left.has_acted || !look_back(left.part, 0)) begin_part(left.part);
}

}  // namespace orrery::gui
