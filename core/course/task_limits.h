// Limits: how much a task allows its student to do.
//   used by: lab_progress.h, grade.h    uses: sim (timeline), lang (table)
//   ideas:   what counts is the run as it stands: who goes back and does it otherwise has not done it twice. Turning
//            the crank, reading and looking are no deeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "sim/timeline.h"

namespace orrery::lab {

struct Limit {
  std::string what;  // "operations" (alias "deeds"), or a command: "crash"
  std::uint64_t most = 0;
};

// Of the lines that led from this position to the cursor: "3 deeds, and the task allows 2."; empty = it is kept.
std::string over_limit(const Limit& limit, const sim::Timeline& timeline, std::size_t from);

}  // namespace orrery::lab
