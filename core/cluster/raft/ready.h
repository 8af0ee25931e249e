// Ready is the batch of work that Raft hands to its server: what to write, send and apply.
//
// The paper says "updated on stable storage before responding to RPCs" (Figure 2). Raft itself has no disk or network
// here, so that rule becomes the server's duty, and it matters for each of the three persistent fields:
// - A member that forgot its term would follow a leader that it has helped to depose.
// - A member that forgot its vote could vote twice in a term, which elects two leaders.
// - A member that forgot an acknowledged entry would leave a committed entry on less than a majority.
// The commit index needs no fsync, because the leader tells it again.
//
// The server's loop (server/writes/raft_lane.h) comes down to this:
//
//   while raft.has_ready():
//     ready = raft.take_ready()
//     write ready.snapshot, ready.entries and ready.hard_state, and fsync if ready.must_sync
//     add them to raft.storage()
//     send ready.messages
//     apply ready.committed_entries
//     raft.advance()
//
// Messages and proposals keep arriving meanwhile, and their work piles up for the next Ready. So under load, one fsync
// serves many proposals. A leader may send before it writes, because its own vote and acknowledgment are not among the
// messages: advance() delivers those.
//
//   from: raft paper Figure 2 (persistent state before responding), thesis 10.2.1; etcd raft node.go (Ready),
//         rawnode.go
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "base/field_reflection.h"
#include "raft/state.h"

namespace orrery::raft {

// Volatile state that tells clients who the leader is.
struct SoftState {
  NodeId leader;
  RoleName role = RoleName::Follower;

  ORRERY_FIELDS(leader, role);
  friend bool operator==(const SoftState&, const SoftState&) = default;
};

struct Ready {
  // Set when the leader or role has changed. It has no ordering requirement.
  std::optional<SoftState> soft_state;

  // Set when it has changed. Persist it before sending `messages`, or a vote forgotten in a crash could be granted
  // twice. A change to the commit index alone may be written lazily (see must_sync).
  std::optional<raftpb::HardState> hard_state;

  // Reads that may be served once their index is applied.
  std::vector<ReadState> read_states;

  // Persist these before sending `messages`. They replace any stored entries from the first one's index on.
  std::vector<raftpb::Entry> entries;

  // If not empty, persist it and add it to Storage before `entries`, and apply it before `committed_entries`.
  raftpb::Snapshot snapshot;

  // Apply these in order, once each. They may also be in this Ready's `entries`, so persist those first.
  std::vector<raftpb::Entry> committed_entries;

  // Except on a leader, to be sent after all of the above is on disk. When a Snap is among them, its outcome must be
  // reported (Raft::report_snapshot).
  std::vector<Message> messages;

  // Whether the write needs an fsync before continuing. False if only the commit index has changed.
  bool must_sync = false;

  ORRERY_FIELDS(soft_state, hard_state, read_states, entries, snapshot, committed_entries, messages,
                must_sync);
  friend bool operator==(const Ready&, const Ready&) = default;
};

// ---- What Raft is told when the work is done

// Acknowledges that the data handed out for writing is on disk.
struct Written {
  Term term;       // the term in which the data was handed out
  EntryId last;    // the log's last entry at that time; index 0 = no entry was unstable
  Index snapshot;  // the index of the snapshot that was written, or 0

  ORRERY_FIELDS(term, last, snapshot);
  friend bool operator==(const Written&, const Written&) = default;
};

// Returns nothing if the Ready leaves nothing to acknowledge.
std::optional<Written> when_written(const State& raft, const Ready& ready);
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
