// Replays a run of external nodes against their edited program, on a new branch, and compares the two runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/console/violation_log.h"
#include "sim/external_node_interface.h"

namespace orrery::script {

class Interpreter;

// What a lab's grader finds when it plays the check behind a saved failure again.
struct RequirementResult {
  enum class Kind : std::uint8_t { Met, Fails, FailsInOtherScenario, NotReached };
  Kind kind = Kind::Met;
  int lab = 0;
  std::string requirement = {};
  std::string reason = {};  // the failure's sentences, or what the grader needed
  sim::Timeline run;        // with the recorded configuration
};

// The grader is a layer above the console, so the caller passes it in. It returns nothing for any other run.
using RequirementCheck = std::optional<RequirementResult> (*)(
    const sim::Timeline& recorded, const sim::ExternalNodeInterface& programs);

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
  std::optional<RequirementResult> graded;

  bool fails() const;
  // Whether the run failed before, and does not now.
  bool is_fixed() const;
};

// Restarts the programs and replays the whole current branch. The cursor ends on the new branch: at its violation, or
// else at its first difference.
// Errors: the members are not programs; the program cannot be started; the callback has canceled it.
Result<EditedReplay> replay_edited(Interpreter& on, const ProgressCallback& progress_callback,
                                   RequirementCheck check = nullptr);

// One sentence with the result.
std::string verdict_of(const EditedReplay& replay);
// The verdict, the first difference, and what to try next.
std::string report_of(const EditedReplay& replay, const std::string& program);

}  // namespace orrery::script
