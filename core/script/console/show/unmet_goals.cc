#include "script/console/show/unmet_goals.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "explain/narration/list_format.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "script/language/expression/expression_terms.h"

namespace orrery::course {

namespace {

using script::Expression;
using script::Value;

// Children precede their parents, so truncating the node list leaves a complete expression.
void add_conditions(const Expression& goal, script::NodeIndex root, std::vector<Expression>& out) {
  const auto* both = get_if<script::Binary>(&goal.nodes[root].what);
  if (both != nullptr && both->op == script::BinaryOp::And) {
    add_conditions(goal, both->left, out);
    add_conditions(goal, both->right, out);
    return;
  }
  Expression one = goal;
  one.nodes.resize(root + 1);
  out.push_back(std::move(one));
}

// The wording of a term about members: "entries on disk: up to 6 at n2".
struct GoalText {
  std::string_view term;
  std::string_view about;
  std::string_view before = {};  // the value
};

constexpr std::array kFieldLabels{GoalText{"durable", "entries on disk", "up to "},
                                  GoalText{"last", "entries in the log", "up to "},
                                  GoalText{"commit", "committed entries", "up to "},
                                  GoalText{"applied", "applied entries", "up to "},
                                  GoalText{"rev", "revision"},
                                  GoalText{"keys", "number of keys"},
                                  GoalText{"lead", "known leader"},
                                  GoalText{"compacted", "compacted at revision"}};

// Terms that take an argument: "value of hello: 3 at n1".
constexpr std::array kTermsWithArgument{GoalText{"value", "value of "},
                                        GoalText{"exists", "is there a key "},
                                        GoalText{"version", "version of "},
                                        GoalText{"create_revision", "create revision of "},
                                        GoalText{"mod_revision", "mod revision of "},
                                        GoalText{"log_term", "term of entry "},
                                        GoalText{"watchers", "number of watchers, "},
                                        GoalText{"match", "matchIndex of "},
                                        GoalText{"next", "nextIndex of "}};

struct Fact {
  std::string term;
  std::vector<Value> arguments;
};

// One-word strings are written without quotes, like names.
std::string describe_value(std::string_view term, const Value& value) {
  const script::TermRow* row = script::find_term(term);
  if (const auto* truth = get_if<bool>(&value.held)) return *truth ? "yes" : "no";
  const auto* word = get_if<std::string>(&value.held);
  const bool is_name = word != nullptr && row != nullptr && row->result.kind != script::Kind::Text;
  const bool is_plain = word != nullptr && !word->empty() && word->find(' ') == std::string::npos;
  if (!is_name) return is_plain ? *word : script::to_text(value);
  return word->empty() ? "none" : *word;
}

// "value of hello" behind the member whom it is asked of.
std::string requirement_of(const Fact& fact, std::size_t from) {
  std::string more;
  for (std::size_t i = from; i < fact.arguments.size(); ++i) {
    more += (more.empty() ? "" : ", ") + describe_value("value", fact.arguments[i]);
  }
  const auto known = std::ranges::find(kTermsWithArgument, fact.term, &GoalText::term);
  if (known != kTermsWithArgument.end() && !more.empty()) return std::string(known->about) + more;
  return fact.term + (more.empty() ? "" : "(" + more + ")");
}

// Reports the term for every member, grouping those with the same value.
std::string of_members(const Fact& fact, const sim::World& world) {
  std::vector<std::pair<std::string, std::vector<std::string>>> values;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    std::vector<Value> arguments = fact.arguments;
    arguments.front() = Value(script::member_text(no));
    const auto value = script::WorldTerms(world)(fact.term, arguments);
    std::string value_text = value ? describe_value(fact.term, *value) : "unknown";
    auto at = std::ranges::find(values, value_text, [](const auto& one) { return one.first; });
    if (at == values.end()) {
      values.emplace_back(std::move(value_text), std::vector<std::string>());
      at = values.end() - 1;
    }
    at->second.push_back(script::member_text(no));
  }
  const auto known = std::ranges::find(kFieldLabels, fact.term, &GoalText::term);
  const bool is_known = known != kFieldLabels.end() && fact.arguments.size() == 1;
  std::string out = is_known ? std::string(known->about) : requirement_of(fact, 1);
  for (std::size_t i = 0; i < values.size(); ++i) {
    out += text("{} {}{} at {}", i == 0 ? ":" : ",",
                is_known && values[i].first != "unknown" ? known->before : "", values[i].first,
                narration::format_list(values[i].second));
  }
  return out;
}

std::string describe_fact(const Fact& fact, const sim::World& world) {
  const script::TermRow* row = script::find_term(fact.term);
  const script::Kind of = row == nullptr ? script::Kind::None : row->parameters.front();
  if (of == script::Kind::Member && !fact.arguments.empty()) return of_members(fact, world);
  const auto value = script::WorldTerms(world)(fact.term, fact.arguments);
  const bool has_subject = of == script::Kind::Client || of == script::Kind::Watch;
  const auto* subject = has_subject ? get_if<std::string>(&fact.arguments.front().held) : nullptr;
  const std::string what =
      subject == nullptr ? requirement_of(fact, 0) : *subject + "." + requirement_of(fact, 1);
  return value ? text("{} is {}", what, describe_value(fact.term, *value)) : value.error().detail;
}

}  // namespace

std::vector<Expression> conditions_in(const Expression& goal) {
  std::vector<Expression> out;
  add_conditions(goal, goal.root(), out);
  return out;
}

std::string facts_behind(const Expression& condition, const sim::World& world) {
  constexpr std::size_t kMaxFacts = 4;
  std::vector<std::string> facts;
  const script::WorldTerms terms(world);
  const auto listen = [&](std::string_view name, const std::vector<Value>& arguments) {
    if (name != "members" && name != "watches" && name != "clients") {
      std::string fact = describe_fact({.term = std::string(name), .arguments = arguments}, world);
      if (std::ranges::find(facts, fact) == facts.end()) facts.push_back(std::move(fact));
    }
    return terms(name, arguments);
  };
  (void)script::evaluate(condition, listen);
  if (facts.size() > kMaxFacts) facts.erase(facts.begin(), facts.end() - kMaxFacts);
  std::string out = joined(facts, "; ");
  // Do not capitalize a name.
  const bool is_sentence = out.find(' ') != std::string::npos && out.find('.') > out.find(' ');
  if (is_sentence && out.front() >= 'a' && out.front() <= 'z' && out.find('(') > out.find(' ')) {
    out.front() = static_cast<char>(out.front() - 'a' + 'A');
  }
  return out.empty() ? out : out + ".";
}

}  // namespace orrery::course
