// Checks the invariants of a single Raft node, both in each state and across a step. The checks are independent of
// each other, and the protocol never calls them.
//   note: violations() reads the whole log; step_violations() reads only what may have changed.
//   from: LogCabin RaftConsensusInvariants.cc (the two kinds of check); raft paper Figure 2
#pragma once

#include "base/violation.h"
#include "raft/invariants/previous_state.h"
#include "raft/raft.h"

namespace orrery::raft {

Violations violations(const Raft& raft);

// `before` and `after` are the same member, without a restart between them.
Violations step_violations(const PreviousRaftState& before, const Raft& after);

}  // namespace orrery::raft
