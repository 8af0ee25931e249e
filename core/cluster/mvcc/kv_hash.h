// Computes HashKV, the checksum of the key-value history up to a revision that members compare to detect corruption.
// It is a CRC-32C over "key" and then each record's key and value in order. Records at or below the compaction
// revision count only if compaction keeps them, so the hash does not depend on how far the deletion has progressed. A
// tombstone exactly at the compaction revision never counts, because old releases removed it and new ones keep it.
//   in: store_hash.cc
//   from: etcd server/storage/mvcc/hash.go (kvHasher)
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "mvcc/revision.h"
#include "mvcc/support/keep_set.h"

namespace orrery::mvcc {

inline constexpr std::size_t kStoredHashes = 10;  // a store remembers this many compactions' hashes

struct KeyValueHash {
  std::uint32_t hash = 0;
  std::int64_t compact_revision = 0;  // up to it, only the surviving records were hashed
  std::int64_t revision = 0;          // later records were not hashed

  ORRERY_FIELDS(hash, compact_revision, revision);

  friend bool operator==(const KeyValueHash&, const KeyValueHash&) = default;
};

class KeyValueHasher {
 public:
  KeyValueHasher() = default;
  KeyValueHasher(std::int64_t compact_revision, std::int64_t revision, KeepSet keep);

  // Adds a record to the hash, unless it is filtered out. Records must come in key order.
  void write(const BucketKey& row, BytesView key, BytesView value);
  KeyValueHash finish() const;

  ORRERY_FIELDS(crc_, compact_revision_, revision_, keep_);

  friend bool operator==(const KeyValueHasher&, const KeyValueHasher&) = default;

 private:
  std::uint32_t crc_ = 0;
  std::int64_t compact_revision_ = -1;
  std::int64_t revision_ = 0;
  KeepSet keep_;
};

}  // namespace orrery::mvcc
