// Checks what happens during an attempt that a lab's author wrote, which its grade does not show. A solution can reach
// the goal although the events on the way contradict the hints.
#pragma once

#include <string>

#include "course/authoring/mistake_checks.h"
#include "course/lab_progress.h"

namespace orrery::course {

// Plays a `right` line or a `wrong` line, and returns the first thing that goes otherwise than written:
// an `expect` fails, a solution has a command that fails or is forbidden, or the closing text is untrue after it.
// Empty if nothing does. requires: `course` is at the student's turn
std::string unexpected_outcome(LabProgress course, const TestAttempt& attempt);

}  // namespace orrery::course
