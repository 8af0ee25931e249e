// Asks a lesson's questions, and decides which answers count.
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "course/grade.h"
#include "course/lesson/lesson.h"
#include "course/question_scores.h"
#include "course/scoring/answer_form.h"

namespace orrery::course {

namespace {

// The window labels the choices with letters.
std::string as_choice_number(std::string_view words) {
  const std::string narrow = half_width(words);
  if (narrow.size() != 1) return std::string(words);
  return is_letter(narrow.front()) ? std::to_string(lower_case(narrow.front()) - 'a' + 1) : narrow;
}

}  // namespace

std::string verdict_on(const script::Ask& ask, const std::string& answer) {
  const bool has_choices = !ask.choices.empty();
  const std::string right = has_choices ? ask.choices[ask.right - 1] : ask.found;
  if (answer == kNoAnswer) return "The answer is: " + right;
  if (script::is_right(ask, answer)) return "Correct: " + right;
  const std::uint32_t choice = has_choices ? script::choice_of(ask, answer) : 0;
  return text("Incorrect. The answer is: {} (you answered: {})", right,
              choice == 0 ? answer : ask.choices[choice - 1]);
}

void Lesson::pose(const script::Ask& ask) {
  visit_.question =
      LessonQuestion{.ask = ask, .worth = question_worth(part(), visit_.asked.size(), ask.points)};
  if (!is_students()) return;
  visit_.asked.push_back(ask);
  repeat_first_answer();
}

bool Lesson::is_question_part_of_task() const {
  return is_students() && part().questions.has_one_below_task &&
         visit_.asked.size() == part().questions.before_turn;
}

// A question below the task is answered by experiment. One that is still to come counts, because a student can read it
// and restart the part.
bool Lesson::owes_prediction() const {
  if (!is_students() || visit_.is_task_shown || visit_.task) return false;
  const std::size_t below_task = part().questions.has_one_below_task ? 1 : 0;
  return waits_for_answer() || visit_.asked.size() + below_task < part().questions.points.size();
}

bool Lesson::hides_commit() const {
  return part().focus && part().focus->hides_commit && !visit_.is_task_shown &&
         !visit_.has_answered;
}

void Lesson::set_answer(const std::string& answer) {
  visit_.question->answer = answer;
  visit_.has_answered = true;
  // Skipping settles a task's question, as it does when the record is replayed.
  if (is_students() && (answer != kNoAnswer || part().questions.has_one_below_task))
    lab_.answer(answer);
}

// Returns true if another attempt, perhaps in another terminal, has answered the open question for good.
bool Lesson::repeat_first_answer() {
  if (!lab_.keeps_first_answers()) return false;
  recorder_.record().refresh();
  const auto first = first_answer(visit_.asked, attempts_at(lab_.part()));
  if (!first) return false;
  set_answer(*first);
  visit_.question->is_repeated = true;
  recorder_.add_later("answer " + *first);
  return true;
}

Result<void> Lesson::answer(std::string_view words) {
  if (!waits_for_answer()) return fail(Errc::InvalidState, "no question is waiting for an answer");
  const script::Ask& ask = visit_.question->ask;
  const std::string given =
      ask.query.empty() ? as_choice_number(trimmed(words)) : std::string(trimmed(words));
  if (const auto form = check_answer_form(ask, given); !form) return form;
  if (is_students() && repeat_first_answer()) return {};
  set_answer(given);
  if (is_students()) recorder_.add(answer_line(ask, given));
  return {};
}

// Answers are identified by their order, so a skipped one is recorded too. It shows the answer, so it must be on record
// at once if only the first answer counts.
void Lesson::skip_question() {
  if (!waits_for_answer() || (is_students() && repeat_first_answer())) return;
  set_answer(std::string(kNoAnswer));
  if (!is_students()) return;
  const std::string line = text("answer {}", kNoAnswer);
  if (lab_.keeps_first_answers()) return recorder_.add(line);
  recorder_.add_later(line);
}

std::optional<LessonQuestion> Lesson::prediction() const {
  if (visit_.asked.empty()) return std::nullopt;
  const PartRecord attempts = attempts_at(lab_.part());
  auto answer = first_answer(visit_.asked, attempts);
  if (!lab_.keeps_first_answers()) {
    for (const Attempt& one : attempts.attempts) {
      if (auto later = first_answer(visit_.asked, {.attempts = {one}})) answer = std::move(later);
    }
  }
  if (!answer || *answer == kNoAnswer) return std::nullopt;
  return LessonQuestion{.ask = visit_.asked.back(), .answer = answer};
}

}  // namespace orrery::course
