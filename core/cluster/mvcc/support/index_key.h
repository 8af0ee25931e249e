// IndexKey is a key in the MVCC tree index, stored with its cached prefix (packed_key_prefix.h); this header also has
// the matching query type. A search among 100,000 keys makes about twenty comparisons, and the inline prefixes let it
// read the bytes of at most one key.
//   invariant: equality, order and digest are those of the bytes.
#pragma once

#include <compare>
#include <utility>

#include "base/blob.h"
#include "base/packed_key_prefix.h"

namespace orrery::mvcc {

// A key to look up. It is a view, so it must not outlive its bytes and is never part of a world.
struct KeyQuery {
  PackedKeyPrefix head;
  BytesView bytes;

  explicit KeyQuery(BytesView its_bytes) : head(its_bytes), bytes(its_bytes) {}
};

class IndexKey {
 public:
  IndexKey() = default;

  explicit IndexKey(Blob blob) : head_(blob), blob_(std::move(blob)) {}

  const Blob& blob() const { return blob_; }

  BytesView view() const { return blob_; }

  operator BytesView() const { return blob_; }  // NOLINT: a key is its bytes

  Digest digest() const { return blob_.digest(); }

  friend bool operator==(const IndexKey& a, const IndexKey& b) { return (a <=> b) == 0; }

  friend std::strong_ordering operator<=>(const IndexKey& a, const IndexKey& b) {
    return a.compare(b.head_, b.blob_);
  }

  friend bool operator==(const IndexKey& a, const KeyQuery& b) { return (a <=> b) == 0; }

  friend std::strong_ordering operator<=>(const IndexKey& a, const KeyQuery& b) {
    return a.compare(b.head, b.bytes);
  }

  friend bool operator==(const IndexKey& a, BytesView b) { return a.blob_ == b; }

  friend std::strong_ordering operator<=>(const IndexKey& a, BytesView b) { return a.blob_ <=> b; }

 private:
  std::strong_ordering compare(const PackedKeyPrefix& head, BytesView bytes) const {
    if (head_ != head || head.is_whole()) return head_ <=> head;
    return blob_.view() <=> bytes;
  }

  PackedKeyPrefix head_;
  Blob blob_;
};

}  // namespace orrery::mvcc
