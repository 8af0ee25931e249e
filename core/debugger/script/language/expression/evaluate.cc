#include "script/language/expression/evaluate.h"

namespace orrery::script {

namespace {

std::int64_t integer(const Value& value) {
  return get<std::int64_t>(value.held);
}

const std::vector<Value>& items(const Value& value) {
  return get<std::vector<Value>>(value.held);
}

Result<Value> sum(std::int64_t left, std::int64_t right, bool adds) {
  std::int64_t out = 0;
  const bool overflows =
      adds ? __builtin_add_overflow(left, right, &out) : __builtin_sub_overflow(left, right, &out);
  if (overflows) {
    return fail(Errc::OutOfRange,
                "the result of the addition or subtraction does not fit in 64 bits");
  }
  return Value(out);
}

}  // namespace

bool truth(const Value& value) {
  return get<bool>(value.held);
}

bool is_list_function(std::string_view name) {
  return name == "count" || name == "min" || name == "max";
}

Result<Value> list_function(std::string_view name, const Value& list) {
  const auto& all = items(list);
  if (name == "count") return Value(static_cast<std::int64_t>(all.size()));
  if (all.empty()) {
    return fail(Errc::InvalidState, text("cannot compute the {} of an empty list", name));
  }
  const auto less = [](const Value& a, const Value& b) { return integer(a) < integer(b); };
  return name == "min" ? *std::ranges::min_element(all, less)
                       : *std::ranges::max_element(all, less);
}

Result<Value> the_only(const std::vector<Value>& found) {
  if (found.size() == 1) return found.front();
  return fail(Errc::InvalidState,
              text("{} members satisfy the condition, but the expression must select exactly one",
                   found.size()));
}

Result<Value> apply_unary(UnaryOp op, const Value& operand) {
  switch (op) {
    case UnaryOp::Not: return Value(!truth(operand));
    case UnaryOp::Negate: return sum(0, integer(operand), false);
  }
  return Value();
}

Result<Value> apply_binary(BinaryOp op, const Value& left, const Value& right) {
  switch (op) {
    case BinaryOp::Equal: return Value(left == right);
    case BinaryOp::NotEqual: return Value(left != right);
    case BinaryOp::Less: return Value(integer(left) < integer(right));
    case BinaryOp::LessEqual: return Value(integer(left) <= integer(right));
    case BinaryOp::Greater: return Value(integer(left) > integer(right));
    case BinaryOp::GreaterEqual: return Value(integer(left) >= integer(right));
    case BinaryOp::Add: return sum(integer(left), integer(right), true);
    case BinaryOp::Subtract: return sum(integer(left), integer(right), false);
    case BinaryOp::In:
      if (const auto* whole = get_if<std::string>(&right.held))
        return Value(whole->contains(get<std::string>(left.held)));
      return Value(std::ranges::count(items(right), left) > 0);
    case BinaryOp::Or:
    case BinaryOp::And: break;
  }
  check(false, "and, or are decided by the evaluator");
  return Value();
}

}  // namespace orrery::script
