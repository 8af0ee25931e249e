// RestoredKeys is a temporary hash table of the keys seen while the key index is rebuilt at startup. Records arrive in
// revision order and mostly repeat earlier keys, so hashing and sorting once at the end is cheaper than maintaining a
// sorted tree. The table uses linear probing, has a power-of-two size and is at most half full.
//   invariant: the order within the table is not observable.
//   from: etcd server/storage/mvcc/kvstore.go (restoreIntoIndex, which caches keys for the same reason)
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "mvcc/key_index.h"

namespace orrery::mvcc {

struct RestoredKey {
  Blob key;
  KeyIndex index;
  LeaseId lease{};  // the lease in the key's newest record

  ORRERY_FIELDS(key, index, lease);
};

class RestoredKeys {
 public:
  // A key that has not been seen gets an index without generations. The reference is valid until the next call.
  RestoredKey& find_or_add(BytesView key);

  std::size_t size() const { return met_.size(); }

  // Returns all keys, sorted.
  std::vector<RestoredKey> sorted() &&;

 private:
  struct Slot {
    std::uint32_t tag = 0;     // part of the key's digest, which rules out most other keys
    std::uint32_t number = 0;  // its position in met_ plus one; 0 = the slot is free
  };

  void place(Digest digest, std::uint32_t number);
  void grow();

  std::vector<RestoredKey> met_;
  std::vector<Slot> slots_{16};
};

}  // namespace orrery::mvcc
