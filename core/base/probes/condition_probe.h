// The probes that the build makes of the `///` comments (debugger/code_outline/marked_conditions.h). No checked-in code
// calls them. Without a ConditionTrace, each tests one pointer.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <source_location>
#include <string_view>
#include <type_traits>

#include "base/condition_trace.h"
#include "base/switches/switch_sets.h"

namespace orrery::probes {

[[gnu::always_inline]] inline bool traces_conditions() {
  return __builtin_expect(static_cast<long>(ConditionTrace::records() != nullptr), 0) != 0;
}

// An integer, or one of strong_types.h.
template <class T>
concept IsOperand = std::integral<T> || (!requires(const T& one) { one.has_value(); } &&
                                         requires(const T& one) { requires std::integral<decltype(one.value())>; });

// Operands wait on a stack for their condition, because evaluating one may run other conditions. Compilers
// evaluate them in different orders, so a record sorts them by their `position` in the source.
[[gnu::cold]] void push_operand(std::size_t position, const char* name, std::int64_t value);
[[gnu::cold]] std::size_t operand_count();

// A value that a comment names. Unlike an operand it may be an enumerator, and an empty optional counts as 0.
template <class T>
[[gnu::cold, gnu::noinline]] void shown(const char* name, const T& value,
                                        std::size_t position = 0) {
  if constexpr (std::integral<T> || std::is_enum_v<T>) {
    push_operand(position, name, static_cast<std::int64_t>(value));
  } else if constexpr (IsOperand<T>) {
    push_operand(position, name, static_cast<std::int64_t>(value.value()));
  } else if constexpr (requires { value.has_value(); }) {
    shown(name, value.value_or(typename T::value_type()), position);
  }
}

// Returns its argument.
template <class T>
[[gnu::always_inline]] inline T&& operand([[maybe_unused]] const char* name,
                                          [[maybe_unused]] std::size_t position, T&& value) {
  using Plain = std::remove_cvref_t<T>;
  if constexpr (IsOperand<Plain>) {
    if (traces_conditions()) shown(name, Plain(value), position);
  }
  return static_cast<T&&>(value);
}

struct ConditionText {
  const char* sentence;
  unsigned line;
  bool holds_when;  // the value of the expression that makes the sentence true
  std::optional<SafetyRule> rule;
};

// One evaluation of a condition. It is constructed before the operands are evaluated.
class Evaluation {
 public:
  [[gnu::always_inline]] Evaluation() : first_operand_(traces_conditions() ? operand_count() : 0) {}

  // Returns `value`.
  [[gnu::always_inline]] bool gives(
      bool value, const char* sentence, unsigned line, bool holds_when,
      std::optional<SafetyRule> rule,
      std::source_location where = std::source_location::current()) const {
    if (traces_conditions())
      record(first_operand_, value, {sentence, line, holds_when, rule}, where);
    return value;
  }

 private:
  [[gnu::cold]] static void record(std::size_t first_operand, bool value, const ConditionText& text,
                                   std::source_location where);

  std::size_t first_operand_;
};

template <class T>
switches::BugValue bug_value(const char* name, const T& value) {
  if constexpr (std::is_enum_v<T>) {
    return {name, static_cast<std::int64_t>(value)};
  } else if constexpr (std::is_constructible_v<switches::BugValue, const char*, const T&>) {
    return {name, value};
  } else if constexpr (IsOperand<T>) {
    return {name, value.value()};
  } else {
    return {name, value.view()};
  }
}

}  // namespace orrery::probes
