// Reads the text of a goal, and refuses one that no run could meet. A search for a typo would otherwise end with "not
// found", which reads like a result.
#include <algorithm>
#include <array>
#include <optional>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "base/uncoded_errors.h"
#include "script/console/show/history_terms.h"
#include "script/console/show/known_messages.h"
#include "script/language/expression/evaluate.h"
#include "script/language/expression/term_suggestions.h"
#include "search/outcomes/goal.h"
#include "sim/world_lookups.h"

namespace orrery::outcomes {
namespace {

using script::MessageKind;

bool has_part(std::string_view whole, std::string_view part) {
  return whole.contains(part);
}

// -- The text

const GoalRow* nearest_symptom(std::string_view goal) {
  constexpr std::size_t kLongestName = 40;
  if (goal.size() > kLongestName) return nullptr;
  const std::string words = script::message_words(goal);
  for (const GoalRow& row : symptom_rows()) {
    const std::string name = script::message_words(row.name);
    if (letters_apart(words, name) <= 1 || std::ranges::is_permutation(words, name)) return &row;
  }
  return nullptr;
}

bool looks_like_condition(std::string_view goal) {
  constexpr std::array kSigns{"==", "!=", "(\"", " < ", " > ", " <= ", " >= ", ") and ", ") or "};
  const std::string_view subject = goal.substr(0, goal.find('.'));
  return std::ranges::any_of(kSigns, [&](const char* one) { return has_part(goal, one); }) ||
         (has_part(goal, "=") && !has_part(goal, "rpc error")) ||
         script::kind_by_name(subject) != script::Kind::None ||
         (!has_part(goal, " ") && script::nearest_term(goal, script::Kind::None) != nullptr);
}

// Scenario shows an error with its write's effect after a semicolon, and a user may ask for both.
Goal error_goal(const std::string& written) {
  using enum trace::WriteEffect;
  Goal out{.kind = Goal::Kind::Error, .text = written, .message = written};
  for (const trace::WriteEffect effect : {Taken, Possible, Never}) {
    const std::string suffix =
        to_text(result::ClientResult{.kind = result::ClientResult::Kind::Failed, .effect = effect});
    if (!written.ends_with(suffix)) continue;
    out.message.resize(written.size() - suffix.size());
    out.effect = effect;
  }
  return out;
}

// The text may be a part of a client's error, or a whole line of a report with an error in it.
bool is_client_error(std::string_view goal) {
  if (script::can_print(MessageKind::ClientError, without_grpc_wrapper(goal))) return true;
  const auto is_quoted = [&](std::string_view error) {
    const std::size_t at = error.empty() ? std::string_view::npos : goal.find(error);
    // "request timed out" is another error than "request timed out, possibly due to ...".
    return at != std::string_view::npos && !goal.substr(at + error.size()).starts_with(", ");
  };
  return std::ranges::any_of(script::simulated_errors(), is_quoted) ||
         is_quoted(kContextDeadline) ||
         is_quoted(script::message_within(MessageKind::ClientError, goal));
}

Result<Goal> goal_for_message(MessageKind kind, const std::string& pattern) {
  std::string condition =
      text("{}({})", kind == MessageKind::Log ? "logged" : "fails_verify", quoted(pattern));
  auto parsed = script::parse_invariant(condition);
  if (!parsed) return fail(parsed.error());
  return Goal{Goal::Kind::Condition, std::move(condition), *std::move(parsed)};
}

// A report's numbers and IDs will not recur in the simulator, so only the wording of its line counts.
std::optional<Result<Goal>> message_goal(const std::string& goal) {
  constexpr std::array kOfServer{MessageKind::Assertion, MessageKind::Log};
  if (has_part(goal, "(\"") && !goal.starts_with('{')) return std::nullopt;
  const bool is_plain = !looks_like_condition(goal);
  const bool is_error =
      is_plain && has_part(goal, " ") && is_client_error(error_goal(goal).message);
  for (const MessageKind kind : kOfServer) {
    const std::string whole = script::message_within(kind, goal);
    // A member may log the very error that its client gets.
    if (!whole.empty() && !(is_error && is_client_error(whole)))
      return goal_for_message(kind, whole);
  }
  if (is_error) return error_goal(goal);
  const std::string wording = script::without_values(goal);
  if (is_plain && script::can_print(MessageKind::Log, wording))
    return goal_for_message(MessageKind::Log, wording);
  if (has_part(goal, " ") && split_fields(script::message_words(wording)).size() > 2 &&
      script::can_print(MessageKind::Assertion, wording))
    return goal_for_message(MessageKind::Assertion, wording);
  return std::nullopt;
}

Error unknown_goal(const std::string& goal, const Error& as_condition) {
  const bool is_call =
      has_part(goal, "(") && !has_part(goal, " (") && split_fields(goal).size() < 4;
  if (looks_like_condition(goal) || is_call || !has_part(goal, " ")) {
    return {Errc::Syntax, text("expected a symptom such as stale-read, a message or a condition; "
                               "as a condition: {}",
                               scenario::message_of(as_condition))};
  }
  const std::string meant = script::nearest_message(
      {MessageKind::Log, MessageKind::Assertion, MessageKind::ClientError}, goal);
  return {
      Errc::Syntax,
      text("no simulated client or member can print {}; {}", excerpt(goal),
           meant.empty()
               ? R"(name a symptom such as stale-read, or a condition such as `not exists("k")`)"
               : text("did you mean {}?", quoted(meant)))};
}

// -- The parts of a condition. Evaluating it would not reach them all, because `and` and `or` stop early.

const std::string* text_at(const script::Expression& condition, script::NodeIndex index) {
  const auto* literal = get_if<script::Literal>(&condition.nodes[index].what);
  return literal == nullptr ? nullptr : get_if<std::string>(&literal->value.held);
}

Result<void> check_subject(const script::Expression& condition, const script::StateTerm& term,
                           const sim::World& end) {
  const std::string* name =
      term.arguments.empty() ? nullptr : text_at(condition, term.arguments[0]);
  if (name == nullptr || name->empty()) return {};
  if (term.name == "violations")
    return script::WorldTerms(end)(term.name, {*name}).transform([](const script::Value&) {});
  const script::Kind kind = script::find_term(term.name)->parameters.front();
  const bool is_member = *name == "leader" || script::member_number(end, *name) != 0;
  const bool exists =
      kind == script::Kind::Client
          ? sim::find_client(end, script::client_number(*name)) != nullptr
          : is_member || (kind == script::Kind::Watch && script::client_of_watch(end, *name) != 0);
  const bool is_party =
      kind == script::Kind::Member || kind == script::Kind::Client || kind == script::Kind::Watch;
  if (exists || !is_party) return {};
  return fail(Errc::InvalidArgument, text("the goal asks about {}, but the scenario has no such {}",
                                          *name, script::to_text(script::Type{kind}).substr(2)));
}

// `at` is compared with the text at `other`, or searched for it.
Result<void> check_compared_text(const script::Expression& condition, script::NodeIndex at,
                                 script::NodeIndex other) {
  const auto* term = get_if<script::StateTerm>(&condition.nodes[at].what);
  const std::string* value = text_at(condition, other);
  if (term == nullptr || value == nullptr || value->empty()) return {};
  const script::Type type = script::find_term(term->name)->result;
  const bool is_word = type.kind == script::Kind::Status || type.kind == script::Kind::Role ||
                       type.kind == script::Kind::Pool;
  if (is_word && !script::is_word_of(type.kind, *value))
    return fail(Errc::InvalidArgument, text("{} is not {}", excerpt(*value), to_text(type)));
  if (term->name != "error" || is_client_error(*value)) return {};
  const std::string meant = script::nearest_message({MessageKind::ClientError}, *value);
  return fail(Errc::InvalidArgument,
              text("no simulated client can get the error {}{}", excerpt(*value),
                   meant.empty() ? "" : text("; did you mean {}?", quoted(meant))));
}

Result<void> check_parts(const script::Expression& condition, const sim::World& end) {
  Result<void> checked = script::check_messages_in(condition, end);
  for (const script::ExpressionNode& node : condition.nodes) {
    const auto* term = get_if<script::StateTerm>(&node.what);
    const auto* binary = get_if<script::Binary>(&node.what);
    if (checked && term != nullptr) checked = check_subject(condition, *term, end);
    if (checked && binary != nullptr)
      checked = check_compared_text(condition, binary->left, binary->right);
    if (checked && binary != nullptr)
      checked = check_compared_text(condition, binary->right, binary->left);
  }
  return checked;
}

}  // namespace

Result<Goal> parse_goal(const std::string& written) {
  const std::string goal(trimmed(written));
  const auto symptom = std::ranges::find(symptom_rows(), goal, &GoalRow::name);
  if (symptom != symptom_rows().end()) return Goal{symptom->kind, goal};
  if (goal == kFailedCheck) return Goal{Goal::Kind::FailedCheck, goal};
  auto condition = script::parse_invariant(goal);
  if (condition) return Goal{Goal::Kind::Condition, goal, *std::move(condition)};
  if (const GoalRow* meant = nearest_symptom(goal)) {
    return fail(Errc::Syntax,
                text("there is no symptom {}; did you mean {}?", excerpt(goal), meant->name));
  }
  const bool has_wording = script::message_words(script::without_values(goal)).size() > 1;
  if (auto message = has_wording ? message_goal(goal) : std::nullopt) return *std::move(message);
  return fail(unknown_goal(goal, condition.error()));
}

Result<void> check_goal(const Goal& goal, const Baseline& baseline) {
  if (baseline.player().witness().started().empty())
    return fail(Errc::InvalidState, "the scenario has no request yet; add one, such as `put a 1`");
  const auto symptom = std::ranges::find(symptom_rows(), goal.kind, &GoalRow::kind);
  if (symptom != symptom_rows().end() && !fits(*symptom, baseline)) {
    return fail(Errc::InvalidState,
                text("{} needs {} in the scenario", symptom->name, symptom->needs));
  }
  if (goal.kind != Goal::Kind::Condition) return {};
  if (auto checked = check_parts(goal.condition, baseline.player().world()); !checked)
    return checked;
  const auto value = script::holds(goal.condition, baseline.player().run().terms(goal.condition));
  if (value || value.error().code == Errc::InvalidState) return {};
  return fail(Errc::InvalidArgument, text("the goal has no value at the scenario's end: {}",
                                          scenario::message_of(value.error())));
}

}  // namespace orrery::outcomes
