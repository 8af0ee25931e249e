// Revision is the MVCC store's logical clock: `main` counts write transactions and `sub` the changes within one.
// Where the code has a revision as a plain number, such as `at`, it means `main`: the state after all those changes.
//
// A revision is not a Raft index: an entry that changes no key, such as a refused request or a new leader's empty
// entry, creates none. Revisions are not replicated either. Each member counts them itself, and all agree only because
// each applies the same entries exactly once. That is what lets a client take a revision from one member to another.
//
// Each record in the backend's `key` bucket is one change, keyed by its encoded revision, so key order is history
// order.
//
//   bytes:   offset 0  8 bytes  main, big endian
//                   8  1 byte   '_'
//                   9  8 bytes  sub, big endian
//                  17  1 byte   't', only for a tombstone (a deletion marker)
//   from: etcd server/storage/mvcc/revision.go (Revision, BucketKey)
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/result.h"

namespace orrery::mvcc {

struct Revision {
  std::int64_t main = 0;
  std::int64_t sub = 0;

  ORRERY_FIELDS(main, sub);

  friend constexpr auto operator<=>(const Revision&, const Revision&) = default;
};

// Formats a revision as "4.1".
std::string to_text(Revision revision);

// The decoded backend key of a record.
struct BucketKey {
  Revision revision;
  bool tombstone = false;

  ORRERY_FIELDS(revision, tombstone);

  friend bool operator==(const BucketKey&, const BucketKey&) = default;
};

// The encoded backend key of a revision, stored without an allocation.
class BucketKeyBytes {
 public:
  static constexpr std::size_t kSize = 17;           // the size of a put's key
  static constexpr std::size_t kTombstoneSize = 18;  // a tombstone's key ends with a 't'

  explicit BucketKeyBytes(Revision revision, bool tombstone = false);

  BytesView view() const { return BytesView(bytes_.data(), size_); }

  operator BytesView() const { return view(); }  // NOLINT: a row key is its bytes

 private:
  std::array<char, kTombstoneSize> bytes_{};
  std::size_t size_ = kSize;
};

// Fails with Errc::Corrupt if the bytes are not an encoded revision.
Result<BucketKey> decode_bucket_key(BytesView bytes);

}  // namespace orrery::mvcc
