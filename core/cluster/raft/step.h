// Declares step and tick, the two entry points of the Raft state machine. They apply the rules common to all roles and
// then dispatch by role. The two other functions acknowledge a Ready (ready.h).
//
// Terms are Raft's logical clock (section 5.1). A member cannot know whether it has been partitioned or a message has
// been delayed, so step compares terms before it looks at anything else:
// - A higher term means that this member is out of date. It adopts the term and becomes a follower.
// - A lower term means that the sender is out of date. The message is refused.
// - Term 0 marks a local message, or a forwarded proposal or read, which is valid in any term.
// The handlers of each role can therefore assume that a message belongs to the current term. Vote requests are the
// exception: a pre-vote carries a term that has not begun, and the leader lease may suppress a request (election.h).
//
//   from: raft paper 5.1, 5.2, Figure 2 (All Servers); etcd raft raft.go (Step, tickElection, tickHeartbeat)
#pragma once

#include <span>

#include "base/field_reflection.h"
#include "raft/state.h"

namespace orrery::raft {

// Processes one message. Fails if a proposal is dropped.
Result<void> step(State& raft, const Io& io, const Message& m);

// Advances the logical clock by one tick, which drives elections and heartbeats.
void tick(State& raft, const Io& io);

// -- reports about a Ready

// Acknowledges that the data handed out for writing is on disk.
struct Written {
  Term term;       // the term in which the data was handed out
  EntryId last;    // the log's last entry at that time; index 0 = no entry was unstable
  Index snapshot;  // the index of the snapshot that was written, or 0

  ORRERY_FIELDS(term, last, snapshot);
  friend bool operator==(const Written&, const Written&) = default;
};

void on_written(State& raft, const Io& io, const Written& written);

// Entries up to `index` are applied.
struct Applied {
  Index index;
  std::uint64_t encoded_bytes = 0;  // released from the limit on applying bytes
  std::uint64_t payload_bytes = 0;  // released from the limit on uncommitted bytes

  ORRERY_FIELDS(index, encoded_bytes, payload_bytes);
  friend bool operator==(const Applied&, const Applied&) = default;
};

// requires: at least one entry
Applied applied_of(std::span<const raftpb::Entry> entries);

void on_applied(State& raft, const Io& io, const Applied& applied);

}  // namespace orrery::raft
