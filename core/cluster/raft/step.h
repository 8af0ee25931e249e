// Declares step and tick, the two entry points of the Raft state machine. They apply the rules common to all roles
// and then dispatch by role. A message with a higher term makes the node a follower, one with a lower term is
// rejected (section 5.1), and one with term 0 is local. The two other functions acknowledge a Ready (ready.h).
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
  Term term;       // in which it was handed out
  EntryId last;    // the log's last entry then; index 0 = all of it was on disk already
  Index snapshot;  // 0 = no snapshot was among it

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
