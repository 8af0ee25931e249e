#include "real_etcd/confirm/go_conditions.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/text.h"

namespace orrery::real_etcd {
namespace {

struct GoTerm {
  std::string_view name;
  std::string_view code;          // $ stands for the arguments
  std::string_view element = {};  // of a list: its Go type
  std::size_t with_revision = 0;  // the number of arguments if an optional revision is given
};

constexpr std::array kGoTerms{
    GoTerm{"leader", "c.leader()"},
    GoTerm{"members", "c.members()", "string"},
    GoTerm{"status", "c.state($)"},
    GoTerm{"rev", "c.everything($).Header.Revision"},
    GoTerm{"keys", "c.everything($).Count"},
    GoTerm{"exists", "(c.get($).Version > 0)", "", 3},
    GoTerm{"value", "string(c.get($).Value)", "", 3},
    GoTerm{"version", "c.get($).Version", "", 3},
    GoTerm{"create_revision", "c.get($).CreateRevision", "", 3},
    GoTerm{"mod_revision", "c.get($).ModRevision", "", 3},
    GoTerm{"hashkv", "int64(c.hashKV($).Hash)", "", 2},
    GoTerm{"compacted", "c.hashKV($, 0).CompactRevision"},
    GoTerm{"member_list", "c.memberList($, false)", "string"},
    GoTerm{"listed_learners", "c.memberList($, true)", "string"},
    GoTerm{"leases", "c.leaseList($)", "string"},
    GoTerm{"alarms", "c.alarms($)", "string"},
    GoTerm{"error", "c.errors[$]"},
    GoTerm{"events", "int64(len(c.received($).revisions))"},
    GoTerm{"revisions", "c.received($).revisions", "int64"},
    GoTerm{"values", "c.received($).values", "string"},
    GoTerm{"canceled", "c.received($).canceled"},
    GoTerm{"count", "int64(len($))"},
    GoTerm{"min", "slices.Min($)"},
    GoTerm{"max", "slices.Max($)"},
};

class GoConditionWriter {
 public:
  explicit GoConditionWriter(const script::Expression& expression) : expression_(expression) {}

  std::string at(script::NodeIndex index) {
    return visit([&](const auto& node) { return of(node); }, expression_.nodes[index].what);
  }

  // The first part that could not be translated, if any.
  const std::string& unknown() const { return unknown_; }

 private:
  template <class Node>
  const Node* node_at(script::NodeIndex index) const {
    return get_if<Node>(&expression_.nodes[index].what);
  }

  std::string refuse(std::string_view what) {
    if (unknown_.empty()) unknown_ = what;
    return {};
  }

  std::string all_of(const std::vector<script::NodeIndex>& indexes) {
    std::vector<std::string> out;
    out.reserve(indexes.size());
    for (const script::NodeIndex index : indexes) out.push_back(at(index));
    return joined(out, ", ");
  }

  // The Go type of a list term's elements; empty for any other node.
  std::string_view element_of(script::NodeIndex index) const {
    const auto* term = node_at<script::StateTerm>(index);
    if (term == nullptr) return {};
    const auto* row = std::ranges::find(kGoTerms, term->name, &GoTerm::name);
    return row == kGoTerms.end() ? std::string_view() : row->element;
  }

  std::string list_at(script::NodeIndex index, std::string_view element) {
    const auto* list = node_at<script::ListOf>(index);
    return list == nullptr ? at(index) : text("[]{}{{{}}}", element, all_of(list->items));
  }

  // The framework does not tell why a process has ended.
  static std::string of(const script::Literal& literal) {
    const auto* word = get_if<std::string>(&literal.value.held);
    if (word == nullptr) return script::to_text(literal.value);
    return quoted(literal.is_word && *word == "panicked" ? "down" : *word);
  }

  static std::string of(const script::Variable& variable) { return variable.name; }
  std::string of(const script::ListOf& /*list*/) { return refuse("a list in this place"); }
  std::string of(const script::Eventually& eventually) { return at(eventually.body); }
  std::string of(const script::AtStart& start) { return at(start.of); }

  std::string of(const script::StateTerm& term) {
    const auto* row = std::ranges::find(kGoTerms, term.name, &GoTerm::name);
    if (row == kGoTerms.end()) return refuse(text("`{}`", term.name));
    std::string arguments = all_of(term.arguments);
    if (term.arguments.size() < row->with_revision) arguments += ", 0";
    std::string code(row->code);
    const std::size_t mark = code.find('$');
    return mark == std::string::npos ? code : code.replace(mark, 1, arguments);
  }

  std::string operand(script::NodeIndex index) {
    return node_at<script::Binary>(index) == nullptr ? at(index) : text("({})", at(index));
  }

  std::string of(const script::Unary& unary) {
    return (unary.op == script::UnaryOp::Not ? "!" : "-") + operand(unary.operand);
  }

  std::string of(const script::Binary& binary) {
    using enum script::BinaryOp;
    std::string_view element = element_of(binary.left);
    if (element.empty()) element = element_of(binary.right);
    if (binary.op == In) return text("slices.Contains({}, {})", at(binary.right), at(binary.left));
    if (!element.empty()) {
      return text("{}slices.Equal({}, {})", binary.op == NotEqual ? "!" : "",
                  list_at(binary.left, element), list_at(binary.right, element));
    }
    std::string_view symbol = script::symbol_of(binary.op);
    if (binary.op == And || binary.op == Or) symbol = binary.op == And ? "&&" : "||";
    return text("{} {} {}", operand(binary.left), symbol, operand(binary.right));
  }

  std::string of(const script::Quantified& all) {
    if (all.quantity != script::Quantity::All && all.quantity != script::Quantity::Any) {
      return refuse("count() or member() of a condition");
    }
    const std::string_view element = all.over ? element_of(*all.over) : "string";
    const std::string_view negation = all.quantity == script::Quantity::All ? "!" : "";
    return text("{0}slices.ContainsFunc({1}, func({2} {3}) bool {{ return {0}{4} }})", negation,
                all.over ? at(*all.over) : "c.members()", all.variable, element,
                negation.empty() ? at(all.body) : operand(all.body));
  }

  const script::Expression& expression_;
  std::string unknown_;
};

}  // namespace

Result<std::string> go_condition(const script::Expression& condition) {
  GoConditionWriter writer(condition);
  std::string code = writer.at(condition.root());
  if (writer.unknown().empty()) return code;
  return fail(Errc::Unsupported, text("Orrery cannot write {} in Go", writer.unknown()));
}

}  // namespace orrery::real_etcd
