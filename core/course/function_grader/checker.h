// Judge: asks a function for one point. It runs in a program of its own, into which a student's function was linked.
//   used by: that program's main (submission.cc writes it), tests    uses: task.h, verdict.h, hunt, host (walls)
#pragma once

#include "course/function_grader/task.h"
#include "course/function_grader/verdict.h"

namespace orrery::lab::code {

// Whatever the function does, short of what ends the program.
Verdict try_point(const GradedPoint& point);

}  // namespace orrery::lab::code

// `judge try TASK POINT`: behind both walls. `judge open FILE`: a saved run at its last step, and the prompt.
extern "C" int orrery_judge(int count, char** words);
