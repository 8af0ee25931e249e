// Keeps the pinned expressions and evaluates them before and after a step.
#include <utility>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/placeholders.h"

namespace orrery::script {
namespace {

// A member's name or a role reads better without the quotes that `print` puts around every string.
std::string pinned_text(const Result<Value>& value) {
  if (!value) return "unknown";
  const auto* word = get_if<std::string>(&value->held);
  return word != nullptr && is_name(*word) ? *word : to_text(*value);
}

}  // namespace

void Interpreter::pin(Expression expression) {
  for (const Pin& one : pins_) {
    if (to_text(one.expression) != to_text(expression)) continue;
    note(text("{} is already pin {}", to_text(expression), one.number));
    return;
  }
  note(text("pin {}: {}", next_pin_, to_text(expression)));
  pins_.push_back({.number = next_pin_++, .expression = std::move(expression)});
}

Result<void> Interpreter::unpin(std::optional<std::uint64_t> number) {
  const auto removed =
      std::erase_if(pins_, [&](const Pin& one) { return !number || one.number == *number; });
  if (removed != 0 || !number) return {};
  return fail(Errc::NotFound,
              text("there is no pinned expression with the number {}; `pins` lists them", *number));
}

std::vector<PinnedValue> Interpreter::pinned_values(const sim::World& before) const {
  const auto value_in = [&](const Expression& expression, const sim::World& at) {
    std::vector<std::string> violated;
    if (has_term(expression, "violations")) {
      const std::size_t position = timeline_.position();
      violated = violated_at(at, at.steps(), ledger_.findings(timeline_, position));
    }
    const auto value = evaluate(expression, WorldTerms(at, std::move(violated), &tracer()));
    // A variable's text is already formatted.
    const auto* string_value = value ? get_if<std::string>(&value->held) : nullptr;
    return string_value != nullptr && has_term(expression, "var") ? *string_value
                                                                  : pinned_text(value);
  };
  std::vector<PinnedValue> out;
  out.reserve(pins_.size());
  for (const Pin& one : pins_) {
    out.push_back({.number = one.number,
                   .expression = to_text(one.expression),
                   .before = value_in(one.expression, before),
                   .after = value_in(one.expression, world())});
  }
  return out;
}

}  // namespace orrery::script
