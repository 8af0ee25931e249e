// KeyIndex records the revisions of one key, grouped into generations; the values are in the backend. A generation
// starts with a put and ends with a tombstone. For example, [[2, 5, 7t] [9]] means created at 2, updated at 5, deleted
// at 7 and created again at 9. A read at 6 finds revision 5, and a read at 8 finds no key.
//
// Compaction at revision r drops what no read or watch at r or later can observe:
//   compact(6)   [[5, 7t] [9]]   5 stays, because it is still the key's value at 6
//   compact(7)   [[7t] [9]]      the tombstone stays, because a watch from 7 must report the deletion (etcd #18089)
//   compact(8)   [[9]]
//
//   differs: etcd's keyIndex stores its key; Orrery keeps the key only in the enclosing map.
//   also in: survivors.cc
//   invariant 1: every generation but the last ends with a tombstone; the last is alive or empty.
//             2: revisions ascend through all generations; `modified` is the last ever recorded.
//   from: etcd server/storage/mvcc/key_index.go (keyIndex, generation)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/condition_trace.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "mvcc/compat_switches.h"
#include "mvcc/revision.h"

namespace orrery::mvcc {

struct Generation {
  // The number of changes since the key was created, including the tombstone. Compaction does not lower it, so the
  // remaining revisions keep their versions.
  std::int64_t version = 0;
  Revision created;              // of the first put; main 0 = not known (a restored tombstone)
  Sequence<Revision> revisions;  // ascending; what compaction left of them

  bool empty() const { return revisions.empty(); }

  ORRERY_FIELDS(version, created, revisions);

  friend bool operator==(const Generation&, const Generation&) = default;
};

class KeyIndex {
 public:
  // A key's metadata at one revision.
  struct Found {
    Revision modified;
    Revision created;
    std::int64_t version = 0;

    ORRERY_FIELDS(modified, created, version);

    friend bool operator==(const Found&, const Found&) = default;
  };

  // requires: revision > modified()
  void put(Revision revision);
  // Ends the current generation. Returns false if the key does not exist (etcd's "revision not found").
  [[nodiscard]] bool tombstone(Revision revision);

  // Restores the key from its first stored record, a put.
  // requires: no generation yet
  void restore(Revision created, Revision modified, std::int64_t version);
  // The same when the first record is a tombstone, because its puts were compacted away.
  void restore_tombstone(Revision revision);

  // Returns the key as of revision `at`, or nothing if it did not exist then.
  std::optional<Found> find(std::int64_t at) const;
  // Returns all revisions from main revision `from` on, keeping only the last of several with the same main revision.
  std::vector<Revision> since(std::int64_t from) const;

  // Adds to `kept` the revisions <= at that survive a compaction at `at`. Here and below, `rules` selects historical
  // etcd bugs, normally none.
  void survivors(std::int64_t at, const Rules& rules, std::vector<Revision>& kept) const;
  // The same for HashKV (kv_hash.h), which omits a closing tombstone so that releases that remove it and releases
  // that keep it agree.
  void hash_survivors(std::int64_t at, const Rules& rules, std::vector<Revision>& kept) const;
  // Reports whether compact(at) would change anything.
  bool is_compactable(std::int64_t at, const Rules& rules) const;
  // Forgets everything that a reader at or above `at` cannot see.
  void compact(std::int64_t at, const Rules& rules);

  // Before scanning many keys, callers prefetch the generations of all of them, and then the revisions of each last
  // generation.
  void prefetch_generations() const { generations_.prefetch(); }

  void prefetch_revisions() const {
    if (!generations_.empty()) generations_.back().revisions.prefetch();
  }

  // True if no revision is left, so the key can be removed from the index.
  bool is_empty() const { return generations_.size() == 1 && generations_.front().empty(); }

  bool is_alive() const { return !generations_.empty() && !generations_.back().empty(); }

  Revision modified() const { return modified_; }

  const Sequence<Generation>& generations() const { return generations_; }

  std::size_t revision_count() const;

  ORRERY_FIELDS(modified_, generations_);

  friend bool operator==(const KeyIndex&, const KeyIndex&) = default;

 private:
  // Returns the position of the first generation that survives a compaction at `at`.
  std::size_t first_kept(std::int64_t at, const Rules& rules) const;
  void collect(std::int64_t at, const Rules& rules, bool with_tombstones,
               std::vector<Revision>& kept) const;

  bool is_last(std::size_t generation) const { return generation + 1 == generations_.size(); }

  Revision modified_;                 // the last change of any kind; grows only
  Sequence<Generation> generations_;  // oldest first
};

// Formats the index as "[[2, 5, 7t][9]]". Sub-revisions are shown only if they are not 0.
std::string to_text(const KeyIndex& index);

// Returns the violated invariants among those listed above.
Violations violations(const KeyIndex& index);

}  // namespace orrery::mvcc
