// SafetyRuleSet holds the safety rules that a member omits. The rules are named in safety_rules.h, which this header
// leaves out because nearly every file includes it.
#pragma once

#include <cstddef>
#include <cstdint>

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

}  // namespace orrery
