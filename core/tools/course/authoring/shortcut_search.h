// Searches for cheap ways to meet a task's goal: deleting the data, switching auth off, dropping the lab's invariants,
// stopping a member that may not crash, undoing the setup or starting another cluster. Each is tried alone, and in
// place of a part of the solution.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "course/authoring/mistake_checks.h"
#include "course/lab_progress.h"

namespace orrery::course {

// One sentence for each kind of shortcut that meets the goal. A command that the solution or a `right` line uses is
// accepted by the author, and so is no shortcut. requires: `course` is at the student's turn
std::vector<std::string> shortcut_findings(const LabProgress& course,
                                           const std::vector<TestAttempt>& attempts);

// The flag with which the lab's own commands log in as root, after a space. Empty if none does.
std::string root_flag(const LabProgress& course, const TestAttempt& solution);

// Plays the lines until the goal is met within the limits, and returns how many that took.
std::optional<std::size_t> lines_to_goal(LabProgress& course,
                                         const std::vector<std::string>& lines);

}  // namespace orrery::course
