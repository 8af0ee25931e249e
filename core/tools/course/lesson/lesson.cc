#include "course/lesson/lesson.h"

#include <algorithm>
#include <utility>

#include "course/fair_play.h"
#include "course/grade.h"
#include "course/lab_completion.h"
#include "course/question_scores.h"
#include "course/record_integrity.h"
#include "script/console/syntax/command_table.h"
#include "script/requests/password_hashing.h"

namespace orrery::course {

namespace {

// With arguments, `continue` runs the cluster.
bool goes_to_next_part(const script::CommandBody& body) {
  const script::Arguments* onward = script::arguments_of(body, "continue");
  return onward != nullptr && onward->captures().empty();
}

// These show only what the lab has already played, lead on in the lab, or leave its cluster for another.
bool is_fair_before_prediction(const script::CommandBody& body) {
  return goes_to_next_part(body) || holds_alternative<script::Cluster>(body) ||
         is_command(body, {"back", "forward", "jump", "show", "source", "save", "load", "open",
                           "task", "help", "version", "quit"});
}

}  // namespace

Lesson::Lesson(LabProgress lab, LabRecord record, Mode mode)
    : lab_(std::move(lab)),
      recorder_(std::move(record)),
      mode_(mode),
      marked_done_(lab_.parts().size()) {
  recorder_.begin(lab_);
}

RunPlace Lesson::cursor() {
  return cursor_of(lab_.session().interpreter().timeline());
}

// -- Parts

Result<void> Lesson::begin_part(std::size_t part) {
  if (const auto there = lab_.approach(part); !there) return there;
  visit_ = {};
  recorder_.begin(lab_);
  return {};
}

Result<std::optional<LabScene>> Lesson::next_scene() {
  auto next = lab_.next_scene();
  if (!next || !*next) return next;
  const LabScene& scene = **next;
  visit_.is_task_shown = visit_.is_task_shown || is_command(scene.command.body, {"task"});
  if (const auto* ask = get_if<script::Ask>(&scene.outcome.demand)) pose(*ask);
  return next;
}

void Lesson::begin_turn() {
  if (visit_.task) return;
  visit_.hints = lab_.hints();
  recorder_.stand_at(cursor());
  reset_task();
}

script::Outcome Lesson::again() {
  if (visit_.task) recorder_.move_to(cursor());
  script::Outcome outcome = lab_.again();
  // A question that the solution has asked is not the student's.
  if (std::exchange(visit_.is_playing_rest, false) && waits_for_answer()) visit_.question.reset();
  recorder_.add_command("again", lab_.session().interpreter().timeline(),
                        !visit_.has_seen_solution);
  reset_task();
  return outcome;
}

Result<void> Lesson::give_up() {
  if (!part().task.has_solution)
    return fail(Errc::InvalidState, "This copy of the lab contains no solution for this part.");
  if (waits_for_answer()) skip_question();
  if (visit_.task) recorder_.move_to(cursor());
  recorder_.add_command("show me", lab_.session().interpreter().timeline(), false);
  visit_.has_seen_solution = true;
  visit_.task.reset();
  return {};
}

void Lesson::play_rest() {
  visit_.is_playing_rest = true;
  lab_.begin_way(part().lines.behind);
}

void Lesson::replay(const Attempt& attempt, bool continues) {
  visit_.has_seen_solution = shows_solution(attempt);
  begin_turn();
  play_again(lab_, attempt.commands);
  recorder_.take_over(attempt, continues);
  recorder_.stand_at(cursor());
  if (waits_for_answer())
    visit_.question->answer = first_answer(visit_.asked, {.attempts = {attempt}});
}

// -- Commands

Result<void> Lesson::admit(const script::Command& command) const {
  // A student copy is what a graded class serves.
  if (owes_prediction() && !is_fair_before_prediction(command.body) && student_in(lab_.file())) {
    return fail(Errc::InvalidState,
                "this command waits for your prediction: answer or skip the lab's question first, "
                "then try it");
  }
  if (visit_.task) return lab_.allows(command);
  const bool is_asked = mode_ == Mode::Student && (waits_for_answer() || hides_commit());
  return is_asked ? refuse_spoiler(lab_, command.body) : Result<void>();
}

void Lesson::before_command() {
  visit_.before_command = cursor();
}

void Lesson::after_command(const script::Command& command, bool was_stopped) {
  const auto before = std::exchange(visit_.before_command, {});
  const bool is_guidance = goes_to_next_part(command.body) || is_show_me(command) ||
                           is_command(command.body, {"again", "quit"});
  if (!visit_.task || is_guidance) return;
  const script::Interpreter& run = lab_.session().interpreter();
  const auto body = script::without_passwords(command.body, run.world());
  if (!body) return;
  const std::string line = script::to_text(*body);
  // A replay can end elsewhere: a stopped command runs on, files are not read, and a password changes the world.
  const bool is_exact = !was_stopped && line == script::to_text(command.body) &&
                        !script::has_trait(command.body, script::Trait::PlaysFile);
  if (before) recorder_.move_to(*before);
  recorder_.add_command(line, run.timeline(), is_exact);
  // The next line must then be preceded by a jump.
  if (was_stopped) recorder_.stand_at({cursor().branch, cursor().position + 1});
  visit_.task->is_left = false;
}

// -- The record

PartRecord Lesson::attempts_at(std::size_t part) const {
  return record().of_edition(lab_.edition()).part(part);
}

bool Lesson::has_unfinished_attempt(std::size_t part) const {
  if (part >= lab_.parts().size() || done()[part]) return false;
  const Attempt latest = record().of_edition(lab_.edition()).attempt(part);
  const auto is_work = [](const script::Command& one) {
    return !script::has_trait(one.body, script::Trait::Responds);
  };
  return !shows_solution(latest) && std::ranges::any_of(latest.commands, is_work);
}

std::vector<bool> Lesson::done() const {
  std::vector<bool> out = parts_done(lab_, record());
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = out[i] || marked_done_[i];
  return out;
}

void Lesson::add_record(const LabRecord& other) {
  recorder_.record().join(other);
  if (waits_for_answer() && is_students()) repeat_first_answer();
  if (visit_.task && done()[lab_.part()]) visit_.task->is_kept = true;
}

Result<void> Lesson::save() {
  return recorder_.save(visit_.task ? std::optional(cursor()) : std::nullopt);
}

}  // namespace orrery::course
