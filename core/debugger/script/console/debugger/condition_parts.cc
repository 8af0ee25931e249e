#include "script/console/debugger/condition_parts.h"

#include <algorithm>
#include <optional>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "script/language/expression/evaluate.h"
#include "script/language/expression/expression_terms.h"
#include "sim/world_lookups.h"
#include "why/question/world_facts.h"

namespace orrery::script {
namespace {

using explain::WhyTopic;
using Topics = std::vector<WhyTopic>;

// Children precede their parents, so cutting the list of nodes leaves a whole expression.
Expression subexpression(Expression whole, NodeIndex root) {
  whole.nodes.resize(root + 1);
  return whole;
}

// Replaces the variable with a value, except inside a quantifier that binds the name again.
void bind_variable(Expression& expression, NodeIndex at, const std::string& name,
                   const Literal& value) {
  auto& node = expression.nodes[at].what;
  std::vector<NodeIndex> children;
  if (const auto* list = get_if<ListOf>(&node)) children = list->items;
  if (const auto* term = get_if<StateTerm>(&node)) children = term->arguments;
  if (const auto* unary = get_if<Unary>(&node)) children = {unary->operand};
  if (const auto* binary = get_if<Binary>(&node)) children = {binary->left, binary->right};
  if (const auto* start = get_if<AtStart>(&node)) children = {start->of};
  if (const auto* inner = get_if<Quantified>(&node)) {
    if (inner->over) children.push_back(*inner->over);
    if (inner->variable != name) children.push_back(inner->body);
  }
  for (const NodeIndex child : children) bind_variable(expression, child, name, value);
  if (const auto* variable = get_if<Variable>(&node); variable != nullptr && variable->name == name)
    node = value;
}

bool is_term_among(std::string_view term, std::string_view list) {
  return std::ranges::count(split_fields(list), term) > 0;
}

// A term that a comparison read.
struct ReadTerm {
  std::string name;
  std::vector<Value> arguments;
  Result<Value> value;
  bool is_too_low = false;  // its side of the comparison would have to rise to change the result
  Value other_side = {};

  std::string argument(std::size_t at) const {
    const auto* word = at < arguments.size() ? get_if<std::string>(&arguments[at].held) : nullptr;
    return word == nullptr ? "" : *word;
  }
};

std::string value_of_kind(const Value& value, Type type) {
  constexpr std::size_t kMaxValueCharacters = 60;
  if (const auto* items = get_if<std::vector<Value>>(&value.held)) {
    std::vector<std::string> words;
    words.reserve(items->size());
    for (const Value& item : *items) words.push_back(value_of_kind(item, {type.element}));
    return "[" + narration::cut(joined(words, ", "), kMaxValueCharacters) + "]";
  }
  const auto* number = get_if<std::int64_t>(&value.held);
  if (number != nullptr && type.kind == Kind::Duration) return narration::time_text(Nanos(*number));
  const auto* word = get_if<std::string>(&value.held);
  if (word == nullptr || type.kind == Kind::Text)
    return narration::cut(to_text(value), kMaxValueCharacters);
  return word->empty() ? "none" : *word;
}

// `n2.value("k") is "v"`
std::string term_text(const ReadTerm& term) {
  if (!term.value) return term.value.error().detail;
  const TermRow& row = *find_term(term.name);
  const Kind first = term.arguments.empty() ? Kind::None : row.parameters.front();
  const bool has_subject = first == Kind::Member || first == Kind::Client || first == Kind::Watch;
  std::vector<std::string> arguments;
  for (std::size_t i = has_subject ? 1 : 0; i < term.arguments.size(); ++i)
    arguments.push_back(value_of_kind(term.arguments[i], {row.parameters[i]}));
  return text("{}{}{} is {}", has_subject ? term.argument(0) + "." : "", term.name,
              arguments.empty() ? "" : "(" + joined(arguments, ", ") + ")",
              value_of_kind(*term.value, row.result));
}

// -- the things behind a term

Topics behind_leadership(const ReadTerm& term, const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  const auto* compared = get_if<std::string>(&term.other_side.held);
  const std::string other = compared == nullptr ? "" : *compared;
  const bool is_role = term.name == "role";
  const std::uint32_t named = member_number(world, is_role ? term.argument(0) : other);
  if (leader == 0) return {explain::ElectionTopic{}};
  if (term.name == "term" && term.is_too_low) return {explain::LeaderStayedTopic{}};
  if (term.name == "leader" && compared != nullptr && (other.empty() || named == leader))
    return {explain::LeaderStayedTopic{leader}};
  if (is_role && named == leader) return {explain::LeaderStayedTopic{leader}};
  if (named != 0 && named != leader && (term.name == "leader" || other == "leader"))
    return {explain::CandidateTopic{named}};
  if (is_role || term.name == "lead")
    return {explain::MemberStateTopic{member_number(world, term.argument(0))}};
  return {explain::ElectionTopic{}};
}

Topics parsed_topics(const explain::IndexedRun& run, const std::string& form) {
  const auto topic = explain::parse_topic(run, form);
  return topic ? Topics{*topic} : Topics{};
}

// The first entry that the member lacks, or else a request that has not added one.
Topics behind_progress(const ReadTerm& term, const explain::IndexedRun& run, std::uint32_t member) {
  const sim::World& world = run.timeline.world();
  if (term.name == "match" || term.name == "next") member = member_number(world, term.argument(1));
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return {explain::MemberStateTopic{member}};
  if (!term.is_too_low) return {};
  const Index reached = term.name == "commit" ? memory->raft.log().committed() : memory->applied;
  Topics out{explain::EntryTopic{.index = reached + 1, .member = member}};
  const explain::FoundCall failed = explain::last_call(world, [](const client::Call& call) {
    return narration::is_write(call.request) && (!call.answer || call.answer->error);
  });
  if (failed) out.emplace_back(explain::RequestTopic{failed.client, failed.number});
  return out;
}

Topics behind_member_term(const ReadTerm& term, const explain::IndexedRun& run) {
  const sim::World& world = run.timeline.world();
  const std::string& name = term.name;
  const std::uint32_t member = member_number(world, term.argument(0));
  if (member == 0) return term.argument(0).empty() ? Topics{explain::ElectionTopic{}} : Topics{};
  if (!world.member(member).up() || name == "status") return {explain::MemberStateTopic{member}};
  if (is_term_among(name, "role term vote lead")) return behind_leadership(term, world);
  if (is_of_key(name)) return {explain::KeyTopic{term.argument(1), member}};
  if (is_term_among(name, "alarms db_size db_size_in_use")) return {explain::FileSizeTopic{member}};
  if (name == "compacted") return {explain::CompactionTopic{member}};
  if (name == "first") return {explain::SnapshotTopic{member}};
  if (name == "ttl") return parsed_topics(run, "lease " + quoted(term.argument(1)));
  const auto* id = get_if<std::string>(&term.other_side.held);
  if (name == "leases") return parsed_topics(run, id == nullptr ? "lease" : "lease " + quoted(*id));
  if (is_term_among(name,
                    "last durable commit applied consistent consistent_index match next rev "
                    "revision keys auth_revision"))
    return behind_progress(term, run, member);
  return {};
}

Topics behind_client_term(const ReadTerm& term, const sim::World& world) {
  const std::uint32_t no = client_number(term.argument(0));
  const client::Client* client = sim::find_client(world, no);
  if (client == nullptr) return {};
  const Blob key(term.argument(1));
  const bool is_of_put = term.name == "wrote" || term.name == "latency";
  const bool is_of_open =
      (term.name == "calls" || term.name == "answers") && !client->open_calls().empty();
  explain::RequestTopic last{.client = no};
  for (const auto& [number, call] : client->calls()) {
    const auto* get = get_if<rpc::RangeRequest>(&call.request);
    const bool has_key =
        is_of_put ? explain::writes_into(call.request, key, {}) : get != nullptr && get->key == key;
    if ((key.empty() || has_key) && call.answer.has_value() != is_of_open) last.call = number;
  }
  if (last.call == 0) return {};
  if (term.name == "latency") return {explain::SlowRequestTopic{last}};
  return {last};
}

Topics behind_term(const ReadTerm& term, const explain::IndexedRun& run) {
  if (term.name == "leader") return behind_leadership(term, run.timeline.world());
  const Kind subject =
      term.arguments.empty() ? Kind::None : find_term(term.name)->parameters.front();
  if (subject == Kind::Client) return behind_client_term(term, run.timeline.world());
  if (subject == Kind::Member ||
      (subject == Kind::Watch && member_number(run.timeline.world(), term.argument(0)) != 0))
    return behind_member_term(term, run);
  if (subject != Kind::Watch) return {};
  // A lock's watch is a detail of its contender.
  Topics named = parsed_topics(run, quoted(term.argument(0)));
  if (!named.empty() && holds_alternative<explain::LockTopic>(named.front())) return named;
  const bool lacks_event =
      term.is_too_low && is_term_among(term.name, "events revision revisions values");
  return parsed_topics(run, (lacks_event ? "no event " : "watch ") + quoted(term.argument(0)));
}

// -- the parts

// Lists are compared by their lengths.
std::optional<std::int64_t> magnitude_of(const Result<Value>& value) {
  if (!value) return std::nullopt;
  if (const auto* items = get_if<std::vector<Value>>(&value->held))
    return static_cast<std::int64_t>(items->size());
  const auto* number = get_if<std::int64_t>(&value->held);
  return number == nullptr ? std::nullopt : std::optional(*number);
}

class PartFinder {
 public:
  PartFinder(const WorldTerms& terms, const explain::IndexedRun& run) : terms_(terms), run_(run) {}

  void add_parts_of(const Expression& condition) {
    const auto& root = condition.nodes.back().what;
    const auto* unary = get_if<Unary>(&root);
    const auto* binary = get_if<Binary>(&root);
    const auto* quantified = get_if<Quantified>(&root);
    if (unary != nullptr) {
      add_parts_of(subexpression(condition, unary->operand));
    } else if (binary != nullptr && (binary->op == BinaryOp::And || binary->op == BinaryOp::Or)) {
      add_deciding(
          {subexpression(condition, binary->left), subexpression(condition, binary->right)},
          condition);
    } else if (const auto cases = quantified == nullptr ? std::vector<Expression>()
                                                        : cases_of(condition, *quantified);
               !cases.empty()) {
      add_deciding(cases, condition);
    } else {
      add_part(binary == nullptr ? terms_read_by(condition) : terms_compared(condition, *binary));
    }
  }

  std::vector<explain::ConditionPart> take() { return std::move(parts_); }

 private:
  // An operand decides if it has the value of the whole, or has none.
  void add_deciding(const std::vector<Expression>& operands, const Expression& whole) {
    const Result<bool> value = holds(whole, terms_);
    for (const Expression& operand : operands) {
      const Result<bool> own = holds(operand, terms_);
      if (value ? own && *own == *value : !own) add_parts_of(operand);
    }
  }

  std::vector<Expression> cases_of(const Expression& condition,
                                   const Quantified& quantified) const {
    const Result<Value> over = quantified.over
                                   ? evaluate(subexpression(condition, *quantified.over), terms_)
                                   : terms_("members", {});
    std::vector<Expression> out;
    if (!over) return out;
    for (const Value& item : get<std::vector<Value>>(over->held)) {
      out.push_back(subexpression(condition, quantified.body));
      bind_variable(out.back(), quantified.body, quantified.variable, {.value = item});
    }
    return out;
  }

  std::vector<ReadTerm> terms_read_by(const Expression& side) const {
    std::vector<ReadTerm> out;
    (void)evaluate(side, [&](std::string_view name, const std::vector<Value>& arguments) {
      out.push_back(
          {.name = std::string(name), .arguments = arguments, .value = terms_(name, arguments)});
      return out.back().value;
    });
    // These only say of whom the other terms are read.
    if (out.size() > 1) {
      const auto is_subject = [](const ReadTerm& one) {
        return is_term_among(one.name, "members clients watches leader");
      };
      if (!std::ranges::all_of(out, is_subject)) std::erase_if(out, is_subject);
    }
    return out;
  }

  // The side that is too low comes first, because it is usually the one that lags.
  std::vector<ReadTerm> terms_compared(const Expression& comparison, const Binary& binary) const {
    const Expression left = subexpression(comparison, binary.left);
    const Expression right = subexpression(comparison, binary.right);
    const Result<Value> left_value = evaluate(left, terms_);
    const Result<Value> right_value = evaluate(right, terms_);
    const auto a = magnitude_of(left_value);
    const auto b = magnitude_of(right_value);
    const bool tie_is_high = binary.op == BinaryOp::Less || binary.op == BinaryOp::GreaterEqual;
    bool is_left_low = !a || !b || *a < *b || (*a == *b && !tie_is_high);
    if (binary.op == BinaryOp::In) is_left_low = holds(comparison, terms_).value_or(false);
    std::vector<ReadTerm> out;
    for (const bool is_left : {is_left_low, !is_left_low}) {
      for (ReadTerm& term : terms_read_by(is_left ? left : right)) {
        term.is_too_low = is_left == is_left_low;
        term.other_side = (is_left ? right_value : left_value).value_or(Value());
        out.push_back(std::move(term));
      }
    }
    return out;
  }

  void add_part(const std::vector<ReadTerm>& terms) {
    constexpr std::size_t kMaxTermsNamed = 7;
    std::vector<std::string> values;
    explain::ConditionPart part;
    for (const ReadTerm& term : terms) {
      std::string value = term_text(term);
      if (values.size() == kMaxTermsNamed || std::ranges::count(values, value) > 0) continue;
      values.push_back(std::move(value));
      for (WhyTopic& topic : behind_term(term, run_)) part.behind.push_back(std::move(topic));
    }
    if (!values.empty()) part.values = narration::format_list(values);
    parts_.push_back(std::move(part));
  }

  const WorldTerms& terms_;
  explain::IndexedRun run_;
  std::vector<explain::ConditionPart> parts_;
};

}  // namespace

std::vector<explain::ConditionPart> deciding_parts(const Expression& condition,
                                                   const WorldTerms& terms,
                                                   const explain::IndexedRun& run) {
  PartFinder finder(terms, run);
  finder.add_parts_of(condition);
  return finder.take();
}

}  // namespace orrery::script
