// Tests a task that promises to change "nothing else". A goal that samples a few keys keeps that promise only for those
// keys. So the solution is played after each of several unrelated changes, none of which may go unnoticed.
#pragma once

#include <string>
#include <string_view>

#include "course/authoring/mistake_checks.h"
#include "course/lab_progress.h"

namespace orrery::course {

// A sentence about the first side effect with which the goal is still met. Empty if there is none, or if neither the
// task's text nor a goal's makes the promise. requires: `course` is at the student's turn
std::string unnoticed_side_effect(const LabProgress& course, std::string_view task,
                                  const TestAttempt& solution);

}  // namespace orrery::course
