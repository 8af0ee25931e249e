// Turns the checker's runs into saved failures. Each carries the student's source, so that it opens with their function
// in every member, on any computer and after later edits.
#pragma once

#include "course/function_grader/submission.h"

namespace orrery::course::function_grader {

// Rewrites the runs of the lost points. A point without one, such as one in which the function crashed, gets a scenario
// of the task with a wrong call, if there is one. A run that has neither a wrong call nor any harm is removed.
void add_function_to_runs(CodeGrade& grade, const Task& task, const sim::SharedFunction& function);

}  // namespace orrery::course::function_grader
