// TreeIndex is the index of the whole store: a sorted map from each key to its history (key_index.h). It tells a reader
// which keys existed at a revision, and which record has the value of each, without touching the disk.
//
// A deleted key stays in the map, because it can still be read at earlier revisions. Only a compaction removes it.
//
//   invariant: no key with an empty history is in the tree.
//   from: etcd server/storage/mvcc/index.go (treeIndex)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "mvcc/interval.h"
#include "mvcc/key_index.h"
#include "mvcc/support/index_key.h"
#include "mvcc/support/keep_set.h"

namespace orrery::mvcc {

class TreeIndex {
 public:
  // A B-tree. IndexKey and KeyQuery are just a key's bytes, in a form that is quick to compare.
  using Map = OrderedMap<IndexKey, KeyIndex>;

  // A key that a range found, and the revision of the record that has its value.
  struct Hit {
    Blob key;
    Revision modified;

    ORRERY_FIELDS(key, modified);
  };
  struct Hits {
    std::vector<Hit> hits;   // in key order, up to the limit
    std::int64_t total = 0;  // how many there would be without a limit

    ORRERY_FIELDS(hits, total);
  };

  // requires: the keys ascend
  static TreeIndex from_sorted(std::vector<Map::value_type> keys);

  // These four do what KeyIndex's functions do, for the key that you name.
  void put(const Blob& key, Revision revision);
  [[nodiscard]] bool tombstone(const Blob& key, Revision revision);
  std::optional<KeyIndex::Found> latest(BytesView key) const;
  std::optional<KeyIndex::Found> find(BytesView key, std::int64_t at) const;

  // Returns the keys of the interval that existed at revision `at`. A limit of 0 means no limit. An interval is one
  // key, the keys in [key, end), or all keys from one on.
  Hits range(const KeyInterval& interval, std::int64_t at, std::int64_t limit) const;
  std::int64_t count(const KeyInterval& interval, std::int64_t at) const;

  // Compacts every key, and returns their survivors: the set of revisions up to `at` whose records must stay.
  KeepSet compact(std::int64_t at);
  // Returns the revisions that a read of all keys at `at` would fetch. Unlike the survivors, they include no
  // tombstone. Only the checksum needs them.
  KeepSet keep(std::int64_t at) const;

  // Returns null if the key has no history.
  const KeyIndex* find_key(BytesView key) const { return keys_.find(KeyQuery(key)); }
  const Map& keys() const { return keys_; }
  std::size_t size() const { return keys_.size(); }

  ORRERY_FIELDS(keys_);
  friend bool operator==(const TreeIndex&, const TreeIndex&) = default;

 private:
  Map keys_;
};

// Checks the invariants of the tree and of every key (support/invariants.cc).
Violations violations(const TreeIndex& index);

}  // namespace orrery::mvcc
