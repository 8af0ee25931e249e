// Searches for cheap ways to meet a task's goal: deleting the data, switching auth off, dropping the lab's invariants,
// stopping a member that may not crash, undoing the setup or starting another cluster. Each is tried alone, and in
// place of a part of the solution.
#pragma once

#include <string>
#include <vector>

#include "course/authoring/mistake_checks.h"
#include "course/lab_progress.h"

namespace orrery::course {

// One sentence for each kind of shortcut that meets the goal. A command that the solution or a `right` line uses is
// accepted by the author, and so is no shortcut. requires: `course` is at the student's turn
std::vector<std::string> shortcut_findings(const LabProgress& course,
                                           const std::vector<TestAttempt>& attempts);

}  // namespace orrery::course
