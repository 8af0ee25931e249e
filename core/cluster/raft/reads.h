// ReadIndex: how a member serves a linearizable read without writing to the log (section 8).
//
// Such a read must see every write that was acknowledged before it began. No member can simply answer from its store: a
// follower may be behind, and a leader may have been deposed without knowing it. So the member first gets a read index,
// up to which all those writes lie. The leader's commit index will do, on three conditions:
// 1. The leader has committed an entry of its own term. Until then it has all committed entries, but does not know
//    which they are.
// 2. It is still the leader, which a majority confirms by answering a heartbeat that was sent after the read arrived.
// 3. The member that serves the read has applied the log up to that index (server/reads/read_lane.h).
//
// Example: n1 leads three members and has committed entry 7. A client reads at n2, which has applied entry 6.
//
//   n2 gives the read an ID, its context, and forwards it             pass_on_read_index
//   n1 notes index 7, and sends heartbeats with that context          on_read_index
//   n3 echoes it, which makes a majority with n1; n1 answers "7"      on_read_acknowledged
//   n2 tells its server, which waits for entry 7 and then reads       on_read_index_answer
//
//   from: raft paper section 8, thesis 6.4; etcd raft raft.go (sendMsgReadIndexResponse)
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// A request carries its context as the data of its only entry.
void pass_on_read_index(State& raft, const Io& io, const Message& m);
void on_read_index(State& raft, const Io& io, const Message& m);
// Called for every reply to a heartbeat.
void on_read_acknowledged(State& raft, const Message& m);
void on_read_index_answer(State& raft, const Io& io, const Message& m);

// Called when the commit index has advanced. Starts the reads that were waiting for condition 1.
void release_postponed_reads(State& raft, const Io& io);

}  // namespace orrery::raft
