// Checks Raft's invariants on the log, vote and commit index that external nodes report about themselves. For a Go Raft
// that state is guessed by reflection, so a violation there is only a warning.
//   in: external_node_invariants.cc
#pragma once

#include "base/violation.h"
#include "raft/invariants/cluster_invariants.h"
#include "sim/invariants/previous_state.h"
#include "sim/world.h"

namespace orrery::invariants {

// Checks one step, and adds it to the record.
Violations reported_state_violations(raft::ClusterRecord& record, const PreviousState& before,
                                     const sim::World& after);

// Whether such a violation in this world rests on guessed state. The term and leadership come from GetState().
bool is_guessed(const Violation& violation, const sim::World& world);
// Whether the guess is sure enough to warn of the violation. Otherwise the user is not shown it.
bool deserves_warning(const Violation& violation, const sim::World& world);
// Whether the logs of all of a Go Raft's running members are known for sure.
bool are_logs_known(const sim::World& world);

}  // namespace orrery::invariants
