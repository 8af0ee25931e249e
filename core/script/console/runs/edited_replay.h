// Replays a run of external nodes against their edited program, on a new branch, and compares the two runs.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "base/result.h"
#include "script/console/violation_log.h"

namespace orrery::script {

class Interpreter;

struct EditedReplay {
  std::string old_branch;
  std::string new_branch;  // empty if the program replied and printed exactly what was recorded
  std::optional<Finding> old_violation;
  std::optional<Finding> new_violation;
  // The first step at which a reply has other effects, and a sentence about it. 0 if there is none.
  std::size_t differing_step = 0;
  std::string difference;
  std::size_t skipped_steps = 0;  // recorded steps that have no counterpart in the new run
  bool is_cut_short = false;      // the new run reached its limit of steps

  // Whether an invariant was violated before, and none is now.
  bool is_fixed() const { return old_violation && !new_violation && !is_cut_short; }
};

// Restarts the programs and replays the whole current branch. The cursor ends on the new branch: at its violation, or
// else at its first difference.
// Errors: the members are not programs; the program cannot be started.
Result<EditedReplay> replay_edited(Interpreter& on);

// One sentence with the result.
std::string verdict_of(const EditedReplay& replay);
// The verdict, the first difference, and what to try next.
std::string report_of(const EditedReplay& replay, const std::string& program);

}  // namespace orrery::script
