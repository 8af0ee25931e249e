// Grade: what a student's program is worth as a member, rule by rule; and for each lost rule the run that shows it.
//   used by: cli (grade LAB -- PROGRAM, or a folder), tests    uses: stages.h, scenarios.h, fuzz_runs.h, crash_sweeps.h
//   invariant: the same program gives the same grade: all is counted in events, not in seconds.
#pragma once

#include <string>

#include "base/result.h"
#include "course/function_grader/submission.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/stages.h"

namespace orrery::lab::raft_grader {

// `program`: the words that start it. What is lost stands as the lab's text has the rules.
// Errors: there is no such program; a story can't be read.
Result<code::CodeGrade> grade_program(const Lab& lab, const Stage& stage,
                                      const std::string& program);

}  // namespace orrery::lab::raft_grader
