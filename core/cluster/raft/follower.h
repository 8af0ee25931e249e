// Implements the follower's message handlers, one function per message type. The AppendEntries consistency check is
// Log::maybe_append (rules/repair.cc), and snapshots are installed by restore (membership.h).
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
