// Grades a student's Raft program rule by rule, and returns a counterexample run for each violated rule.
//   invariant: the same program gives the same grade, because everything is measured in events and not in seconds.
//   in: grade.cc, grade_processes.cc
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "course/function_grader/submission.h"
#include "course/raft_grader/program_host.h"
#include "course/raft_grader/stages.h"
#include "script/runs/edited_replay.h"

namespace orrery::course::raft_grader {

// A protocol error is the first item of a grade, with this name and no points of its own. The rules that it kept from
// being checked are the last items, with the reason below, and a report should show only their total.
inline constexpr std::string_view kProtocolError = "protocol";
inline constexpr std::string_view kBlockedByProtocolError =
    "Not checked: fix the protocol error first.";

// `program` is the command that starts a node. Lost rules are worded as in the lab's text. Errors: the program
// cannot be started.
Result<function_grader::CodeGrade> grade_program(const Stage& stage, const std::string& program,
                                                 const ProgramHost& host);
// The same, with a process for each member.
Result<function_grader::CodeGrade> grade_program(const Stage& stage, const std::string& program);

// Plays the check behind a saved failure against the program as it is now and, if that passes, the other scenarios of
// its requirement. This is the script::RequirementCheck of `rerun`.
std::optional<script::RequirementResult> check_requirement(
    const sim::Timeline& recorded, const sim::ExternalNodeInterface& programs);

}  // namespace orrery::course::raft_grader
