// Implements the leader's side of ReadIndex, which serves linearizable reads without writing to the log.
//
// A linearizable read must see every write that was acknowledged before the read began. The leader's commit index
// covers those writes, but only under three conditions, and a read that skips any of them can be stale:
// 1. The leader has committed an entry of its own term. Until then it has all committed entries, but does not know
//    which they are (on_read_index).
// 2. It is still the leader, which a majority confirms by answering a heartbeat sent after the read arrived
//    (on_read_acknowledged).
// 3. The member that serves the read has applied the log up to that index (server/lanes/read_lane.h).
//
//   from: raft paper section 8, thesis 6.4; etcd raft raft.go (sendMsgReadIndexResponse)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

void on_read_index(State& raft, const Io& io, const Message& m);

// Counts a heartbeat reply toward the read that its context names, and answers the reads that a majority has confirmed.
void on_read_acknowledged(State& raft, const Io& io, const Message& m);

// Starts the reads that were postponed until the leader's first commit in its term.
void release_postponed_reads(State& raft, const Io& io);

}  // namespace orrery::raft
