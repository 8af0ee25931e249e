#include "script/console/debugger/pins.h"

#include <algorithm>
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

std::string PinSet::add(Expression expression) {
  const std::string written = to_text(expression);
  for (const Pin& one : all_) {
    if (to_text(one.expression) == written)
      return text("{} is already pin {}", written, one.number);
  }
  all_.push_back({.number = ++last_number_, .expression = std::move(expression)});
  return text("pin {}: {}", last_number_, written);
}

void PinSet::replace_all(std::vector<Pin> pins) {
  all_ = std::move(pins);
  for (const Pin& one : all_) last_number_ = std::max(last_number_, one.number);
}

Result<void> PinSet::remove(std::optional<std::uint64_t> number) {
  const auto removed =
      std::erase_if(all_, [&](const Pin& one) { return !number || one.number == *number; });
  if (removed != 0 || !number) return {};
  return fail(Errc::NotFound,
              text("there is no pinned expression with the number {}; `pins` lists them", *number));
}

std::vector<PinnedValue> pinned_values(const Interpreter& on, const sim::World& before) {
  const auto value_in = [&](const Expression& expression, const sim::World& at) {
    std::vector<std::string> violated;
    if (has_term(expression, "violations")) {
      const std::size_t position = on.timeline().position();
      violated = on.monitor().violated_at(
          at, at.steps(), on.monitor().log().findings(on.timeline(), position), on.tracer());
    }
    const auto value = evaluate(expression, WorldTerms(at, std::move(violated), &on.tracer(),
                                                       on.monitor().run_so_far(on.timeline())));
    // A variable's text is already formatted.
    const auto* string_value = value ? get_if<std::string>(&value->held) : nullptr;
    return string_value != nullptr && has_term(expression, "var") ? *string_value
                                                                  : pinned_text(value);
  };
  std::vector<PinnedValue> out;
  out.reserve(on.pins().all().size());
  for (const Pin& one : on.pins().all()) {
    out.push_back({.number = one.number,
                   .expression = to_text(one.expression),
                   .before = value_in(one.expression, before),
                   .after = value_in(one.expression, on.world())});
  }
  return out;
}

}  // namespace orrery::script
