// Examines the text of a C++ file for an exercise: whether it is C++ at all, and where it defines the exercise's
// function. Students rename their files, so the text counts for more than the name.
#pragma once

#include <string>
#include <string_view>

#include "course/function_grader/task.h"

namespace orrery::course::function_grader {

bool is_cpp_source(std::string_view file, std::string_view source);

// The function's definition as a view into `source`, up to the next brace that begins a line. Empty if there is none.
std::string_view definition_in(std::string_view source, const Task& task);

// The task whose function the text defines, or else the one that the file is named after. Null if there is neither.
const Task* task_of_source(std::string_view file, std::string_view source);

// The starter code, with the statement where the student's code belongs: above the comment "Your code", or else at the
// start of the function.
std::string with_statement(std::string_view starter, const Task& task, std::string_view statement);

}  // namespace orrery::course::function_grader
