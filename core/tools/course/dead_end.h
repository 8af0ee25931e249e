// Finds out whether a task's hints are still true. They lead to the reference solution, which may fail once the student
// has let time pass or injected a fault.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "course/lab_progress.h"

namespace orrery::course {

struct DeadEnd {
  // The start of the student's last command from which the solution works. None = the part must be restarted.
  std::optional<std::size_t> way_back;

  std::string sentence() const;
  std::string command() const;
};

// Plays the solution on copies of the run. The student may have done its first lines, so every suffix of it is tried.
// Returns nothing if one reaches the goal within the limits, or if there is no solution to try.
std::optional<DeadEnd> find_dead_end(LabProgress& course);

}  // namespace orrery::course
