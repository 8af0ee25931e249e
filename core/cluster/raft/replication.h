// Implements the leader's side of log replication: sending appends, snapshots and heartbeats, and advancing the commit
// index.
//
// An entry is committed when no future leader can lack it. The leader can be sure of that if a majority has the entry
// on disk and the entry is of the leader's own term. Every winner of a later election then needs a vote from that
// majority, and gets it only with a log that contains the entry. Entries of earlier terms are never committed by
// counting: they become committed along with a later entry of the current term (section 5.4.2).
//
// Followers learn the commit index from appends and heartbeats. A follower that needs entries which the leader has
// compacted away gets a snapshot instead (section 7).
//
//   also in: rules/commit.cc (maybe_commit)
//   from: raft paper 5.3, 5.4.2, section 7; etcd raft raft.go (maybeSendAppend, bcastAppend, maybeCommit)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Appends to the leader's own log. The leader's self-acknowledgment waits for the disk like any follower's. Returns
// false if too many bytes are uncommitted.
bool append_entries(State& raft, const Io& io, std::vector<raftpb::Entry> entries);

enum class IfEmpty : std::uint8_t { Send, Skip };

// Sends what the member should get next: entries from its `next` on, or a snapshot if those are compacted.
// False = nothing was sent.
bool send_append(State& raft, const Io& io, NodeId to, IfEmpty if_empty = IfEmpty::Send);
void broadcast_append(State& raft, const Io& io);

void send_heartbeat(State& raft, const Io& io, NodeId to, const Blob& context);
void broadcast_heartbeat(State& raft, const Io& io, const Blob& context);

// Advances the commit index to the highest entry of this term that a majority has. Returns true if it advanced.
bool maybe_commit(State& raft, const Io& io);

// Reports whether this leader has committed an entry of its own term.
bool committed_in_term(const State& raft);

// Releases applied entries from the limit on uncommitted bytes.
void reduce_uncommitted(State& raft, std::uint64_t bytes);

}  // namespace orrery::raft
