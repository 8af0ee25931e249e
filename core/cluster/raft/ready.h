// Ready is the batch of work that Raft hands to its caller: what to persist, send and apply.
//
// The paper says "updated on stable storage before responding to RPCs" (Figure 2). Raft itself does no disk or network
// I/O here, so that rule becomes the caller's duty, and it matters for each of the three persistent fields:
// - A member that forgot its term would follow a leader that it has helped to depose.
// - A member that forgot its vote could vote twice in a term, which elects two leaders.
// - A member that forgot an acknowledged entry would leave a committed entry on less than a majority.
// The commit index needs no fsync, because the leader tells it again.
//
// The caller takes a Ready (Raft::take_ready), performs all of it in the order given below, adds the persisted data to
// Storage (storage.h) and calls Raft::advance. One Ready covers many messages, so one fsync serves many proposals.
//
//   note: only etcd's test scripts use Config::async_storage_writes. In that mode, writes are MsgStorageAppend and
//            MsgStorageApply messages to two local workers, each carrying the responses to deliver on completion.
//            Several Readys may be outstanding, and advance() is not used.
//   from: raft paper Figure 2 (persistent state before responding), thesis 10.2.1; etcd raft node.go (Ready),
//         rawnode.go
#pragma once

#include <optional>
#include <string>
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

// Process a Ready in this order: persist the snapshot, entries and hard state, send the messages, then apply the
// committed entries. A leader may send before its write completes, because its own vote and acknowledgment are not
// among the messages. A follower must not.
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

  // Except on a leader, to be sent after all of the above is on disk. When a MsgSnap is among them, its outcome must be
  // reported (Raft::report_snapshot).
  std::vector<Message> messages;

  // Whether the write needs an fsync before continuing. False if only the commit index has changed.
  bool must_sync = false;

  ORRERY_FIELDS(soft_state, hard_state, read_states, entries, snapshot, committed_entries, messages,
                must_sync);
  friend bool operator==(const Ready&, const Ready&) = default;
};

}  // namespace orrery::raft
