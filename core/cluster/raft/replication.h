// Log replication: how an entry gets from the leader to a majority, and when it is committed (sections 5.3 and 5.4.2).
//
// The leader alone decides the order of entries, and only ever appends to its own log. It makes each follower's log a
// copy of that. For each member it keeps a Progress, with two numbers. `match` is knowledge: the member has said that
// it has the leader's log up to there, on disk. `next` is a guess at the first entry that the member lacks.
//
//      leader                                                        follower
//   1. propose: append to the own log
//   2. send_append: entries from `next` on   ------- App ------->    3. on_append: do they fit onto my log?
//   4. on_append_accepted: raise `match`     <-- yes, after fsync --
//      on_append_rejected: lower `next`,     <-------- no ----------
//      and go back to step 2
//   5. maybe_commit
//
// An entry is committed when no future leader can lack it. The leader is sure of that when a majority has the entry,
// and the entry is of its own term. Every later winner needs a vote from that majority, and gets it only with a log
// that contains the entry. Until then nothing is promised: the leader may already be deposed without knowing it.
//
// Example: n2 has just won term 3 (election.h), and n1 is still down. n2 has entries 1 to 5 of term 1, knows that 4 is
// committed, and has appended its empty entry 6. n3 has entries 1 to 4.
//
//                                                       n3's next   match of n1, n2, n3   commitIndex
//   n2 guesses that n3 has all that n2 inherited        6           0  5  0               4
//   n2's own copy of entry 6 is on disk                 6           0  6  0               4
//   "entry 6, which follows 5 of term 1" is rejected    5           0  6  0               4
//   "5 and 6, which follow 4 of term 1" is accepted     7           0  6  6               6
//
// Entry 5 was not committed by counting its copies, but along with entry 6. maybe_commit shows why that matters.
//
// While `next` is unconfirmed, the Progress is in the state Probe, and the leader sends one append at a time. Once an
// append is accepted, the state is Replicate: the leader sends ahead, and notes in `inflights` what is still under way.
//
// Nothing here has a timer for retransmission, because heartbeats find out what was lost. How much may be under way at
// once is left to replication_flow.cc, and a follower that needs discarded entries to install_snapshot.cc.
//
//   from: raft paper 5.3, 5.4.2, Figure 2; etcd raft raft.go (stepLeader, maybeSendAppend, handleAppendEntries,
//         maybeCommit, tickHeartbeat)
#pragma once

#include <vector>

#include "raft/state.h"

namespace orrery::raft {

// ---- The steps of the diagram

// Appends the entries to the leader's log, and sends them out. Success does not mean that they will be committed.
// requires: is_leader(), entries not empty
Result<void> propose(State& raft, const Io& io, std::vector<raftpb::Entry> entries);
// A proposal at any other member, which forwards it if it can.
Result<void> on_propose(State& raft, const Io& io, const Message& m);
// Only appends. Returns false if too much is uncommitted already.
bool append_entries(State& raft, const Io& io, std::vector<raftpb::Entry> entries);

// What a new leader assumes about each member.
ProgressMap fresh_progress(const State& raft);

// An append without entries is still of use: it carries the commit index, and its reply says where the logs agree.
enum class IfEmpty : std::uint8_t { Send, Skip };

// Sends a member what it should get next. Returns false if nothing was sent.
bool send_append(State& raft, const Io& io, NodeId to, IfEmpty if_empty = IfEmpty::Send);
void broadcast_append(State& raft, const Io& io);

// The follower calls this first for every append, heartbeat and snapshot.
void on_leader_contact(State& raft, const Message& m);
void on_append(State& raft, const Io& io, const Message& m);
// Tells the leader that this member has its log up to `index`.
void acknowledge(State& raft, NodeId leader, Index index);

void on_append_answer(State& raft, const Io& io, Progress& progress, const Message& m);

// Raises commitIndex as far as the commit rule allows. Returns whether it rose.
bool maybe_commit(State& raft, const Io& io);
Index highest_on_majority(const State& raft, const ProgressMap& progress);

// ---- Heartbeats

void tick_leader(State& raft, const Io& io);
// The followers echo `context`, which names a read that waits for them (reads.h), or is empty.
void broadcast_heartbeat(State& raft, const Blob& context);
void on_heartbeat(State& raft, const Io& io, const Message& m);
void on_heartbeat_answer(State& raft, const Io& io, Progress& progress, const Message& m);

}  // namespace orrery::raft
