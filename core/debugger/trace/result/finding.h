// Finding is a violation together with its step.
#pragma once

#include <cstddef>

#include "base/violation.h"

namespace orrery::result {

// An invariant violated by the step that led to this position.
struct Finding {
  std::size_t position = 0;
  Violation what;
};

}  // namespace orrery::result
