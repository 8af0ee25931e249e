// A safety rule is a line of the member that a user can switch off, to see what it prevents. follows() and by_rule()
// mark those lines. The rules are named in safety_rules.h, which this header leaves out because nearly every file
// includes it.
//   in: condition_trace.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <utility>

#include "base/field_reflection.h"

namespace orrery {

enum class SafetyRule : std::uint8_t;

class SafetyRuleSet {
 public:
  static constexpr std::size_t kCapacity = 64;

  constexpr bool has(SafetyRule rule) const { return (bits_ & bit(rule)) != 0; }

  constexpr bool empty() const { return bits_ == 0; }

  constexpr void set(SafetyRule rule, bool is_in) {
    bits_ = is_in ? bits_ | bit(rule) : bits_ & ~bit(rule);
  }

  constexpr void add(SafetyRuleSet more) { bits_ |= more.bits_; }

  constexpr void intersect(SafetyRuleSet other) { bits_ &= other.bits_; }

  ORRERY_FIELDS(bits_);
  friend bool operator==(const SafetyRuleSet&, const SafetyRuleSet&) = default;

 private:
  static constexpr std::uint64_t bit(SafetyRule rule) {
    return std::uint64_t{1} << static_cast<unsigned>(rule);
  }

  std::uint64_t bits_ = 0;
};

// Switches these rules off for the calling thread, while it exists. The server opens one for each step of a member.
// Outside any scope, every rule is on.
class RuleScope {
 public:
  explicit RuleScope(SafetyRuleSet rules) : outer_(std::exchange(omitted, rules)) {}
  RuleScope(const RuleScope&) = delete;
  RuleScope& operator=(const RuleScope&) = delete;
  ~RuleScope() { omitted = outer_; }

  static bool omits(SafetyRule rule) { return omitted.has(rule); }

 private:
  static inline thread_local constinit SafetyRuleSet omitted;  // not state: a copy of the member's
  SafetyRuleSet outer_;
};

void record_omitted_rule(SafetyRule which, const std::source_location& where);

// A rule that is something to do: `if (follows(X)) do_it();`. Returns true unless the rule is off.
inline bool follows(SafetyRule which,
                    const std::source_location& where = std::source_location::current()) {
  if (!RuleScope::omits(which)) [[likely]]
    return true;
  record_omitted_rule(which, where);
  return false;
}

// A rule that is a condition. Returns the condition, which counts as met while the rule is off.
inline bool by_rule(SafetyRule which, bool condition) {
  return condition || RuleScope::omits(which);
}

}  // namespace orrery
