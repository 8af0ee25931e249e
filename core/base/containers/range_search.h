// RangeSearch decides, at each node of an interval tree, whether matching ranges can be in the node, its left subtree
// or its right subtree. One look suffices because nodes are ordered by range start and know the largest end in their
// subtree. Ends are compared by cached prefix, and by full bytes only when truncated prefixes are equal.
//   note: range_search.cc contains only turn_at, so that a lab can link a student's version instead.
//   from: Cormen et al., Introduction to Algorithms, 14.3; etcd pkg/adt/interval_tree.go
#pragma once

#include <compare>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/packed_key_prefix.h"

namespace orrery {

// Reports whether end a is at or before end b. An empty end is after all others.
inline bool end_less_or_equal(BytesView a, BytesView b) {
  return b.empty() || (!a.empty() && a <= b);
}

// Is a key before an end?
inline bool before_end(BytesView key, BytesView end) {
  return end.empty() || key < end;
}

// The half-open key range [begin, end). An empty end means no upper bound.
struct Interval {
  Blob begin;
  Blob end;

  // The single key k: [k, k + "\0").
  static Interval of_key(BytesView key) { return {Blob(key), Blob(Bytes(key) + '\0')}; }

  bool holds(BytesView key) const { return begin <= key && before_end(key, end); }

  // Does this range lie before the other one, without a common key?
  bool before(const Interval& other) const {
    return begin < other.begin && end_less_or_equal(end, other.begin);
  }

  ORRERY_FIELDS(begin, end);

  friend bool operator==(const Interval&, const Interval&) = default;

  friend std::strong_ordering operator<=>(const Interval& a, const Interval& b) {
    if (const auto order = a.begin <=> b.begin; order != 0) return order;
    if (a.end == b.end) return std::strong_ordering::equal;
    return end_less_or_equal(a.end, b.end) ? std::strong_ordering::less
                                           : std::strong_ordering::greater;
  }
};

inline PackedKeyPrefix head_of_end(BytesView end) {
  return end.empty() ? PackedKeyPrefix::greatest() : PackedKeyPrefix(end);
}

// The leading bytes of a range's begin and end, for fast comparison.
struct RangeHeads {
  PackedKeyPrefix begin;
  PackedKeyPrefix end;

  friend bool operator==(const RangeHeads&, const RangeHeads&) = default;
};

// An end, ordered as ends are.
struct RangeEnd {
  PackedKeyPrefix head;
  Blob bytes;  // empty where the head is whole, and where there is no upper end

  RangeEnd(const PackedKeyPrefix& its_head, const Blob& end)
      : head(its_head), bytes(head.is_whole() ? Blob() : end) {}

  Blob blob() const { return head.is_whole() ? Blob(head.whole()) : bytes; }

  friend bool operator==(const RangeEnd& a, const RangeEnd& b) {
    return a.head == b.head && (a.head.is_whole() || a.bytes == b.bytes);
  }

  friend bool operator<(const RangeEnd& a, const RangeEnd& b) {
    if (a.head != b.head) return a.head < b.head;
    return !a.head.is_whole() && !end_less_or_equal(b.bytes, a.bytes);
  }
};

// The query: a single key, or the range [begin, end).
struct RangeQuery {
  BytesView begin;
  BytesView end;
  bool is_key;  // begin alone; end is not looked at
  PackedKeyPrefix begin_head;
  PackedKeyPrefix end_head;

  explicit RangeQuery(BytesView key) : begin(key), is_key(true), begin_head(key) {}

  RangeQuery(BytesView its_begin, BytesView its_end)
      : begin(its_begin),
        end(its_end),
        is_key(false),
        begin_head(its_begin),
        end_head(head_of_end(its_end)) {}

  // Reports whether a range, or the last of several, ends before the key.
  bool is_behind(const PackedKeyPrefix& end_head_of_range, const Blob& end_of_range) const {
    return end_head_of_range == begin_head
               ? begin_head.is_whole() || !before_end(begin, end_of_range)
               : end_head_of_range < begin_head;
  }

  // Reports whether a range begins after the key.
  bool is_before(const PackedKeyPrefix& begin_head_of_range, const Blob& begin_of_range) const {
    if (begin_head_of_range < begin_head) return false;
    if (begin_head_of_range == begin_head && (begin_head.is_whole() || begin_of_range <= begin)) {
      return false;
    }
    if (is_key) return true;
    return begin_head_of_range == end_head ? end_less_or_equal(end, begin_of_range)
                                           : end_head < begin_head_of_range;
  }
};

// How a node's range and subtree relate to the key being searched for.
struct RangeNode {
  bool begins_later = false;    // its range begins after the key
  bool has_ended = false;       // its range has ended before the key
  bool all_have_ended = false;  // every range in its subtree ends before the key
};

// Where the search must continue to find ranges that contain the key.
struct Turn {
  bool left = false;   // among those that begin before the node's
  bool here = false;   // the node's own does
  bool right = false;  // among those that begin behind it
};

Turn turn_at(RangeNode node);

}  // namespace orrery
