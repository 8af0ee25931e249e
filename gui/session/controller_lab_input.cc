// Takes what a student gives to a lab rather than to the cluster: answers and requests for hints.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/question_scores.h"
#include "course/scoring/answer_form.h"
#include "gui/session/controller.h"
#include "script/language/text/ascii.h"

namespace orrery::gui {

// Returns nothing if the command is to be executed, and otherwise whether it succeeded.
std::optional<bool> Controller::take_lab_input(const script::Command& command) {
  if (!lesson_) return std::nullopt;
  const script::Arguments* answer = script::arguments_of(command.body, "answer");
  if (answer != nullptr && lab_.waits_for_answer()) {
    if (take_answer(answer->text("TEXT"))) return true;
    complain({Errc::InvalidArgument, lab_.malformed});
    return false;
  }
  if (answer != nullptr && lab_.has_points) {
    complain({Errc::InvalidState, "no question is waiting for an answer"});
    return false;
  }
  if (course::is_command(command.body, {"hint"})) {
    if (!show_hint()) return false;
    say(LineKind::Note,
        text("Hint {} of {}: {}", lab_.hints.size(), lab_.hint_count, lab_.hints.back()));
    return true;
  }
  const auto allowed = lab_.task ? lesson_->course.allows(command) : Result<void>();
  if (allowed) return std::nullopt;
  complain(allowed.error());
  return false;
}

// -- questions

void Controller::put_question(const script::Ask& ask) {
  Lesson& at = *lesson_;
  lab_.question = ask;
  lab_.malformed.clear();
  lab_.question_points =
      course::question_worth(at.course.parts()[lab_.at], at.questions.size(), ask.points);
  ++lab_.question_count;
  if (at.stepping != Stepping::Reader || at.plays_way) return;
  at.questions.push_back(ask);
  if (!at.course.keeps_first_answers()) return;
  const auto first = course::first_answer(at.questions, at.attempts_at(lab_.at));
  if (!first) return;
  say(LineKind::Note, "You have answered this question before, and your first answer counts.");
  set_answer(*first);
  at.repeated.push_back("answer " + *first);
  if (at.course.parts()[lab_.at].asks) at.course.answer(*first);
}

// requires: the words are a well-formed answer to the open question, or kNoAnswer
void Controller::set_answer(const std::string& description) {
  const script::Ask& ask = *lab_.question;
  const bool is_typed = !ask.query.empty() && description != course::kNoAnswer;
  lab_.answer = is_typed ? 1 : script::choice_of(ask, description);
  lab_.typed = is_typed ? description : "";
  lesson_->has_answered = true;
  lab_.malformed.clear();
  if (script::is_right(ask, description)) ++lab_.right;
}

// A malformed answer leaves the question open.
bool Controller::take_answer(std::string description) {
  // The Qt application labels the choices with letters.
  if (lab_.question->query.empty() && description.size() == 1 &&
      script::is_letter(description.front())) {
    description = std::to_string(script::lower_case(description.front()) - 'a' + 1);
  }
  const auto form = course::check_answer_form(*lab_.question, description);
  if (form) {
    note_answer(description);
  } else {
    lab_.malformed = form.error().detail;
    notify(Change::Lab);
  }
  return form.has_value();
}

void Controller::answer_lab(std::uint32_t choice) {
  if (!lab_.waits_for_answer()) return;
  note_answer(choice == 0 ? std::string(course::kNoAnswer) : std::to_string(choice));
}

void Controller::answer_lab_with_text(std::string_view answer) {
  if (lab_.waits_for_answer() && !trimmed(answer).empty())
    take_answer(std::string(trimmed(answer)));
}

void Controller::note_answer(const std::string& description) {
  set_answer(description);
  if (lesson_->stepping == Stepping::Reader && !lab_.shows_way) {
    note_pending();
    lesson_->record.add(course::answer_line(*lab_.question, description));
    if (lesson_->course.parts()[lab_.at].asks) lesson_->course.answer(description);
    if (lesson_->course.keeps_first_answers()) keep_record();
  }
  notify(Change::Lab);
}

// -- hints

// Those that the student asked for in earlier attempts stay open.
void Controller::offer_hints() {
  lab_.hints = lesson_->course.hints();
  lab_.hint_count = lab_.hints.size();
  std::size_t requested = 0;
  const course::PartRecord record = lesson_->attempts_at(lab_.at);
  for (const course::Attempt& one : record.attempts) {
    for (const script::Command& line : one.commands)
      requested += course::is_command(line.body, {"hint"}) ? 1U : 0U;
  }
  lab_.hints.resize(std::min(requested, lab_.hint_count));
}

bool Controller::show_hint() {
  if (busy_ || !lesson_) return false;
  if (lab_.hint_count == 0) return refuse("There is no hint at this point of the lab.");
  if (lab_.hints.size() == lab_.hint_count) return true;
  lab_.hints.push_back(lesson_->course.hints()[lab_.hints.size()]);
  note_pending();
  lesson_->record.add("hint");
  notify(Change::Lab);
  return true;
}

}  // namespace orrery::gui
