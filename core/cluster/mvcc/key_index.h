// KeyIndex is the history of one key: the revisions at which it changed. The values are in the backend.
//
// A key can be deleted and created again, and each of its lives is a generation. A generation begins with a put and
// ends with a tombstone, which also opens an empty generation for the next life. So the index needs no flag for
// tombstones: every generation but the last ends with one. Below, a generation is in brackets, and t is a tombstone.
//
//   after          the history is     a read at 6 finds   a read at 8 finds
//   put at 2       [[2]]              2                   2
//   put at 5       [[2, 5]]           5                   5
//   delete at 7    [[2, 5, 7t][]]     5                   no key
//   put at 9       [[2, 5, 7t][9]]    5                   no key
//
// A compaction drops whatever no read or watch can observe from its revision on:
//
//   compact(6)     [[5, 7t][9]]       5 stays, because it is still the key's value at 6
//   compact(7)     [[7t][9]]          the tombstone stays, because a watch from 7 must report the deletion
//   compact(8)     [[9]]              nobody can tell any longer that the key had an earlier life
//
//   invariant: every generation but the last ends with a tombstone, and only the last can be empty.
//   invariant: revisions ascend through all generations.
//   differs: etcd's keyIndex stores its key; Orrery keeps the key only in the enclosing map.
//   from: etcd server/storage/mvcc/key_index.go (keyIndex, generation)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "mvcc/revision.h"

namespace orrery::mvcc {

// A Sequence is a vector whose copies share their elements, because the simulator keeps copies of a member's earlier
// states. To change an element, we ask for it with edit(i).

// One life of a key. A compaction drops revisions from the front, but clients must still learn when the key was created
// and how often it has changed. So those two are fields of their own.
struct Generation {
  std::int64_t version = 0;  // the number of changes in this life, the tombstone included
  Revision created;          // that of the first put, or 0.0 if a restart found only the tombstone
  Sequence<Revision> revisions;  // ascending

  bool empty() const { return revisions.empty(); }

  ORRERY_FIELDS(version, created, revisions);
  friend bool operator==(const Generation&, const Generation&) = default;
};

class KeyIndex {
 public:
  // A key as it was at some revision.
  struct Found {
    Revision modified;  // its last put, which is the record that has its value
    Revision created;
    std::int64_t version = 0;  // 1 after the put that created it, 2 after the next, and so on

    ORRERY_FIELDS(modified, created, version);
    friend bool operator==(const Found&, const Found&) = default;
  };

  // requires: revision > modified()
  void put(Revision revision);
  // Returns false, and changes nothing, if the key does not exist.
  [[nodiscard]] bool tombstone(Revision revision);

  // These return the key after its last change, or as of revision `at`, or nothing if it did not exist then.
  std::optional<Found> latest() const;
  std::optional<Found> find(std::int64_t at) const;

  // Appends to `kept` the revisions up to `at` that survive a compaction at `at`. All later ones survive anyway.
  void survivors(std::int64_t at, std::vector<Revision>& kept) const;
  // Drops the others.
  void compact(std::int64_t at);

  // After a restart, these begin the history with the oldest record that compaction has left: a put, or a tombstone.
  // requires: there is no generation yet
  void restore(Revision created, Revision modified, std::int64_t version);
  void restore_tombstone(Revision revision);

  bool is_alive() const { return !generations_.empty() && !generations_.back().empty(); }
  // True if compaction has left nothing of the key.
  bool is_empty() const { return generations_.size() == 1 && generations_.front().empty(); }
  // True if the history is one put, so that no compaction can shorten it.
  bool is_single_put() const {
    return generations_.size() == 1 && generations_.front().revisions.size() == 1;
  }
  Revision modified() const { return modified_; }
  const Sequence<Generation>& generations() const { return generations_; }

  // ---- For the debugger (support/inspection.cc)

  // Returns the revisions from main revision `from` on, but only the last of each transaction.
  std::vector<Revision> since(std::int64_t from) const;
  std::size_t revision_count() const;

  ORRERY_FIELDS(modified_, generations_);
  friend bool operator==(const KeyIndex&, const KeyIndex&) = default;

 private:
  bool is_last(std::size_t generation) const { return generation + 1 == generations_.size(); }
  bool ended_before(std::size_t generation, std::int64_t at) const;

  Revision modified_;                 // the last change of any kind, even if it has been compacted
  Sequence<Generation> generations_;  // oldest first
};

// Formats a history as above. Sub-revisions are shown only if they are not 0.
std::string to_text(const KeyIndex& index);
// Checks the invariants above (support/invariants.cc).
Violations violations(const KeyIndex& index);

}  // namespace orrery::mvcc
