#include "course/question_scores.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "session/file_session.h"

namespace orrery::course {

namespace {

// Converts a choice number from an old starter package, such as "2", to the words that records store.
std::string choice_text(const SeenQuestion& question, const std::string& answer) {
  // A question with a marked choice was shown in the same order in the package as in the lab.
  if (question.ask.conditions.empty()) return answer;
  const std::size_t choice = script::choice_of(question.ask, answer);
  const bool is_number = !answer.contains(')');
  if (!is_number || choice == 0 || choice > question.as_written.size()) return answer;
  return text("{}) {}", choice, question.as_written[choice - 1]);
}

bool is_choice_of(const script::Ask& ask, std::string_view answer) {
  const std::size_t between = answer.find(") ");
  return between != std::string_view::npos && ask.choice_with(answer.substr(between + 2)) != 0;
}

// Whether the question accepted the answer. One that is not a choice was rejected.
bool is_taken(const script::Ask& ask, std::string_view answer) {
  return !ask.query.empty() || answer == kNoAnswer || script::choice_of(ask, answer) != 0;
}

// Answers are stored in question order. Answering a question again in words does not answer the next one.
std::vector<const std::string*> by_question(const std::vector<SeenQuestion>& questions,
                                            const std::vector<std::string>& answers) {
  std::vector<const std::string*> out(questions.size());
  std::size_t next = 0;
  for (std::size_t i = 0; i < questions.size(); ++i) {
    while (i > 0 && next < answers.size() && is_choice_of(questions[i - 1].ask, answers[next]) &&
           !is_choice_of(questions[i].ask, answers[next])) {
      ++next;
    }
    while (next < answers.size() && !is_taken(questions[i].ask, answers[next])) ++next;
    if (next < answers.size()) out[i] = &answers[next++];
  }
  return out;
}

std::vector<std::string> answers_in(const std::vector<script::Command>& commands) {
  std::vector<std::string> out;
  for (const script::Command& one : commands) {
    const script::Arguments* answer = script::arguments_of(one.body, "answer");
    if (answer != nullptr) out.push_back(answer->text("TEXT"));
  }
  return out;
}

QuestionGrade grade_answer(const script::Ask& ask, const std::string* answer) {
  QuestionGrade out{.is_answered = answer != nullptr};
  if (!ask.is_revealed()) return out;  // a starter package does not contain the answer
  out.max_points = ask.points;
  const std::string question = ask.question.substr(0, ask.question.find('\n'));
  if (answer == nullptr || *answer == kNoAnswer) {
    out.lost.push_back({text("\"{}\" was not answered.", question), 0});
    return out;
  }
  out.points = script::points_for(ask, *answer);
  if (out.points == out.max_points) return out;
  const std::uint32_t choice = script::choice_of(ask, *answer);
  const bool is_choice = ask.query.empty();
  const std::string given_answer = !is_choice || choice == 0 ? *answer : ask.choices[choice - 1];
  const std::string right = is_choice ? ask.choices[ask.right - 1] : ask.found;
  out.lost.push_back({text(R"("{}" The answer is "{}", not "{}". {})", question, right,
                           given_answer, ask.explanation),
                      0});
  return out;
}

Prediction prediction_of(const SeenQuestion& question, const std::string* answer) {
  const script::Ask& ask = question.ask;
  if (!ask.is_revealed()) return {};
  Prediction out{.question = ask.question.substr(0, ask.question.find('\n')),
                 .choices = question.as_written,
                 .right = ask.query.empty() ? ask.choices[ask.right - 1] : ask.found,
                 .answer = {}};
  if (answer == nullptr || *answer == kNoAnswer) return out;
  const std::uint32_t choice = ask.query.empty() ? script::choice_of(ask, *answer) : 0;
  out.answer = choice == 0 ? *answer : ask.choices[choice - 1];
  out.is_right = script::is_right(ask, *answer);
  return out;
}

// A variant's script has the marked choices shuffled, so only the lab's own file says which is which.
std::vector<std::string> unshuffled_choices(const script::Command& command,
                                            const Variation& variation) {
  const auto& shuffled = get<script::Ask>(command.body);
  if (variation == Variation() || !shuffled.conditions.empty()) return shuffled.choices;
  const auto original = script_in(command.place.file);
  if (!original) return shuffled.choices;
  const Variation renaming{.seed = 0, .replacements = variation.replacements};
  for (const script::Command* one : commands_of(*original)) {
    const auto* ask = get_if<script::Ask>(&one->body);
    if (ask == nullptr || one->place.line != command.place.line) continue;
    std::vector<std::string> out = ask->choices;
    for (std::string& choice : out) choice = std::string(trimmed(varied(choice, renaming)));
    return out;
  }
  return shuffled.choices;
}

}  // namespace

SeenQuestion seen_question(const script::Ask& ask, const script::Command& command,
                           const Variation& variation, script::Interpreter& run) {
  SeenQuestion out{.ask = ask, .as_written = {}};
  if (!holds_alternative<script::Ask>(command.body)) return out;
  for (const std::string& choice : unshuffled_choices(command, variation)) {
    out.as_written.push_back(fill_in_values(run, choice).value_or(choice));
  }
  return out;
}

std::vector<QuestionGrade> grade_answers(const std::vector<SeenQuestion>& questions,
                                         const std::vector<script::Command>& commands,
                                         bool as_written) {
  std::vector<std::string> answers = answers_in(commands);
  for (std::size_t i = 0; as_written && i < std::min(answers.size(), questions.size()); ++i) {
    answers[i] = choice_text(questions[i], answers[i]);
  }
  const std::vector<const std::string*> given_answers = by_question(questions, answers);
  std::vector<QuestionGrade> out;
  out.reserve(questions.size());
  for (std::size_t i = 0; i < questions.size(); ++i) {
    out.push_back(grade_answer(questions[i].ask, given_answers[i]));
    out.back().prediction = prediction_of(questions[i], given_answers[i]);
  }
  return out;
}

bool is_first_answer(const Attempt& attempt, std::size_t question, const Attempt& earliest) {
  return question >= attempt.repeated_answers || attempt.number == earliest.number;
}

std::optional<std::string> first_answer(const std::vector<script::Ask>& asks,
                                        const PartRecord& record) {
  std::vector<SeenQuestion> questions;
  questions.reserve(asks.size());
  for (const script::Ask& one : asks) questions.push_back({.ask = one, .as_written = {}});
  std::optional<std::string> out;
  const Attempt* earliest = nullptr;
  // A student copy gives no points, but any answer may earn more than a skip.
  const auto worth = [&](const std::string& one) {
    return std::pair(grade_answer(asks.back(), &one).points, one != kNoAnswer);
  };
  for (const Attempt& attempt : record.attempts) {
    const std::vector<std::string> answers = answers_in(attempt.commands);
    const std::string* answer = by_question(questions, answers).back();
    if (answer == nullptr) continue;
    if (earliest == nullptr) earliest = &attempt;
    if (!is_first_answer(attempt, asks.size() - 1, *earliest)) continue;
    if (!out || worth(*answer) > worth(*out)) out = *answer;
  }
  return out;
}

bool has_answers(const std::vector<script::Command>& commands) {
  return !answers_in(commands).empty();
}

}  // namespace orrery::course
