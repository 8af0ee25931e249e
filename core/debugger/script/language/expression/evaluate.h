// Evaluates an expression, with a callback that supplies the state of the world. lookup(name, arguments) is called
// for each state term under its name in expression_terms.h, with the subject first: n2.applied becomes ("applied",
// {"n2"}). Member lists come from the term "members". `and`, `or`, `all` and `any` short-circuit.
// A long evaluation can be stopped (cancellation.h), and then fails with Errc::Budget.
#pragma once

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/result.h"
#include "base/text.h"
#include "script/language/expression/cancellation.h"
#include "script/language/expression/expression.h"

namespace orrery::script {

// Whether the name is count, min or max, which operate on a list and do not query the world.
bool is_list_function(std::string_view name);
// requires: is_list_function(name)
Result<Value> list_function(std::string_view name, const Value& list);
Result<Value> apply_unary(UnaryOp op, const Value& operand);
// requires: op is neither Or nor And
Result<Value> apply_binary(BinaryOp op, const Value& left, const Value& right);
// Returns the single value in `found`. Errors: there is none, or more than one.
Result<Value> the_only(const std::vector<Value>& found);
// requires: the value was type-checked as a condition
bool truth(const Value& value);

namespace evaluate_detail {

template <class Lookup>
class Evaluator {
 public:
  Evaluator(const Expression& expression, const Lookup& lookup)
      : expression_(expression), lookup_(lookup) {}

  Result<Value> at(NodeIndex index) {
    return visit([&](const auto& node) { return value(node); }, expression_.nodes[index].what);
  }

 private:
  Result<Value> value(const Literal& literal) { return literal.value; }

  Result<Value> value(const ListOf& list) {
    auto items = all_of(list.items);
    if (!items) return fail(items.error());
    return Value(std::move(*items));
  }

  Result<std::vector<Value>> all_of(const std::vector<NodeIndex>& indexes) {
    std::vector<Value> out;
    for (const NodeIndex index : indexes) {
      auto one = at(index);
      if (!one) return fail(one.error());
      out.push_back(std::move(*one));
    }
    return out;
  }

  Result<Value> value(const Variable& variable) {
    for (const auto& [name, value] : std::views::reverse(bound_)) {
      if (name == variable.name) return value;
    }
    check(false, "the checker lets only bound names pass");
    return Value();
  }

  Result<Value> value(const StateTerm& term) {
    const auto arguments = all_of(term.arguments);
    if (!arguments) return fail(arguments.error());
    if (is_list_function(term.name)) return list_function(term.name, arguments->front());
    return lookup_(std::string_view(term.name), *arguments);
  }

  Result<Value> value(const Unary& unary) {
    const auto operand = at(unary.operand);
    if (!operand) return operand;
    return apply_unary(unary.op, *operand);
  }

  Result<Value> value(const Binary& binary) {
    const auto left = at(binary.left);
    if (!left) return left;
    if (binary.op == BinaryOp::Or && truth(*left)) return left;
    if (binary.op == BinaryOp::And && !truth(*left)) return left;
    const auto right = at(binary.right);
    if (!right || binary.op == BinaryOp::Or || binary.op == BinaryOp::And) return right;
    return apply_binary(binary.op, *left, *right);
  }

  // The result means nothing once the user has stopped the evaluation.
  Result<Value> body_for(const Quantified& quantified, const Value& item) {
    if (++cases_ % kCasesPerPoll == 0) goes_on_ = CancellationScope::poll();
    if (!goes_on_) return {};
    bound_.emplace_back(quantified.variable, item);
    auto body = at(quantified.body);
    bound_.pop_back();
    return body;
  }

  Result<Value> value(const Quantified& quantified) {
    const auto over = quantified.over ? at(*quantified.over)
                                      : Result<Value>(lookup_(std::string_view("members"), {}));
    if (!over) return over;
    const bool stops = quantified.quantity == Quantity::All || quantified.quantity == Quantity::Any;
    std::vector<Value> found;
    for (const Value& item : get<std::vector<Value>>(over->held)) {
      const auto body = body_for(quantified, item);
      if (!goes_on_) return fail(goes_on_.error());
      // The body counts as false for an element that cannot be evaluated now.
      if (!body && !stops) continue;
      if (!body) return body;
      if (stops && truth(*body) != (quantified.quantity == Quantity::All)) return body;
      if (truth(*body)) found.push_back(item);
    }
    if (stops) return Value(quantified.quantity == Quantity::All);
    if (quantified.quantity == Quantity::Count)
      return Value(static_cast<std::int64_t>(found.size()));
    return the_only(found);
  }

  // Once a lab task has started, with_start_values() has replaced this node with a value.
  Result<Value> value(const AtStart& start) { return at(start.of); }

  // Evaluates only the body. The caller does the waiting.
  Result<Value> value(const Eventually& eventually) { return at(eventually.body); }

  static constexpr std::uint64_t kCasesPerPoll = 1024;

  const Expression& expression_;
  const Lookup& lookup_;
  std::vector<std::pair<std::string, Value>> bound_;  // innermost last
  std::uint64_t cases_ = 0;                           // of all quantifiers so far
  Result<void> goes_on_;
};

}  // namespace evaluate_detail

// requires: the expression is not empty
template <class Lookup>
Result<Value> evaluate(const Expression& expression, const Lookup& lookup) {
  return evaluate_detail::Evaluator<Lookup>(expression, lookup).at(expression.root());
}

// Replaces each subexpression in braces with its current value, which fixes it as of the start of a lab task.
template <class Lookup>
Result<Expression> with_start_values(const Expression& expression, const Lookup& lookup) {
  Expression out = expression;
  for (ExpressionNode& node : out.nodes) {
    const auto* start = get_if<AtStart>(&node.what);
    if (start == nullptr) continue;
    const auto value = evaluate_detail::Evaluator<Lookup>(expression, lookup).at(start->of);
    if (!value) return fail(value.error());
    node.what =
        Literal{.value = *value, .is_duration = start->is_duration, .is_word = start->is_word};
  }
  return out;
}

// Evaluates an expression as a condition.
template <class Lookup>
Result<bool> holds(const Expression& expression, const Lookup& lookup) {
  const auto value = evaluate(expression, lookup);
  if (!value) return fail(value.error());
  return truth(*value);
}

}  // namespace orrery::script
