// Shows an author the single faults that solve a task by themselves (`orrery lab check --faults`). They are those that
// "What could go wrong?" tries, and are graded as a student's attempt would be.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "course/lab_catalog.h"

namespace orrery::course {

// One sentence for each task that has such a fault. Errors: those of the lab's script.
Result<std::vector<std::string>> single_fault_findings(const Lab& lab);

}  // namespace orrery::course
