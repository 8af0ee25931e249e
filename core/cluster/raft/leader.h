// Implements the leader's message handlers, one function per message type. tracker/progress.h explains the
// per-follower state, including probing, streaming and the in-flight window.
//   from: raft paper 5.3, 5.4.2, Figure 2 (Leaders), thesis 3.10, 6.2; etcd raft raft.go (stepLeader)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Appends entries to the leader's log and replicates them.
// requires: is_leader(), entries not empty
Result<void> propose(State& raft, const Io& io, std::vector<raftpb::Entry> entries);

Result<void> step_leader(State& raft, const Io& io, const Message& m);

}  // namespace orrery::raft
