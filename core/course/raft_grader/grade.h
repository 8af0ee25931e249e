// Grades a student's Raft program rule by rule, and returns a counterexample run for each violated rule.
//   invariant: the same program gives the same grade, because everything is measured in events and not in seconds.
#pragma once

#include <string>

#include "base/result.h"
#include "course/function_grader/submission.h"
#include "course/raft_grader/stages.h"

namespace orrery::course::raft_grader {

// `program` is the command that starts a node. Lost rules are worded as in the lab's text. Errors: the program
// cannot be started.
Result<code::CodeGrade> grade_program(const Stage& stage, const std::string& program);

}  // namespace orrery::course::raft_grader
