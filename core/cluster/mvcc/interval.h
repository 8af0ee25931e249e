// KeyInterval is the set of keys selected by a request's key and range_end. An empty range_end selects the single
// key, "\0" selects every key from `key` on, and anything else selects [key, range_end), which is empty (not an
// error) when range_end <= key.
//   differs: before 3.5.37, 3.6.18 and 3.7.5, etcd can take a range_end that is encoded with length 0 for "all later
//     keys", although it authorizes only the first. Protobuf encoders omit an empty field. Orrery does not tell the two
//     encodings apart, and selects one key whichever release it runs as.
//   from: etcd server/etcdserver/txn (mkGteRange); api/etcdserverpb/rpc.proto (RangeRequest)
#pragma once

#include <cstdint>

#include "base/blob.h"
#include "base/field_reflection.h"

namespace orrery::mvcc {

struct KeyInterval {
  enum class Kind : std::uint8_t { Single, FromKey, Bounded };

  Kind kind = Kind::Single;
  BytesView key;
  BytesView end;  // the exclusive upper bound, if the kind is Bounded

  static KeyInterval of(BytesView key, BytesView range_end) {
    if (range_end.empty()) return {Kind::Single, key, {}};
    if (range_end == BytesView("\0", 1)) return {Kind::FromKey, key, {}};
    return {Kind::Bounded, key, range_end};
  }

  bool contains(BytesView candidate) const {
    if (kind == Kind::Single) return candidate == key;
    return candidate >= key && !is_beyond(candidate);
  }

  // Reports whether `candidate` and all later keys are outside the interval.
  bool is_beyond(BytesView candidate) const {
    if (kind == Kind::Single) return candidate > key;
    return kind == Kind::Bounded && candidate >= end;
  }

  ORRERY_FIELDS(kind, key, end);
};

}  // namespace orrery::mvcc
