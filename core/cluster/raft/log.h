// Log is a member's Raft log: the stable storage, the unstable suffix after it, and three cursors. `committed` is the
// highest index known to be committed, `applying` the highest handed to the state machine, and `applied` the highest
// that it has finished. Entries are handed out in pages limited by the bytes still outstanding.
//   also in: rules/repair.cc (maybe_append, find_conflict), rules/vote.cc (is_up_to_date)
//   invariant 1: applied <= applying <= committed <= last_index.
//   invariant 2: committed never falls.
//   invariant 3: the stable part ends where the unstable one begins, unless a snapshot waits to replace it.
//   from: raft paper Figure 2 (log[], commitIndex, lastApplied), 5.3, 5.4.1; etcd raft log.go
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/field_reflection.h"
#include "raft/config.h"
#include "raft/io.h"
#include "raft/storage.h"
#include "raft/unstable.h"

namespace orrery::raft {

// An index and term, which identify the same entry on every member (Log Matching, section 5.3).
struct EntryId {
  Term term;
  Index index;

  ORRERY_FIELDS(term, index);
  friend bool operator==(const EntryId&, const EntryId&) = default;
};

class Log {
 public:
  Log() = default;
  Log(Storage storage, std::uint64_t max_applying_bytes);

  const Storage& storage() const { return storage_; }

  Storage& storage() { return storage_; }

  const Unstable& unstable() const { return unstable_; }

  Index committed() const { return committed_; }

  Index applying() const { return applying_; }

  Index applied() const { return applied_; }

  Index first_index() const {
    const auto& snapshot = unstable_.snapshot();
    return snapshot ? snapshot->index + 1 : storage_.first_index();
  }

  Index last_index() const { return unstable_.end() - 1; }

  // Returns nothing if the index is compacted or beyond the end of the log.
  std::optional<Term> term(Index index) const;
  // Returns 0 where term() returns nothing.
  Term term_or_zero(Index index) const { return term(index).value_or(Term(0)); }

  EntryId last_entry() const { return {term_or_zero(last_index()), last_index()}; }

  bool has(EntryId id) const { return term(id.index) == id.term; }

  // requires: first_index() <= index <= last_index()
  const raftpb::Entry& at(Index index) const;

  // Returns the entries in [low, high), limited to `max_bytes` but at least one. Returns nothing if `low` is
  // compacted.
  std::optional<std::vector<raftpb::Entry>> slice(Index low, Index high,
                                                  std::uint64_t max_bytes) const;

  // Reports whether a log that ends with the given entry is at least as up to date as this one (section 5.4.1).
  bool is_up_to_date(EntryId theirs) const;

  // The last entry at or before `from` whose term is at most `term`: two logs cannot agree between it and `from`.
  EntryId find_conflict_by_term(Index from, Term term) const;

  // Handles AppendEntries on the follower: checks consistency, removes conflicting entries and advances the commit
  // index (Figure 2). Returns the index of the last new entry, or nothing if the previous entry does not match.
  std::optional<Index> maybe_append(const Io& io, EntryId previous,
                                    std::span<const raftpb::Entry> entries, Index leader_commit);

  // requires: entries not empty, the first above committed()
  void append(const Io& io, std::span<const raftpb::Entry> entries);

  // Panics if the index is beyond the end of the log, because committed entries must then have been lost.
  void commit_to(Index index);

  // Replaces the whole log with a snapshot from the leader.
  void restore(const Io& io, raftpb::Snapshot snapshot);

  // -- handing entries to a Ready, and acknowledging them

  std::vector<raftpb::Entry> next_committed_entries(bool allow_unstable) const;
  bool has_next_committed_entries(bool allow_unstable) const;

  void accept_unstable() { unstable_.accept_in_progress(); }

  void accept_applying(Index index, std::uint64_t bytes, bool allow_unstable);
  void applied_to(Index index, std::uint64_t bytes);

  void stable_to(const Io& io, EntryId id) { unstable_.stable_to(io, id.index, id.term); }

  void stable_snapshot_to(Index index) { unstable_.stable_snapshot_to(index); }

  // Returns the snapshot to send, preferring one that awaits installation to the stored one. Returns nothing while a
  // snapshot is being created.
  const raftpb::Snapshot* snapshot() const;

  ORRERY_FIELDS(storage_, unstable_, committed_, applying_, applied_, max_applying_bytes_,
                applying_bytes_, applying_paused_);
  friend bool operator==(const Log&, const Log&) = default;

 private:
  friend struct LogRepairBridge;  // repeats here what a student's maybe_append did in its sandbox

  Index find_conflict(const Io& io, std::span<const raftpb::Entry> entries) const;
  Index max_appliable(bool allow_unstable) const;

  Storage storage_;
  Unstable unstable_;
  Index committed_;
  Index applying_;
  Index applied_;
  std::uint64_t max_applying_bytes_ = kNoLimit;
  std::uint64_t applying_bytes_ = 0;  // encoded bytes of entries in (applied, applying]
  bool applying_paused_ = false;      // until applied entries are acknowledged
};

// Formats the log as etcd does: "committed=3, applied=2, applying=3, unstable.offset=4, ..."
std::string to_text(const Log& log);

// The encoded size, which the limits on messages and Ready batches use.
std::uint64_t encoded_bytes(std::span<const raftpb::Entry> entries);
// The size of the data alone, which the limits on uncommitted and in-flight bytes use.
std::uint64_t payload_bytes(std::span<const raftpb::Entry> entries);

}  // namespace orrery::raft
