// What must hold for one member: in every state, and from one state to the next.
//   used by: core/sim/invariants, tests, the debugger's lights    uses: previous_state.h
//   ideas:   each claim is a sentence and stands alone; nothing here is called by the protocol itself.
//   note: violations() reads the whole log; step_violations() only what may have changed.
//   from: LogCabin RaftConsensusInvariants.cc (the two kinds of check); raft paper Figure 2
#pragma once

#include "base/violation.h"
#include "raft/invariants/previous_state.h"
#include "raft/raft.h"

namespace orrery::raft {

Violations violations(const Raft& raft);

// `before` and `after` are the same member, without a restart between them.
Violations step_violations(const RaftPast& before, const Raft& after);

}  // namespace orrery::raft
