// Hand-in: a student's folder with a member: copied, made as its file `start` says, and graded where it can read
// nothing but itself and the machine's languages.
//   used by: grade_code.cc, grade_class.cc    uses: lab/ladder, host/limits
//   ideas:   the last line of `start` starts a member; those before are what makes it, such as a compiler's.
#pragma once

#include <string>

#include "base/result.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/grade.h"

namespace orrery::cli {

bool is_hand_in(const std::string& folder);

// Meanwhile the process stands in a copy of the folder. Errors: what is wrong with it, in lines that its author reads.
Result<lab::code::CodeGrade> grade_hand_in(const lab::Lab& lab,
                                           const lab::raft_grader::Stage& stage,
                                           const std::string& folder);

}  // namespace orrery::cli
