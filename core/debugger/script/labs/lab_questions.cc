#include "script/labs/lab_questions.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <set>

#include "base/seeded_random.h"
#include "base/strings/ascii.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

namespace {

// Formats a value for use inside a sentence, so names and strings get no quotes.
std::string describe_answer(const Value& value, bool is_duration) {
  if (is_duration) return duration_text(Nanos(get<std::int64_t>(value.held)));
  if (const auto* string_value = get_if<std::string>(&value.held)) {
    return string_value->empty() ? "none" : *string_value;
  }
  const auto* list = get_if<std::vector<Value>>(&value.held);
  if (list == nullptr) return to_text(value);
  std::string out;
  for (const Value& item : *list) out += (out.empty() ? "" : ", ") + describe_answer(item, false);
  return out;
}

// The order depends on the world's seed, so that the position of a choice does not give the answer away.
void shuffle(Ask& ask, std::uint64_t seed) {
  const Digest hash = digest_bytes(ask.shuffle_key());
  for (std::size_t i = ask.choices.size(); i > 1; --i) {
    const std::size_t other = below(draw(seed, Purpose::ClientChoice, hash, i), i);
    ask.swap_choices(i - 1, other);
  }
}

// Normalizes a typed answer: case, width, quotes, separators and the order of list items do not matter.
std::set<std::string> items_of(std::string_view text) {
  std::set<std::string> out;
  std::string item;
  for (const char c : half_width(text) + " ") {
    const bool is_between = c == ' ' || c == ',' || c == '"' || c == '\'';
    if (!is_between) item += lower_case(c);
    if (is_between && !item.empty()) out.insert(std::exchange(item, {}));
  }
  return out;
}

constexpr std::string_view kKeptBack =
    "This student copy has no answers. The teacher's copy checks yours with `orrery grade`.";

std::string right_answer(const Ask& ask) {
  return ask.query.empty() ? text("{}) {}", ask.right, ask.choices[ask.right - 1]) : ask.found;
}

std::string verdict_on_answer(const PosedQuestion& posed) {
  const std::string answer = right_answer(posed.ask);
  if (!posed.answer) return "The answer is " + answer;
  if (is_right(posed.ask, *posed.answer)) return "Correct: " + answer;
  return "Incorrect. The answer is " + answer;
}

void report_answer(Interpreter& on, const PosedQuestion& posed) {
  const Ask& ask = posed.ask;
  if (!ask.is_revealed()) {
    on.say(Piece::Kind::Say, std::string(kKeptBack) + "\n");
    return;
  }
  const std::string verdict = verdict_on_answer(posed);
  on.say(Piece::Kind::Say, verdict + "\n");
  on.say(Piece::Kind::Say, ask.explanation.empty() ? "" : ask.explanation + "\n");
}

Result<void> reveal_search_target(const Interpreter& on, Ask& ask) {
  const auto value = evaluate(ask.query, on.terms(ask.query));
  if (!value) {
    return fail(Errc::Expectation,
                text("cannot evaluate {}: {}", to_text(ask.query), value.error().detail));
  }
  const auto filling = parse_filling(to_text(ask.query));
  ask.found = describe_answer(*value, filling && filling->is_duration);
  return {};
}

// Exactly one condition must hold. Anything else is a mistake in the lab.
Result<void> reveal_choice(const Interpreter& on, Ask& ask) {
  std::string both;
  if (ask.conditions.empty()) return {};
  for (std::size_t i = 0; i < ask.choices.size(); ++i) {
    const auto truth = holds(ask.conditions[i], on.terms(ask.conditions[i]));
    if (!truth || !*truth) continue;
    both += text("{}\"{}\"", both.empty() ? "" : " and ", ask.choices[i]);
    if (ask.right != 0) {
      return fail(
          Errc::Expectation,
          "the lab question must have exactly one correct choice, but these are all correct: " +
              both);
    }
    ask.right = static_cast<std::uint32_t>(i + 1);
  }
  if (ask.right != 0) return {};
  return fail(Errc::Expectation,
              "the lab question must have one correct choice, but none is correct in the cluster's "
              "current state");
}

}  // namespace

// Accepts "2" or "2) n1 leads". The text wins over the number, because a student copy orders the choices differently.
std::uint32_t choice_of(const Ask& ask, std::string_view answer) {
  constexpr std::string_view kBetween = ") ";
  const std::string narrow = half_width(answer);
  if (std::ranges::all_of(narrow, is_digit)) answer = narrow;
  std::uint32_t choice = 0;
  const auto read = std::from_chars(answer.data(), answer.data() + answer.size(), choice);
  if (read.ec != std::errc{}) return 0;
  answer.remove_prefix(static_cast<std::size_t>(read.ptr - answer.data()));
  if (answer.starts_with(kBetween)) {
    const std::uint32_t named = ask.choice_with(answer.substr(kBetween.size()));
    if (named != 0) return named;
  } else if (!answer.empty()) {
    return 0;
  }
  return choice <= ask.choices.size() ? choice : 0;
}

bool is_right(const Ask& ask, std::string_view answer) {
  return points_for(ask, answer) == ask.points;
}

std::uint32_t points_for(const Ask& ask, std::string_view answer) {
  if (ask.query.empty()) {
    return ask.right != 0 && choice_of(ask, answer) == ask.right ? ask.points : 0;
  }
  const std::set<std::string> given = items_of(answer);
  // `blame` may accept either of two steps.
  const std::set<std::string> right = items_of(ask.found);
  const bool is_either =
      right.contains("or") && holds_alternative<Literal>(ask.query.nodes.front().what);
  if (is_either && given.size() == 1 && !given.contains("or") && right.contains(*given.begin()))
    return ask.points;
  std::vector<std::string> mistakes;
  std::ranges::set_symmetric_difference(given, right, std::back_inserter(mistakes));
  if (!ask.is_revealed() || given.empty()) return 0;
  return ask.points - std::min(static_cast<std::uint32_t>(mistakes.size()), ask.points);
}

Result<std::string> fill_in_values(const Interpreter& on, std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t open = std::min(text.find('{'), text.size());
    const std::size_t close = std::min(text.find('}', open), text.size());
    out += text.substr(0, open);
    text.remove_prefix(open);
    if (text.empty()) break;
    const std::size_t size = close - open;
    const auto filling = size < 2 || size == text.size() ? fail(Errc::Syntax, "no braces")
                                                         : parse_filling(text.substr(1, size - 1));
    if (!filling) {
      out += text.front();
      text.remove_prefix(1);
      continue;
    }
    const auto value = evaluate(filling->expression, on.terms(filling->expression));
    if (!value) return fail(value.error());
    out += describe_answer(*value, filling->is_duration);
    text.remove_prefix(size + 1);
  }
  return out;
}

Result<void> LabQuestion::pose_written(Interpreter& on, const Ask& written) {
  Ask ask = written;
  std::vector<std::string*> texts{&ask.question};
  for (std::string& choice : ask.choices) texts.push_back(&choice);
  for (std::string& original : ask.original) texts.push_back(&original);
  // Otherwise the explanation is filled in at `reveal`, with the values of that moment.
  if (ask.is_revealed()) texts.push_back(&ask.explanation);
  for (std::string* one : texts) {
    auto message = fill_in_values(on, *one);
    if (!message) return fail(message.error());
    *one = std::move(*message);
  }
  // Braces inside a condition are evaluated now, when the question is asked.
  std::vector<Expression*> judges{&ask.query};
  for (Expression& condition : ask.conditions) judges.push_back(&condition);
  for (Expression* one : judges) {
    auto begun = script::with_start_values(*one, WorldTerms(on.world()));
    if (!begun) return fail(begun.error());
    *one = std::move(*begun);
  }
  if (!ask.conditions.empty()) shuffle(ask, on.world().config().seed);
  pose(on, std::move(ask));
  return {};
}

void LabQuestion::pose(Interpreter& on, Ask ask) {
  posed_ = PosedQuestion{.ask = ask, .answer = {}};
  on.demand(std::move(ask));
}

Result<void> LabQuestion::answer(Interpreter& on, const std::string& answer_text) {
  if (!posed_) return fail(Errc::InvalidState, "there is no lab question to answer at this point");
  const Ask& ask = posed_->ask;
  if (ask.query.empty() && choice_of(ask, answer_text) == 0) {
    return fail(Errc::InvalidArgument,
                text("expected the number of one of the question's choices, from 1 to {}",
                     ask.choices.size()));
  }
  posed_->answer = answer_text;
  if (ask.is_revealed()) {
    report_answer(on, *posed_);
  } else {
    on.say(Piece::Kind::Say, "Your prediction is recorded.\n");
  }
  return {};
}

Result<void> LabQuestion::reveal(Interpreter& on) {
  if (!posed_) return fail(Errc::InvalidState, "there is no lab question to answer at this point");
  Ask& ask = posed_->ask;
  if (!ask.is_revealed()) {
    const auto why = fill_in_values(on, ask.explanation);
    if (!why) return fail(why.error());
    ask.explanation = *why;
    const auto found = ask.query.empty() ? reveal_choice(on, ask) : reveal_search_target(on, ask);
    if (!found) return found;
  }
  report_answer(on, *posed_);
  return {};
}

}  // namespace orrery::script
