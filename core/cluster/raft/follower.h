// Implements the follower's message handlers, one function per message type.
//
// A follower makes its log a copy of the leader's, and acknowledges only what it has verified. Each append names the
// entry before the new ones. If the follower has that entry, the two logs are identical up to it (Log Matching), so it
// replaces any conflicting suffix and appends the rest. If not, it rejects the append and the leader tries an earlier
// position. That check is Log::maybe_append (rules/repair.cc), and snapshots are installed by restore (membership.h).
//
// Entries beyond the verified prefix may be left over from a deposed leader. The follower therefore never acknowledges
// or commits them, whatever the leader's commit index is.
//
//   from: raft paper 5.2, 5.3, Figure 2 (Followers, AppendEntries RPC), Figure 13;
//         etcd raft raft.go (stepFollower, handleAppendEntries, handleHeartbeat, handleSnapshot)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

Result<void> step_follower(State& raft, const Io& io, const Message& m);

inline tl::unexpected<Error> proposal_dropped() {
  return fail(Errc::ProposalDropped, "raft proposal dropped");
}

}  // namespace orrery::raft
