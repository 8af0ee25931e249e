// The log of one member, and the rules that compare it with another member's (sections 5.3 and 5.4.1).
//
// A term has one leader, which creates at most one entry at each index, so an index and a term identify an entry. And a
// follower accepts entries only if it has the one that comes before them in the leader's log. By induction, two logs
// that share an entry are identical up to it. That is Log Matching: comparing two numbers compares two whole logs.
//
// Example: the entries of the leader have the terms 1 1 3 3. A follower still has three from the leader of term 2.
//
//   the leader sends                    the follower's log   maybe_append returns
//                                       1 1 2 2 2
//   entry 4, after entry 3 of term 3    1 1 2 2 2            nothing, since its entry 3 is another one
//   3 and 4, after entry 2 of term 1    1 1 3 3              4, having cut its log at the first conflict
//   an old copy of "3, after entry 2"   1 1 3 3              3, and it keeps entry 4, which it has acknowledged
//
// The log is kept in two parts, because Raft does not wait for the disk. New entries are unstable (unstable.h) until
// the server reports them written, and are then read from the storage (storage.h). Three cursors move along it:
//
//             first_index       applied    applying    committed             last_index
//                  v               v           v           v                      v
//   ..compacted..  [=========== storage ==========================][== unstable ==]
//
// `committed` is the paper's commitIndex, and `applied` its lastApplied. Entries up to `applying` have been handed to
// the state machine, which may still be working on them.
//
//   invariant 1: applied <= applying <= committed <= last_index.
//   invariant 2: committed never falls.
//   invariant 3: there is no gap between the two parts, unless a snapshot waits to replace the storage. They overlap
//                while entries that replace stored ones are being written, and then the unstable part counts.
//   from: raft paper Figure 2 (log[], commitIndex, lastApplied), 5.3, 5.4.1; etcd raft log.go (isUpToDate, maybeAppend)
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

// Names the same entry on every member.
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

  // ---- Comparing and repairing logs

  // Whether a log that ends with `theirs` is at least as up to date as this one.
  bool is_up_to_date(EntryId theirs) const;

  // The follower's side of AppendEntries, steps 2 to 5 in Figure 2. Returns the index up to which this log is now known
  // to match the leader's, or nothing if it lacks `previous`.
  std::optional<Index> maybe_append(const Io& io, EntryId previous,
                                    std::span<const raftpb::Entry> entries, Index leader_commit);

  // Returns the last entry up to `from` whose term is at most `max_term`. After a rejection, both sides use it to skip
  // the entries that cannot match.
  EntryId find_conflict_by_term(Index from, Term max_term) const;

  // ---- Changing the log

  // Replaces the log from the first of these entries on.
  // requires: entries not empty, the first above committed()
  void append(const Io& io, std::span<const raftpb::Entry> entries);

  // Raises the commit index, and never lowers it.
  void commit_to(Index index);

  // Replaces the whole log with a snapshot from the leader.
  void restore(const Io& io, raftpb::Snapshot snapshot);

  // ---- Reading

  Index committed() const { return committed_; }
  Index applying() const { return applying_; }
  Index applied() const { return applied_; }

  Index first_index() const {
    const auto& snapshot = unstable_.snapshot();
    return snapshot ? snapshot->index + 1 : storage_.first_index();
  }
  Index last_index() const { return unstable_.end() - 1; }
  EntryId last_entry() const { return {term_or_zero(last_index()), last_index()}; }

  // Knows the terms from first_index() - 1, the last compacted entry, to last_index(). Returns nothing for any other.
  std::optional<Term> term(Index index) const;
  Term term_or_zero(Index index) const { return term(index).value_or(Term(0)); }
  bool has(EntryId id) const { return term(id.index) == id.term; }

  // requires: first_index() <= index <= last_index()
  const raftpb::Entry& at(Index index) const;

  // Returns the entries in [low, high), limited to `max_bytes` but at least one. Returns nothing if `low` is
  // compacted.
  std::optional<std::vector<raftpb::Entry>> slice(Index low, Index high,
                                                  std::uint64_t max_bytes) const;

  // Returns the snapshot to send, preferring one that awaits installation to the stored one. Returns nothing while a
  // snapshot is being created.
  const raftpb::Snapshot* snapshot() const;

  // ---- For the Ready (ready.h), which hands entries out to be written and applied

  const Storage& storage() const { return storage_; }
  Storage& storage() { return storage_; }
  const Unstable& unstable() const { return unstable_; }

  // The unstable part has been handed out, and later, it is on disk.
  void accept_unstable() { unstable_.accept_in_progress(); }
  void stable_to(const Io& io, EntryId id) { unstable_.stable_to(io, id.index, id.term); }
  void stable_snapshot_to(Index index) { unstable_.stable_snapshot_to(index); }

  // With `allow_unstable`, these include committed entries that are not on this member's own disk yet.
  bool has_next_committed_entries(bool allow_unstable) const;
  std::vector<raftpb::Entry> next_committed_entries(bool allow_unstable) const;

  // The entries up to `index` have been handed out, and later, they are applied.
  void accept_applying(Index index, std::uint64_t bytes, bool allow_unstable);
  void applied_to(Index index, std::uint64_t bytes);

  ORRERY_FIELDS(storage_, unstable_, committed_, applying_, applied_, max_applying_bytes_,
                applying_bytes_, applying_paused_);
  friend bool operator==(const Log&, const Log&) = default;

 private:
  friend struct LogRepairBridge;  // for the lab in which students write maybe_append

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
