// An interval tree answers one question quickly: which of many key ranges contain this key?
//
// Every write asks it about the ranges that clients watch, and every request about the ranges that its user may access.
// Sorting the ranges by where they begin is half of the answer, since those that begin after the key are out. But any
// of the others might be long enough to reach the key, even the very first. So we keep the ranges in a binary search
// tree, and store one more value in each node: its max, the largest end of any range in its subtree. One look at a max
// can then rule out a whole subtree.
//
//                             [j, m) max z
//                   +---------------+---------------+
//             [d, g) max h                    [r, u) max z
//           +-------+-------+               +-------+-------+
//     [a, c) max c    [e, h) max h    [n, q) max q    [v, z) max z
//
// Ranges are half open: [d, g) contains d and f, but not g. A search for f, called a stabbing query, visits four nodes:
//
//   [j, m)  begins after f, and so does everything on its right. Only its left side is searched.
//   [d, g)  contains f. Unlike an ordinary search, this one wants all matches, so it goes down both sides.
//   [a, c)  has the max c, so everything from here down has ended before f. The search turns back.
//   [e, h)  contains f.
//
// Clients often create watches in key order, which would turn a plain search tree into a list. This one is a red-black
// tree, so a change takes O(log n) steps, and a search that finds k ranges visits O((k + 1) log n) nodes.
//
// Read the search below, and then range_search.h and .cc for the decision that it makes at each node. interval_node.h
// has the node, and rb_tree.h the insertion, deletion and rotations that keep the balance and every max right. You can
// skip endpoint.h, which makes comparisons fast, and interval_walks.h, which iterates, draws and checks a tree.
//
//   invariant: equality and digest depend only on the ranges and values; the shape shows only in draw() and in the
//            counts of visited nodes.
//   differs: an empty range start is the smallest key in Orrery's interval tree and the largest in etcd's.
//   from: Cormen et al., Introduction to Algorithms, 14.3; etcd pkg/adt/interval_tree.go
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/containers/interval_node.h"
#include "base/containers/interval_walks.h"
#include "base/containers/range_search.h"
#include "base/containers/rb_tree.h"
#include "base/field_reflection.h"

namespace orrery {

// A map from ranges to values. Ranges may overlap, but each is in the tree only once.
template <class Value>
class IntervalTree {
 public:
  struct Entry {
    Interval range;
    Value value;

    ORRERY_FIELDS(range, value);
    friend bool operator==(const Entry&, const Entry&) = default;
  };

 private:
  using Node = IntervalNode<Entry>;

  // Visits the ranges of a subtree that match the query, in ascending order, and reports each node that it enters to
  // `looked`. Returns false if the visitor has seen enough.
  //
  // At each node, `turn` says where matches can be: nowhere if the max rules the subtree out, only on the left if the
  // node begins too late, and otherwise on both sides, and here too unless the node's own range has ended.
  // visit_entry just calls the visitor, and returns whether it wants more.
  template <class Visit, class Looked>
  static bool search(const Node* node, const RangeQuery& query, Visit& visit, Looked& looked) {
    if (node == nullptr) return true;
    const Turn turn = turn_at(query.compare(*node));
    looked(*node, turn);
    if (turn.left && !search(node->left.get(), query, visit, looked)) return false;
    if (turn.here && !visit_entry(visit, node->entry)) return false;
    return !turn.right || search(node->right.get(), query, visit, looked);
  }

 public:
  // ---- Searching

  // Calls visit(range, value) for every range that contains the key. The visitor may return false to end the search.
  // Returns the number of nodes that the search entered.
  template <class Visit>
  std::uint64_t stab(BytesView key, Visit&& visit) const {
    if (empty()) return 0;
    LookCounter looks;
    search(root_.get(), RangeQuery(key), visit, looks);
    return looks.count;
  }

  // Does the same for every range that overlaps [begin, end).
  template <class Visit>
  std::uint64_t visit(BytesView begin, BytesView end, Visit&& visit) const {
    LookCounter looks;
    search(root_.get(), RangeQuery(begin, end), visit, looks);
    return looks.count;
  }

  // Returns the value of exactly this range, or null.
  const Value* find(const Interval& range) const {
    const Node* node = Node::find(root_.get(), range);
    return node == nullptr ? nullptr : &node->entry.value;
  }

  // ---- Changing. A value may be edited until the tree is next changed, copied or hashed.

  Value* edit(const Interval& range) {
    Node* node = RbEdit<Node>(root_, range).found();
    return node == nullptr ? nullptr : &node->entry.value;
  }

  // Inserts the range unless it is there. Returns the value that it has now, and whether it is new.
  template <class Observe = RbUnobserved>
  std::pair<Value&, bool> try_put(const Interval& range, const Value& value, Observe observe = {}) {
    RbEdit<Node, Observe> change(root_, range, observe);
    if (change.found() != nullptr) return {change.found()->entry.value, false};
    return {change.insert({range, value}).entry.value, true};
  }

  // Inserts the range, or replaces its value. Returns whether it is new.
  template <class Observe = RbUnobserved>
  bool put(const Interval& range, const Value& value, Observe observe = {}) {
    const auto [stored, is_new] = try_put(range, value, observe);
    if (!is_new) stored = value;
    return is_new;
  }

  // Returns whether the range was there.
  template <class Observe = RbUnobserved>
  bool erase(const Interval& range, Observe observe = {}) {
    RbEdit<Node, Observe> change(root_, range, observe);
    if (change.found() == nullptr) return false;
    change.erase();
    return true;
  }

  void clear() { root_ = {}; }

  // ---- What any container has. The entries come in ascending order, and a change invalidates the iterators.

  std::size_t size() const { return Node::size_of(root_); }
  bool empty() const { return !root_; }
  InOrder<Node> begin() const { return InOrder<Node>(root_.get()); }
  InOrder<Node> end() const { return {}; }

  // ---- For the debugger and the tests (interval_walks.h)

  using Place = DrawnNode;
  using Look = VisitedNode;

  // Calls show(entry, Place) for every node, in ascending order.
  template <class Show>
  void draw(Show&& show) const {
    draw_subtree(root_.get(), Place{}, 0, show);
  }

  // Returns the nodes that a stabbing query enters, in the order in which it does.
  std::vector<Look> looks_of_stab(BytesView key) const {
    LookRecorder<Node> recorder{root_.get()};
    const auto ignore = [](const Interval&, const Value&) {};
    search(root_.get(), RangeQuery(key), ignore, recorder);
    return recorder.looks;
  }

  Digest digest() const { return mix(size()) + digest_of_subtree(root_); }

  friend bool operator==(const IntervalTree& a, const IntervalTree& b) {
    return a.size() == b.size() && have_equal_entries(a.root_, b.root_);
  }

  // Calls visit(range, before, after) for every range whose value differs, with null where a tree lacks the range.
  template <class Visit>
  friend void difference(const IntervalTree& a, const IntervalTree& b, Visit&& visit) {
    visit_changed_entries(a.root_, b.root_, visit);
  }

  friend std::vector<std::string> violations(const IntervalTree& tree) {
    return violations_of_tree(tree.root_);
  }

 private:
  NodePtr<Node> root_;
};

}  // namespace orrery
