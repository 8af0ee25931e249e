// Defines a range of keys, and the decision that an interval tree's search makes at each node (interval_tree.h).
//   from: Cormen et al., Introduction to Algorithms, 14.3; etcd pkg/adt/interval_tree.go
#pragma once

#include <compare>

#include "base/blob.h"
#include "base/field_reflection.h"

namespace orrery {

// ---- The search's decision

// Not a node itself, but what the search learns by comparing one with its key. If the query is a range instead, "begins
// after the key" means after every key of that range, and "ends at or before the key" refers to its first key.
struct RangeNode {
  bool begins_later = false;    // its range begins after the key
  bool has_ended = false;       // its range ends at or before the key
  bool all_have_ended = false;  // so does its max, and with it every range in its subtree

  ORRERY_FIELDS(begins_later, has_ended, all_have_ended);
};

// Where the ranges that contain the key can be.
struct Turn {
  bool left = false;   // among those that sort before the node's
  bool here = false;   // the node's own range contains it
  bool right = false;  // among those that sort after the node's

  ORRERY_FIELDS(left, here, right);
};

Turn turn_at(RangeNode node);

// ---- Ranges

// An empty end means that a range has no end, so it compares as larger than any key.
inline bool before_end(BytesView key, BytesView end) {
  return end.empty() || key < end;
}

inline bool end_less_or_equal(BytesView a, BytesView b) {
  return b.empty() || (!a.empty() && a <= b);
}

// The half-open key range [begin, end). Ranges sort by their beginnings, and then by their ends.
struct Interval {
  Blob begin;
  Blob end;

  // Returns the range that contains only this key. The next key after any key is that key with a zero byte added.
  static Interval of_key(BytesView key) { return {Blob(key), Blob(Bytes(key) + '\0')}; }

  bool holds(BytesView key) const { return begin <= key && before_end(key, end); }

  // Reports whether this range lies wholly before the other one.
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

}  // namespace orrery
