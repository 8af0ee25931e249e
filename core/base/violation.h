// Violation describes an invariant that does not hold, as a value that the console can print, the debugger can
// display and a test can match.
#pragma once

#include <string>
#include <vector>

#include "base/field_reflection.h"

namespace orrery {

struct Violation {
  std::string invariant;  // what should hold, e.g. "WatchOrdered"; the same text each time
  std::string sentence;   // what was found instead, with names and numbers

  ORRERY_FIELDS(invariant, sentence);

  friend bool operator==(const Violation&, const Violation&) = default;
};

using Violations = std::vector<Violation>;

}  // namespace orrery
