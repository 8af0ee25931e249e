// TreeIndex is the in-memory B-tree that maps each key to its revision history (KeyIndex). A range read uses it to
// find which keys existed at a revision before reading any backend record.
//   invariant: no key with an empty history is in the tree.
//   from: etcd server/storage/mvcc/index.go (treeIndex)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "mvcc/compaction_keep_set.h"
#include "mvcc/index_key.h"
#include "mvcc/interval.h"
#include "mvcc/key_index.h"

namespace orrery::mvcc {

class TreeIndex {
 public:
  using Map = OrderedMap<IndexKey, KeyIndex>;

  struct Hit {
    Blob key;
    Revision modified;

    ORRERY_FIELDS(key, modified);
  };

  struct Hits {
    std::vector<Hit> hits;   // in key order, at most the limit
    std::int64_t total = 0;  // all that match, whatever the limit

    ORRERY_FIELDS(hits, total);
  };

  void put(const Blob& key, Revision revision);
  // Returns false if the key does not exist.
  [[nodiscard]] bool tombstone(const Blob& key, Revision revision);
  // Builds the index from all keys at once, in ascending order.
  static TreeIndex from_sorted(std::vector<Map::value_type> keys);

  const KeyIndex* find_key(BytesView key) const { return keys_.find(KeyQuery(key)); }

  std::optional<KeyIndex::Found> find(BytesView key, std::int64_t at) const;
  // Returns the keys of the interval that existed at revision `at`. A limit of 0 means no limit.
  Hits range(const KeyInterval& interval, std::int64_t at, std::int64_t limit) const;
  std::int64_t count(const KeyInterval& interval, std::int64_t at) const;

  // Drops the revisions that no read at or above `at` can see, and returns those <= `at` that remain.
  KeepSet compact(std::int64_t at, const Rules& rules);
  // Returns the revisions <= `at` that the hash at `at` includes.
  KeepSet keep(std::int64_t at, const Rules& rules) const;

  std::size_t size() const { return keys_.size(); }

  const Map& keys() const { return keys_; }

  ORRERY_FIELDS(keys_);

  friend bool operator==(const TreeIndex&, const TreeIndex&) = default;

 private:
  Map keys_;
};

// Checks the invariants of the tree and of every key.
Violations violations(const TreeIndex& index);

}  // namespace orrery::mvcc
