// An Endpoint is where a range begins or ends: a key, or infinity for a range without an end. Endpoints compare as
// their keys do, which is all that the interval tree needs to know.
//
// They exist for speed. A key's bytes lie elsewhere in memory, so each comparison in a large tree would miss the cache.
// An endpoint carries the first bytes with it (packed_key_prefix.h), and needs the rest only if those are equal.
#pragma once

#include <compare>

#include "base/blob.h"
#include "base/packed_key_prefix.h"

namespace orrery {

template <class Key>
class BasicEndpoint {
 public:
  static BasicEndpoint at(const Key& key) { return {PackedKeyPrefix(key), key}; }

  // As in an Interval, an empty end means infinity.
  static BasicEndpoint at_end(const Key& end) {
    return {end.empty() ? PackedKeyPrefix::greatest() : PackedKeyPrefix(end), end};
  }

  // Returns the key, which is empty for infinity.
  Blob blob() const { return prefix_.is_whole() ? Blob(prefix_.whole()) : Blob(long_key_); }

  template <class OtherKey>
  std::strong_ordering operator<=>(const BasicEndpoint<OtherKey>& other) const {
    const std::strong_ordering order = prefix_ <=> other.prefix_;
    if (order != 0 || prefix_.is_whole()) return order;
    return BytesView(long_key_) <=> BytesView(other.long_key_);
  }

  friend bool operator==(const BasicEndpoint&, const BasicEndpoint&) = default;

 private:
  template <class>
  friend class BasicEndpoint;

  BasicEndpoint(const PackedKeyPrefix& prefix, const Key& key)
      : prefix_(prefix), long_key_(prefix.is_whole() ? Key() : key) {}

  PackedKeyPrefix prefix_;
  Key long_key_;  // empty if the prefix is the whole key
};

using Endpoint = BasicEndpoint<Blob>;
using EndpointView = BasicEndpoint<BytesView>;  // borrows its key

}  // namespace orrery
