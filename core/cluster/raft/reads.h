// Implements the leader's side of ReadIndex: it answers MsgReadIndex with the index at which a linearizable read may
// be served.
//   from: raft paper section 8, thesis 6.4; etcd raft raft.go (sendMsgReadIndexResponse)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

void on_read_index(State& raft, const Io& io, const Message& m);

// A heartbeat with a read's context was answered.
void on_read_acknowledged(State& raft, const Io& io, const Message& m);

// Starts the reads that were postponed until the leader's first commit in its term.
void release_postponed_reads(State& raft, const Io& io);

}  // namespace orrery::raft
