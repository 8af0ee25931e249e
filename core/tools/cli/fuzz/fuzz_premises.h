// Checks the premises of "no violation" in `orrery fuzz`: that every option takes effect, and that each invariant that
// the user asked for was evaluated at least once.
#pragma once

#include <string>
#include <vector>

#include "cli/fuzz/fuzz.h"

namespace orrery::cli {

// Reports the options that --program or --client has ignored, and returns the campaign's status: 3 in place of 0 if one
// of them asked for a check that was not made.
int with_ignored_options(const FuzzCommand& command, int status);

struct UnevaluatedInvariant {
  std::string name;  // of a built-in invariant, or the quoted condition of --invariant
  std::string sentence;
};

// Returns each invariant of --invariant or --violates that the campaign never evaluated.
std::vector<UnevaluatedInvariant> unevaluated_invariants(const FuzzCommand& command,
                                                         const fuzz::InvariantTally& tally);

}  // namespace orrery::cli
