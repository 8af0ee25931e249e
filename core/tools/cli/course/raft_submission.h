// Grades a submitted folder that contains a Raft node. The folder is copied, built and run in a sandbox that can read
// only the copy and the installed language runtimes. The last line of its `start` file starts a node, and the earlier
// lines build it.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "course/raft_grader/grade.h"

namespace orrery::cli {

// Whether the folder is such a submission, that is, has a `start` file.
bool is_hand_in(const std::string& folder);
// The commands in the folder's `start` file.
std::vector<std::string> start_lines(const std::string& folder);

// Changes the working directory to a copy of the folder while grading. Errors are written for the student.
Result<course::function_grader::CodeGrade> grade_hand_in(const course::raft_grader::Stage& stage,
                                                         const std::string& folder);

}  // namespace orrery::cli
