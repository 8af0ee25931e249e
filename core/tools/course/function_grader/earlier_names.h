// What a stored file may use because the starter code of Orrery 0.4.4 and before did. Only the files that
// earlier_form.h has converted include it.
#pragma once

#include <initializer_list>
#include <string_view>

#include "base/safety_rule_set.h"
#include "base/switches/switch_sets.h"

namespace orrery {

// Stands for the parameters `guards`, `rules` and `bugs`. It records nothing, and has no bug.
struct EarlierParameter {
  struct NamedOperand {
    template <class T>
    NamedOperand(std::string_view /*name*/, const T& /*value*/) {}
  };
  using Operands = std::initializer_list<NamedOperand>;

  bool operator()(bool condition, std::string_view /*sentence*/, Operands /*values*/ = {}) const {
    return condition;
  }
  static bool rule(SafetyRule which) { return follows(which); }
  static bool rule(SafetyRule which, bool condition, std::string_view /*sentence*/,
                   Operands /*values*/ = {}) {
    return by_rule(which, condition);
  }
  static bool explaining() { return false; }
  template <class Bug>
  static bool has_bug(Bug /*bug*/) {
    return false;
  }
  static void trace_values(Operands /*values*/) {}
};

using Guards = EarlierParameter;

}  // namespace orrery
