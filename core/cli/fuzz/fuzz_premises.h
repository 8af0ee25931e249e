// Checks the premises of "no violation" in `orrery fuzz`: that every option takes effect, and that each invariant that
// the user asked for was evaluated at least once.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "cli/fuzz/fuzz.h"

namespace orrery::cli {

// Errors: WrongUse, naming an option that --program or --client would ignore.
Result<void> refuse_ignored_options(const FuzzCommand& command);

// Returns a sentence for each invariant of --invariant or --violates that the campaign never evaluated.
std::vector<std::string> unevaluated_invariants(const FuzzCommand& command,
                                                const fuzz::InvariantTally& tally);

}  // namespace orrery::cli
