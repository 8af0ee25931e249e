// A node of the interval tree (interval_tree.h), and how a query is compared with it.
//
// Unlike a textbook's nodes, these can be shared. Orrery's simulator saves a member's state by copying it, so a copy of
// a tree shares all its nodes with the original. A change then copies only the nodes that it touches: see edit(). A
// shared node has several parents, which is why there are no parent pointers. The search needs neither a node's size
// nor its digest, a hash by which the simulator compares states.
//   invariant: between changes, max and size describe the node's subtree.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/containers/endpoint.h"
#include "base/containers/node_ptr.h"
#include "base/containers/range_search.h"
#include "base/digest.h"

namespace orrery {

template <class Entry>
struct IntervalNode {
  // A pointer that counts references. It is null where there is no child.
  using Link = NodePtr<IntervalNode>;

  std::uint32_t refs = 1;   // how many links lead here
  bool red = true;          // or else black (rb_tree.h)
  bool has_digest = false;  // whether `digest` is up to date
  Link left;
  Link right;
  Endpoint begin;  // of the entry's range
  Endpoint end;
  Endpoint max;  // the largest end in the subtree
  Entry entry;
  std::size_t size = 1;  // the number of nodes in the subtree
  Digest digest = 0;     // of the subtree's entries

  explicit IntervalNode(Entry its_entry)
      : begin(Endpoint::at(its_entry.range.begin)),
        end(Endpoint::at_end(its_entry.range.end)),
        max(end),
        entry(std::move(its_entry)) {}

  // A node's max depends only on the node and its two children. That is what makes it cheap to maintain: a change can
  // affect only the nodes above it.
  const Endpoint& subtree_max() const {
    const Endpoint* largest = &end;
    if (left && left->max > *largest) largest = &left->max;
    if (right && right->max > *largest) largest = &right->max;
    return *largest;
  }

  std::size_t subtree_size() const { return size_of(left) + 1 + size_of(right); }

  static std::size_t size_of(const Link& link) { return link ? link->size : 0; }

  // A missing child counts as black.
  static bool is_red(const Link& link) { return link && link->red; }

  // The tree's order, which is that of Interval. `range_begin` is the range's beginning, and nearly always decides.
  std::strong_ordering order_of(const Interval& range, const EndpointView& range_begin) const {
    const std::strong_ordering order = range_begin <=> begin;
    return order != 0 ? order : range <=> entry.range;
  }

  // Finds the node of exactly this range, as in any binary search tree.
  static const IntervalNode* find(const IntervalNode* node, const Interval& range) {
    const EndpointView range_begin = EndpointView::at(range.begin);
    while (node != nullptr) {
      const std::strong_ordering order = node->order_of(range, range_begin);
      if (order == 0) break;
      node = (order < 0 ? node->left : node->right).get();
    }
    return node;
  }

  // Returns the link's node for changing. If another tree shares that node, the link gets a copy of its own first.
  // requires: the node that holds the link is not shared
  static IntervalNode& edit(Link& link) {
    if (link.shared()) {
      auto* copy = new IntervalNode(*link);
      copy->refs = 1;
      link = Link(copy);
    }
    link->has_digest = false;
    return *link;
  }

  static void destroy(IntervalNode* node) { delete node; }
};

// What a search looks for: the ranges that contain a key, or those that overlap [begin, end).
struct RangeQuery {
  EndpointView begin;
  EndpointView end;  // the same as `begin` in a query for one key

  explicit RangeQuery(BytesView key) : begin(EndpointView::at(key)), end(begin) {}

  RangeQuery(BytesView its_begin, BytesView its_end)
      : begin(EndpointView::at(its_begin)), end(EndpointView::at_end(its_end)) {}

  template <class Node>
  RangeNode compare(const Node& node) const {
    __builtin_prefetch(node.right.get());  // it can load while the search is busy on the left
    // A query for a range excludes its end, so a node that begins right there is too late. A query for one key
    // includes its end, which is the key, and the first comparison sees to that.
    return {.begins_later = begin < node.begin && end <= node.begin,
            .has_ended = begin >= node.end,
            .all_have_ended = begin >= node.max};
  }
};

}  // namespace orrery
