// Violation: a claim that does not hold, as a value: for a person to read, a light to turn red, a test to match.
//   used by: violations(x) of every class with an invariant, core/sim/invariants     uses: digest.h
#pragma once

#include <string>
#include <vector>

#include "base/field_reflection.h"

namespace orrery {

struct Violation {
  std::string invariant;  // what should hold, e.g. "WatchOrdered"; the same text each time
  std::string sentence;   // what is the case instead, with names and numbers

  ORRERY_FIELDS(invariant, sentence);

  friend bool operator==(const Violation&, const Violation&) = default;
};

using Violations = std::vector<Violation>;

}  // namespace orrery
