// Implements the leader's message handlers, one function per message type.
//
// The leader alone decides the order of entries. It only ever appends to its own log (Leader Append-Only, Figure 3),
// and reacts to each follower's reply: an acknowledgment raises that follower's matchIndex and may commit entries, and
// a rejection lowers its nextIndex until the logs match. Replies can be duplicated or reordered, so each is checked
// against what the leader already knows. tracker/progress.h explains the per-follower state.
//
// Accepting a proposal promises nothing. The leader may already be deposed without knowing it, and its successor may
// overwrite any entry that is not committed.
//
//   from: raft paper 5.3, 5.4.2, Figure 2 (Leaders), thesis 3.10, 6.2; etcd raft raft.go (stepLeader)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Appends entries to the leader's log and replicates them.
// requires: is_leader(), entries not empty
Result<void> propose(State& raft, const Io& io, std::vector<raftpb::Entry> entries);

Result<void> step_leader(State& raft, const Io& io, const Message& m);

}  // namespace orrery::raft
