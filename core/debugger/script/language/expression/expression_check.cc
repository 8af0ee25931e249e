#include "script/language/expression/expression_check.h"

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "script/language/expression/term_suggestions.h"

namespace orrery::script {

namespace {

using ExpectedType = std::optional<Type>;

// Kinds whose values are names, which may be compared with strings.
bool is_name_kind(Kind kind) {
  switch (kind) {
    case Kind::Text:
    case Kind::Member:
    case Kind::Client:
    case Kind::Watch:
    case Kind::Link:
    case Kind::MessageType:
    case Kind::Role:
    case Kind::Pool:
    case Kind::Status: return true;
    case Kind::None:
    case Kind::Integer:
    case Kind::Boolean:
    case Kind::Duration:
    case Kind::List: return false;
  }
  return false;
}

bool fits_kind(Kind given, Kind expected) {
  if (given == expected || expected == Kind::None || given == Kind::None) return true;
  return is_name_kind(expected) && given == Kind::Text;
}

bool fits(const Type& given, const Type& expected) {
  return fits_kind(given.kind, expected.kind) &&
         (given.kind != Kind::List || fits_kind(given.element, expected.element));
}

class Checker {
 public:
  Checker(Expression& expression, const SourceLine& line) : expression_(expression), line_(line) {}

  // Returns the node's type, or an error if it does not match `expected`.
  Result<Type> check(NodeIndex index, ExpectedType expected) {
    auto type = visit([&](const auto& node) { return check_node(index, node, expected); },
                      std::decay_t<decltype(node(index).what)>(node(index).what));
    if (type && expected && !fits(*type, *expected)) {
      return error_at(index, text("expected {}, found {}", to_text(*expected), to_text(*type)));
    }
    return type;
  }

 private:
  ExpressionNode& node(NodeIndex index) { return expression_.nodes[index]; }

  std::unexpected<Error> error_at(NodeIndex index, std::string_view message) {
    return fail_at(line_.place(node(index).column - 1), message);
  }

  Result<Type> check_node(NodeIndex, const Literal& literal, const ExpectedType& expected) {
    if (literal.is_duration) return Type{Kind::Duration};
    if (literal.is_word)
      return expected && expected->kind != Kind::None ? *expected : Type{Kind::Link};
    if (holds_alternative<bool>(literal.value.held)) return kBoolean;
    if (holds_alternative<std::int64_t>(literal.value.held)) return kInteger;
    return Type{Kind::Text};
  }

  Result<Type> check_node(NodeIndex, const ListOf& list, const ExpectedType& expected) {
    Type type{Kind::List,
              expected && expected->kind == Kind::List ? expected->element : Kind::None};
    for (const NodeIndex item : list.items) {
      const auto one =
          check(item, type.element == Kind::None ? ExpectedType{} : Type{type.element});
      if (!one) return one;
      if (one->kind == Kind::List) return error_at(item, "a list cannot contain another list");
      if (type.element == Kind::None) type.element = one->kind;
    }
    return type;
  }

  Result<Type> check_node(NodeIndex index, const Variable& variable, const ExpectedType&) {
    const Type* bound = find_bound(variable.name);
    if (bound == nullptr)
      return error_at(index, "expected a variable that is bound by `all` or `any`");
    return *bound;
  }

  const Type* find_bound(std::string_view name) const {
    for (const auto& it : std::ranges::reverse_view(bound_)) {
      if (it.first == name) return &it.second;
    }
    return nullptr;
  }

  Result<Type> check_node(NodeIndex index, const StateTerm& term, const ExpectedType& expected) {
    if (term.arguments.empty()) {
      const auto word = bare_word(index, term.name, expected);
      if (word) return *word;
    }
    if (asks_of_members(term)) return check_members(index, term);
    const TermRow* row = find_term(term.name);
    const Kind subject = subject_of(term);
    if (row == nullptr || (subject != Kind::None && parameter_count(*row) == 0)) {
      return error_at(index, unknown(term, subject));
    }
    if (const auto name = misplaced_subject(*row, term)) {
      return error_at(term.arguments.front(), invalid_subject_text(*row, *name, subject));
    }
    const std::size_t max_arguments = parameter_count(*row);
    if (term.arguments.size() < row->required || term.arguments.size() > max_arguments) {
      return error_at(index, count_message(*row, max_arguments, term.arguments.size()));
    }
    for (std::size_t i = 0; i < term.arguments.size(); ++i) {
      const bool of_numbers = row->name == "min" || row->name == "max";
      Type parameter{row->parameters.at(i), of_numbers ? Kind::Integer : Kind::None};
      // A member has a revision too. A bare name may be either, which evaluation decides.
      if (row->name == "revision" && subject == Kind::Member && !is_bare_name(term.arguments[i])) {
        parameter = {Kind::Member};
      }
      const auto argument = check(term.arguments[i], parameter);
      if (!argument) return argument;
    }
    return row->result;
  }

  bool is_bare_name(NodeIndex index) {
    const auto* term = get_if<StateTerm>(&node(index).what);
    return term != nullptr && term->arguments.empty() && find_bound(term->name) == nullptr;
  }

  // The kind of the subject before the dot, if it can be told before the subject is type-checked.
  Kind subject_of(const StateTerm& term) {
    const auto* first =
        term.arguments.empty() ? nullptr : get_if<StateTerm>(&node(term.arguments.front()).what);
    if (first == nullptr) return Kind::None;
    if (const Type* bound = find_bound(first->name)) return bound->kind;
    const TermRow* row = find_term(first->name);
    return row != nullptr ? row->result.kind : kind_by_name(first->name);
  }

  // The name in `w1.term`. A watch may have any name, so the opposite mistake shows only in evaluation.
  std::optional<std::string> misplaced_subject(const TermRow& row, const StateTerm& term) {
    if (row.parameters.front() != Kind::Member || term.arguments.empty()) return std::nullopt;
    if (!is_bare_name(term.arguments.front())) return std::nullopt;
    const std::string& name = get<StateTerm>(node(term.arguments.front()).what).name;
    const Kind kind = kind_by_name(name);
    return kind == Kind::Client || kind == Kind::Watch ? std::optional(name) : std::nullopt;
  }

  // count(m.applied == 5), member(m.last < leader.last): a condition in which m stands for each member.
  bool asks_of_members(const StateTerm& term) {
    if (term.arguments.size() != 1) return false;
    return term.name == "member" || (term.name == "count" && is_condition(term.arguments.front()));
  }

  bool is_condition(NodeIndex index) {
    const auto& what = node(index).what;
    if (const auto* binary = get_if<Binary>(&what)) {
      return binary->op != BinaryOp::Add && binary->op != BinaryOp::Subtract;
    }
    if (const auto* unary = get_if<Unary>(&what)) return unary->op == UnaryOp::Not;
    if (const auto* term = get_if<StateTerm>(&what)) {
      const TermRow* row = find_term(term->name);
      return row != nullptr && row->result == kBoolean;
    }
    return holds_alternative<Quantified>(what);
  }

  Result<Type> check_members(NodeIndex index, const StateTerm& term) {
    const bool counts = term.name == "count";
    Quantified out{.quantity = counts ? Quantity::Count : Quantity::One,
                   .variable = "m",
                   .over = {},
                   .body = term.arguments.front()};
    bound_.emplace_back(out.variable, Type{Kind::Member});
    const auto body = check(out.body, kBoolean);
    bound_.pop_back();
    if (!body) return body;
    node(index).what = std::move(out);
    return counts ? kInteger : Type{Kind::Member};
  }

  // Resolves a bare name as a bound variable, else a literal of the expected kind, else a member or watch whose name
  // is not a term. Returns nothing for a term.
  std::optional<Type> bare_word(NodeIndex index, const std::string& name,
                                const ExpectedType& expected) {
    if (const Type* bound = find_bound(name)) {
      node(index).what = Variable{.name = name};
      return *bound;
    }
    const TermRow* row = find_term(name);
    const bool term_fits = row != nullptr && expected && fits(row->result, *expected);
    const bool loose =
        expected && (expected->kind == Kind::Client || expected->kind == Kind::Watch);
    if (expected && is_word_of(expected->kind, name) && !(loose && term_fits)) {
      return word(index, name, *expected);
    }
    if (row == nullptr && is_word_of(Kind::Member, name)) return word(index, name, {Kind::Member});
    return std::nullopt;
  }

  Type word(NodeIndex index, const std::string& name, const Type& type) {
    const std::string value = name == "none" ? "" : name;
    node(index).what = Literal{.value = Value(value), .is_duration = false, .is_word = true};
    return type;
  }

  static std::string unknown(const StateTerm& term, Kind subject) {
    const bool has_properties =
        subject == Kind::Member || subject == Kind::Client || subject == Kind::Watch;
    const std::string out = text(
        "expected {}, found {}",
        has_properties ? "a property of " + to_text(Type{subject}) : "a term", excerpt(term.name));
    const TermRow* meant = nearest_term(term.name, has_properties ? subject : Kind::None);
    if (meant != nullptr) return text("{}; did you mean {}?", out, meant->name);
    const Kind named = term.arguments.empty() ? kind_by_name(term.name) : Kind::None;
    if (named == Kind::Watch)
      return text("{}; ask for a property of it, as in {}.events", out, term.name);
    if (named == Kind::Client)
      return text("{}; ask for a property of it, as in {}.calls", out, term.name);
    return out + "; `help terms` lists them";
  }

  static std::string count_message(const TermRow& row, std::size_t max_arguments,
                                   std::size_t given) {
    const std::string expected_count = row.required == max_arguments
                                           ? text("{}", max_arguments)
                                           : text("{} to {}", row.required, max_arguments);
    return text("expected {} {} of {} (as in {}), found {}", expected_count,
                plural(max_arguments, "argument"), row.name, row.example, given);
  }

  Result<Type> check_node(NodeIndex, const Unary& unary, const ExpectedType&) {
    return check(unary.operand, unary.op == UnaryOp::Not ? kBoolean : kInteger);
  }

  Result<Type> check_node(NodeIndex index, const Binary& binary, const ExpectedType&) {
    switch (binary.op) {
      case BinaryOp::Or:
      case BinaryOp::And: {
        const auto left = check(binary.left, kBoolean);
        if (!left) return left;
        return check(binary.right, kBoolean);
      }
      case BinaryOp::Add:
      case BinaryOp::Subtract: return arithmetic(index, binary);
      case BinaryOp::In: return membership(binary);
      case BinaryOp::Equal:
      case BinaryOp::NotEqual: return comparison(binary, false);
      case BinaryOp::Less:
      case BinaryOp::LessEqual:
      case BinaryOp::Greater:
      case BinaryOp::GreaterEqual: return comparison(binary, true);
    }
    return kBoolean;
  }

  Result<Type> check_ordered(NodeIndex index) {
    const auto type = check(index, std::nullopt);
    if (!type || type->kind == Kind::Integer || type->kind == Kind::Duration) return type;
    return error_at(index, text("expected a number or a duration, found {}", to_text(*type)));
  }

  Result<Type> arithmetic(NodeIndex index, const Binary& binary) {
    const auto left = check_ordered(binary.left);
    if (!left) return left;
    const auto right = check(binary.right, *left);
    if (!right) return right;
    node(index).column = node(binary.left).column;
    return *left;
  }

  // The unambiguous side determines the type of the other.
  Result<Type> comparison(const Binary& binary, bool needs_order) {
    const NodeIndex first =
        is_ambiguous(binary.left) && !is_ambiguous(binary.right) ? binary.right : binary.left;
    const NodeIndex second = first == binary.left ? binary.right : binary.left;
    const auto known = needs_order ? check_ordered(first) : check(first, std::nullopt);
    if (!known) return known;
    const bool is_text = known->kind == Kind::Text;
    const auto other = check(second, is_text ? ExpectedType{} : ExpectedType{*known});
    if (!other) return other;
    if (!fits(*other, *known) && !fits(*known, *other)) {
      return error_at(second, text("expected {}, found {}", to_text(*known), to_text(*other)));
    }
    return kBoolean;
  }

  // Whether the node is a bare word that is not a term, or is also the name of a role, a pool or a status.
  bool is_ambiguous(NodeIndex index) {
    const auto* term = get_if<StateTerm>(&node(index).what);
    if (term == nullptr || !term->arguments.empty()) return false;
    return find_term(term->name) == nullptr || is_word_of(Kind::Role, term->name) ||
           is_word_of(Kind::Pool, term->name) || is_word_of(Kind::Status, term->name);
  }

  Result<Type> membership(const Binary& binary) {
    const auto list = check(binary.right, Type{Kind::List});
    // A text is searched for a part of it.
    if (!list && !check(binary.right, Type{Kind::Text})) return list;
    const auto item = check(binary.left, Type{list ? list->element : Kind::Text});
    if (!item) return item;
    return kBoolean;
  }

  Result<Type> check_node(NodeIndex index, const Quantified& quantified, const ExpectedType&) {
    Type element{Kind::Member};
    if (quantified.over) {
      const auto list = check(*quantified.over, Type{Kind::List});
      if (!list) return list;
      element = Type{list->element};
    }
    if (find_term(quantified.variable) != nullptr ||
        is_word_of(Kind::Member, quantified.variable)) {
      return error_at(index,
                      text("expected an unused variable name, found {}, which is already defined",
                           excerpt(quantified.variable)));
    }
    bound_.emplace_back(quantified.variable, element);
    const auto body = check(quantified.body, kBoolean);
    bound_.pop_back();
    return body;
  }

  Result<Type> check_node(NodeIndex, const Eventually& eventually, const ExpectedType&) {
    return check(eventually.body, kBoolean);
  }

  Result<Type> check_node(NodeIndex index, const AtStart& start, const ExpectedType& expected) {
    // No variable is bound at the start of the task.
    const auto outside = std::exchange(bound_, {});
    const auto type = check(start.of, expected);
    bound_ = outside;
    if (type) {
      node(index).what = AtStart{.of = start.of,
                                 .is_duration = type->kind == Kind::Duration,
                                 .is_word = is_name_kind(type->kind) && type->kind != Kind::Text};
    }
    return type;
  }

  Expression& expression_;
  const SourceLine& line_;
  std::vector<std::pair<std::string, Type>> bound_;  // innermost last
};

}  // namespace

Result<Type> check_expression(Expression& expression, const SourceLine& line,
                              std::optional<Type> expected, Temporal temporal) {
  const bool is_temporal = eventually_within(expression).has_value();
  if (is_temporal && temporal == Temporal::Forbidden) {
    return fail_at(line.place(expression.nodes.back().column - 1),
                   "expected a condition, found \"eventually\", which is allowed only after "
                   "`expect`; to wait for a condition, use `until ... within 3s`");
  }
  return Checker(expression, line).check(expression.root(), expected);
}

}  // namespace orrery::script
