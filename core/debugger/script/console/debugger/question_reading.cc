#include "script/console/debugger/question_reading.h"

#include <algorithm>
#include <memory>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/debugger/condition_parts.h"
#include "script/console/interpreter.h"
#include "script/language/expression/evaluate.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/world_facts.h"

namespace orrery::script {
namespace {

// Removes the word from the front, in any case of letters.
bool take_first_word(std::string_view& words, std::string_view word) {
  const std::string_view first = words.substr(0, words.find_first_of(" \t"));
  if (!std::ranges::equal(first, word, {}, lower_case)) return false;
  words = trimmed(words.substr(first.size()));
  return true;
}

// Whether text that does not parse was still meant as an expression. A pasted error may contain one of these signs, but
// not among its first words.
bool is_meant_as_condition(std::string_view words) {
  constexpr std::size_t kFirstWords = 3;
  const std::vector<std::string_view> all = split_fields(words);
  for (std::size_t i = 0; i < std::min(all.size(), kFirstWords); ++i) {
    const bool is_sign = all[i].find_first_not_of("<>=!") == std::string_view::npos;
    if (is_sign || all[i].contains("==")) return true;
  }
  return false;
}

std::vector<NodeIndex> operands_of(const ExpressionNode& node) {
  if (const auto* list = get_if<ListOf>(&node.what)) return list->items;
  if (const auto* term = get_if<StateTerm>(&node.what)) return term->arguments;
  if (const auto* unary = get_if<Unary>(&node.what)) return {unary->operand};
  if (const auto* binary = get_if<Binary>(&node.what)) return {binary->left, binary->right};
  if (const auto* start = get_if<AtStart>(&node.what)) return {start->of};
  return {};
}

// About how often the innermost part is evaluated, up to `limit`. Children precede their parents in the list of nodes.
std::size_t cases_in(const Expression& expression, std::size_t members, std::size_t limit) {
  std::vector<std::size_t> cases;
  for (const ExpressionNode& node : expression.nodes) {
    std::vector<NodeIndex> children = operands_of(node);
    std::size_t times = 1;
    if (const auto* each = get_if<Quantified>(&node.what)) {
      children = {each->body, each->over.value_or(each->body)};
      const auto* list = each->over ? get_if<ListOf>(&expression.nodes[*each->over].what) : nullptr;
      times = std::max<std::size_t>(list != nullptr ? list->items.size() : members, 2);
    }
    std::size_t most = 1;
    for (const NodeIndex child : children) most = std::max(most, cases[child]);
    cases.push_back(std::min(most * times, limit));
  }
  return cases.back();
}

Result<explain::WhyTopic> condition_topic(const Interpreter& run, const Expression& expression,
                                          bool is_denied) {
  // Every replay evaluates the condition many times.
  constexpr std::size_t kMaxCases = 4'000;
  if (cases_in(expression, run.world().member_count(), kMaxCases + 1) > kMaxCases) {
    return fail(
        Errc::InvalidArgument,
        text("the nested quantifiers of this condition have more than {} cases, which is too "
             "many to explain; ask about one of its inner parts",
             kMaxCases));
  }
  const WorldTerms terms = run.terms(expression);
  const Result<bool> value = holds(expression, terms);
  if (!value && value.error().code != Errc::InvalidState) return fail(value.error());
  const bool is_true = value.value_or(false);
  explain::WhyCondition condition{.text = to_text(expression),
                                  .is_true = is_true,
                                  .is_as_expected = is_true == is_denied,
                                  .parts = deciding_parts(expression, terms, indexed_run(run)),
                                  .value_in = {}};
  const auto reads = [&](std::string_view term) { return has_term(expression, term); };
  if (!reads("violations") && !reads("steps") && !reads("var") && !reads("var_number") &&
      !asks_about_history(expression)) {
    condition.value_in = [expression](const sim::World& world) {
      return holds(expression, WorldTerms(world));
    };
  }
  std::string form = (is_denied ? "not " : "") + condition.text;
  return explain::ConditionTopic{
      std::move(form), std::make_shared<const explain::WhyCondition>(std::move(condition))};
}

bool has_any_violation(const Interpreter& run, const ProgressCallback& progress_callback) {
  if (!run.monitor().log().catch_up(run.timeline(), progress_callback)) return false;
  const Expression violated = parse_invariant("violations > 0").value();
  return holds(violated, run.terms(violated)).value_or(false);
}

// A member counts a removed one as a voter until it has applied the removal.
void offer_removed_voters(explain::OfferedQuestions& out, const Interpreter& run) {
  const sim::World& world = run.world();
  for (std::uint32_t gone = 1; gone <= world.member_count(); ++gone) {
    const NodeId id = world.member(gone).id();
    const auto removes_it = [&](const client::Call& call) {
      const auto* removal =
          trace::message_in<rpc::MemberRemoveRequest, rpc::ClusterRequest>(call.request);
      return removal != nullptr && removal->id == id;
    };
    if (!explain::last_call(world, removes_it)) continue;
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      const server::VolatileState* memory = sim::find_running(world, no);
      if (no == gone || memory == nullptr || !memory->raft.cluster().is_voter(id)) continue;
      const Expression counts = parse_invariant(text("n{} in n{}.voters", gone, no)).value();
      const auto topic = condition_topic(run, counts, false);
      if (!topic) continue;
      out.push_back({.topic = *topic,
                     .text = text("Why does n{} still count n{} as a voter?", no, gone),
                     .notability = explain::Notability::Unwanted,
                     .subjects = "voter cluster member membership",
                     .claims = "still count | still think | still list | still voter | still "
                               "member | still cluster | not remove",
                     .names = {text("n{}", no), text("n{}", gone)}});
    }
  }
}

Result<explain::Readings> exact_reading(const Result<explain::WhyTopic>& topic,
                                        const sim::World& world) {
  if (!topic) return fail(topic.error());
  return explain::Readings{explain::Readings::Fit::Exact,
                           {{*topic, "", "why " + explain::to_text(*topic, world)}}};
}

}  // namespace

explain::IndexedRun indexed_run(const Interpreter& run) {
  return {run.timeline(), *run.events()};
}

explain::OfferedQuestions questions_of(const Interpreter& run,
                                       const ProgressCallback& progress_callback) {
  explain::OfferedQuestions out = explain::offered_questions(indexed_run(run), progress_callback);
  offer_removed_voters(out, run);
  if (has_any_violation(run, progress_callback)) {
    out.push_back({.topic = explain::ViolationTopic{},
                   .text = "Why was an invariant violated?",
                   .notability = explain::Notability::Harmful,
                   .subjects = "invariant violation",
                   .claims = "violate | violation | fail | break | broken",
                   .related = "corrupt differ linearizable safety duplicate lose data bug"});
  }
  return out;
}

Result<explain::Readings> read_question(const Interpreter& run, std::string_view typed,
                                        const ProgressCallback& progress_callback) {
  std::string_view words = trimmed(typed);
  take_first_word(words, "why");
  const std::string_view form =
      words.starts_with("key ") ? words : words.substr(0, words.find_last_not_of('?') + 1);
  if (explain::is_topic(run.timeline(), form)) {
    return exact_reading(explain::parse_topic(indexed_run(run), form, progress_callback),
                         run.world());
  }
  std::string_view condition = form;
  const bool is_denied = take_first_word(condition, "not");
  const Result<Expression> expression = parse_invariant(condition);
  if (expression) return exact_reading(condition_topic(run, *expression, is_denied), run.world());
  if (is_denied && is_meant_as_condition(condition)) return fail(expression.error());
  return explain::filter_questions(questions_of(run, progress_callback), run.world(), words);
}

}  // namespace orrery::script
