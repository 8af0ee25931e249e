// IntervalTree<Value> finds the key ranges that contain a key, or that overlap a range. It serves range
// watchers, auth permissions and transaction validation. It is a red-black tree ordered by begin and then end, in
// which each node stores the largest end in its subtree so that searches can skip the subtree. Start at search(),
// whose rule is in range_search.cc.
//   invariant: equality and digest depend only on the ranges and values; the shape shows only in draw() and in the
//            counts of visited nodes.
//   differs: an empty range start is the smallest key in Orrery's interval tree and the largest in etcd's.
//   from: Cormen et al., Introduction to Algorithms, 14.3; etcd pkg/adt/interval_tree.go
#pragma once

#include <compare>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/containers/range_prefixes.h"
#include "base/containers/range_search.h"
#include "base/containers/rb_tree.h"
#include "base/field_reflection.h"
#include "base/packed_key_prefix.h"

namespace orrery {

template <class Value>
class IntervalTree {
 public:
  struct Entry {
    Interval range;
    Value value;

    ORRERY_FIELDS(range, value);
    friend bool operator==(const Entry&, const Entry&) = default;
  };

  // A node's position in the tree, for drawing it. Nodes are numbered in ascending order.
  struct Place {
    std::size_t order = 0;
    std::optional<std::size_t> parent;  // nullopt = the root
    std::size_t depth = 0;              // 0 = the root
    bool red = false;
    Blob largest_end = {};  // of the subtree; empty = no upper end
  };

  // A node that a search visited.
  struct Look {
    std::size_t order = 0;
    bool hit = false;  // its range matches the query
    // The search skipped its subtree, because every range there ends before the query.
    bool left_alone = false;

    friend bool operator==(const Look&, const Look&) = default;
  };

  std::size_t size() const { return tree_.size(); }

  bool empty() const { return tree_.empty(); }

  const Value* find(const Interval& range) const {
    const Entry* entry = tree_.find(Query(range));
    return entry == nullptr ? nullptr : &entry->value;
  }

  // For editing in place; null when absent. Valid until the next change, copy or digest.
  Value* edit(const Interval& range) {
    Entry* entry = tree_.edit(Query(range));
    return entry == nullptr ? nullptr : &entry->value;
  }

  // Inserts or replaces. Returns true if the range is new. For `observe`, see RbStep.
  template <class Observe = RbUnobserved>
  bool put(Interval range, Value value, const Observe& observe = {}) {
    const auto way = tree_.way_to(Query(range));
    if (way.found) {
      tree_.edit_at(way).value = std::move(value);
    } else {
      tree_.insert_at(way, Entry{std::move(range), std::move(value)}, observe);
    }
    return !way.found;
  }

  // Inserts if the range is new. Returns the stored value for editing, and whether it was inserted.
  std::pair<Value&, bool> try_put(const Interval& range, Value value) {
    const auto way = tree_.way_to(Query(range));
    Entry& there =
        way.found ? tree_.edit_at(way) : tree_.insert_at(way, Entry{range, std::move(value)});
    return {there.value, !way.found};
  }

  template <class Observe = RbUnobserved>
  bool erase(const Interval& range, const Observe& observe = {}) {
    return tree_.erase(Query(range), observe);
  }

  void clear() { tree_.clear(); }

  // Calls visit(range, value) for every range that holds the key, in ascending order, until it returns false. Returns
  // the number of nodes visited.
  template <class Visit>
  std::uint64_t stab(BytesView key, Visit&& visit) const {
    LookCounter looks;
    search(tree_.root(), RangeQuery(key), visit, looks);
    return looks.count;
  }

  // The same for every range with a key in [begin, end); an empty end = no upper end.
  template <class Visit>
  std::uint64_t visit(BytesView begin, BytesView end, Visit&& visit) const {
    LookCounter looks;
    search(tree_.root(), RangeQuery(begin, end), visit, looks);
    return looks.count;
  }

  // Entries {range, value} in ascending order; invalidated by any change.
  auto begin() const { return tree_.begin(); }

  auto end() const { return tree_.end(); }

  // Calls show(entry, Place) for every node, ascending.
  template <class Show>
  void draw(Show&& show) const {
    draw_below(tree_.root(), Place{}, 0, show);
  }

  // Returns the nodes that a stabbing query visits, in order.
  std::vector<Look> looks_of_stab(BytesView key) const {
    std::vector<Look> out;
    const auto all = [](const Interval&, const Value&) { return true; };
    const auto note = [&](const Node& node, Turn turn) {
      out.push_back(
          {.order = order_of(node), .hit = turn.here, .left_alone = !turn.left && !turn.right});
    };
    search(tree_.root(), RangeQuery(key), all, note);
    return out;
  }

  Digest digest() const { return tree_.digest(); }

  friend bool operator==(const IntervalTree&, const IntervalTree&) = default;

  // Calls visit(range, before, after) for every range whose value differs, ascending; `before` is null where b
  // adds the range, `after` where b lacks it.
  template <class Visit>
  friend void difference(const IntervalTree& a, const IntervalTree& b, Visit&& visit) {
    Tree::walk(a.tree_, b.tree_, [&](const Entry* before, const Entry* after) {
      const bool same = before != nullptr && after != nullptr && before->value == after->value;
      if (!same) {
        visit(before != nullptr ? before->range : after->range,
              before != nullptr ? &before->value : nullptr,
              after != nullptr ? &after->value : nullptr);
      }
      return true;
    });
  }

  friend std::vector<std::string> violations(const IntervalTree& tree) {
    return violations(tree.tree_);
  }

 private:
  // A range to look up, with the packed prefix of its start.
  struct Query {
    const Interval& range;
    PackedKeyPrefix begin;

    explicit Query(const Interval& its_range) : range(its_range), begin(its_range.begin) {}
  };

  struct Rule {
    using Heads = RangeHeads;
    using Summary = RangeEnd;  // the largest end in the subtree

    static Heads heads(const Entry& entry) {
      return {.begin = PackedKeyPrefix(entry.range.begin), .end = head_of_end(entry.range.end)};
    }

    static RangeEnd summary(const Heads& heads, const Entry& entry) {
      return {heads.end, entry.range.end};
    }

    static std::strong_ordering compare(const Query& a, const Heads& heads, const Entry& b) {
      return a.begin == heads.begin ? a.range <=> b.range : a.begin <=> heads.begin;
    }

    static std::strong_ordering compare(const Entry& a, const Entry& b) {
      return a.range <=> b.range;
    }
  };

  using Tree = RbTree<Entry, Rule>;
  using Node = typename Tree::Node;

  // Visits the ranges of one subtree that overlap the query. Returns false if the visitor has stopped the search.
  template <class Visit, class Looked>
  static bool search(const Node* node, const RangeQuery& query, Visit& visit, Looked& looked) {
    if (node == nullptr) return true;
    const Turn turn = turn_at(query.compare(*node));
    looked(*node, turn);
    if (turn.left && !search(node->left.get(), query, visit, looked)) return false;
    if (turn.here && !goes_on(visit, node->item)) return false;
    return !turn.right || search(node->right.get(), query, visit, looked);
  }

  struct LookCounter {
    std::uint64_t count = 0;

    void operator()(const Node& /*node*/, Turn /*turn*/) { ++count; }
  };

  // A visitor that returns nothing never stops the search.
  template <class Visit>
  static bool goes_on(Visit& visit, const Entry& entry) {
    if constexpr (std::convertible_to<std::invoke_result_t<Visit&, const Interval&, const Value&>,
                                      bool>) {
      return visit(entry.range, entry.value);
    } else {
      visit(entry.range, entry.value);
      return true;
    }
  }

  // Returns the number of nodes before this one.
  std::size_t order_of(const Node& wanted) const {
    std::size_t before = 0;
    for (const Node* node = tree_.root(); node != &wanted;) {
      const bool is_left = wanted.item.range < node->item.range;
      if (!is_left) before += Node::size_of(node->left) + 1;
      node = is_left ? node->left.get() : node->right.get();
    }
    return before + Node::size_of(wanted.left);
  }

  template <class Show>
  static void draw_below(const Node* node, Place place, std::size_t before, Show& show) {
    if (node == nullptr) return;
    place.order = before + Node::size_of(node->left);
    place.red = node->red;
    place.largest_end = node->summary.blob();
    const Place below{.parent = place.order, .depth = place.depth + 1};
    draw_below(node->left.get(), below, before, show);
    show(node->item, std::as_const(place));
    draw_below(node->right.get(), below, place.order + 1, show);
  }

  Tree tree_;
};

}  // namespace orrery
