// Storage is the in-memory copy of the persisted Raft log, like etcd's MemoryStorage: a snapshot, the entries after
// it, and the term of the last compacted entry. Raft treats its contents as durable, so the caller must sync data
// before adding it.
//   invariant: entries_[i].index = compacted_index_ + 1 + i, terms never fall.
//   from: etcd raft storage.go (MemoryStorage)
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/raftpb.h"

namespace orrery::raft {

class Storage {
 public:
  const raftpb::HardState& hard_state() const { return hard_state_; }

  void set_hard_state(const raftpb::HardState& state) { hard_state_ = state; }

  Index first_index() const { return compacted_index_ + 1; }

  Index last_index() const { return compacted_index_ + entries_.size(); }

  // Returns the term of an entry in [first_index - 1, last_index]. The term of the last compacted entry is kept for
  // the AppendEntries consistency check.
  Result<Term> term(Index index) const;
  std::optional<Term> known_term(Index index) const {
    if (index <= compacted_index_ || index > last_index()) {
      return index == compacted_index_ ? std::optional(compacted_term_) : std::nullopt;
    }
    return at(index).term;
  }

  // requires: first_index() <= index <= last_index()
  const raftpb::Entry& at(Index index) const { return entries_[index - compacted_index_ - 1]; }

  // Returns the entries in [low, high), limited to `max_bytes` but at least one.
  Result<std::vector<raftpb::Entry>> entries(Index low, Index high, std::uint64_t max_bytes) const;

  // The newest snapshot of the state machine: what a follower that is too far behind is sent, and where a
  // restart begins.
  const raftpb::Snapshot& snapshot() const { return snapshot_; }

  // Replaces the snapshot without changing the log.
  void set_snapshot(raftpb::Snapshot snapshot) { snapshot_ = std::move(snapshot); }

  // Returns false while a snapshot is being created. Raft then asks again later.
  bool snapshot_available() const { return snapshot_available_; }

  // Overwrites from the first given entry on. Entries that are compacted already are skipped.
  // requires: no gap between last_index() and the first entry
  void append(const std::vector<raftpb::Entry>& entries);

  // The whole log is replaced by a snapshot that came from the leader.
  Result<void> apply_snapshot(raftpb::Snapshot snapshot);

  // Records a snapshot of the state machine at `index`. The log is not truncated; see compact().
  Result<void> create_snapshot(Index index, raftpb::ConfState conf_state, Blob data);

  // Discards the entries up to and including `index`.
  Result<void> compact(Index index);

  ORRERY_FIELDS(hard_state_, snapshot_, snapshot_available_, compacted_index_, compacted_term_,
                entries_);
  friend bool operator==(const Storage&, const Storage&) = default;

 private:
  raftpb::HardState hard_state_;
  raftpb::Snapshot snapshot_;
  bool snapshot_available_ = true;
  Index compacted_index_;  // the index of the last compacted entry
  Term compacted_term_;    // the term of that entry
  Sequence<raftpb::Entry> entries_;
};

}  // namespace orrery::raft
