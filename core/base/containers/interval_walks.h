// The walks over an interval tree that are no part of its algorithm: iterating, comparing two trees, hashing, drawing,
// and checking the invariants. IntervalTree (interval_tree.h) is their only user.
#pragma once

#include <array>
#include <compare>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/interval_node.h"
#include "base/containers/rb_tree.h"
#include "base/digest.h"

namespace orrery {

// ---- Iterating

// An iterator over a tree's entries. It is the stack of the nodes whose own entry is still to come.
template <class Node>
class InOrder {
 public:
  using iterator_category = std::forward_iterator_tag;
  using value_type = decltype(Node::entry);
  using difference_type = std::ptrdiff_t;
  using pointer = const value_type*;
  using reference = const value_type&;

  InOrder() = default;
  explicit InOrder(const Node* root) { enter(root); }

  bool at_end() const { return depth_ == 0; }
  reference operator*() const { return top()->entry; }
  pointer operator->() const { return &top()->entry; }

  InOrder& operator++() {
    const Node* done = stack_[--depth_];
    enter(done->right.get());
    return *this;
  }

  InOrder operator++(int) {
    InOrder old = *this;
    ++*this;
    return old;
  }

  friend bool operator==(const InOrder& a, const InOrder& b) { return a.top() == b.top(); }

  // If both are at the start of a subtree that their trees share, advances both past the largest such subtree.
  friend bool skip_shared_subtree(InOrder& a, InOrder& b) {
    for (std::size_t i = a.entered_; i < a.depth_; ++i) {
      for (std::size_t j = b.entered_; j < b.depth_; ++j) {
        if (a.stack_[i] != b.stack_[j]) continue;
        a.depth_ = a.entered_ = i;
        b.depth_ = b.entered_ = j;
        return true;
      }
    }
    return false;
  }

 private:
  const Node* top() const { return at_end() ? nullptr : stack_[depth_ - 1]; }

  void enter(const Node* subtree) {
    entered_ = depth_;
    for (; subtree != nullptr; subtree = subtree->left.get()) stack_[depth_++] = subtree;
  }

  std::array<const Node*, kMaxRbHeight> stack_;  // only the first depth_ are in use
  std::size_t depth_ = 0;
  std::size_t entered_ = 0;  // from here on, each node's subtree begins with the current entry
};

// Returns whether the search is to go on. A visitor that returns nothing never ends it.
template <class Visit, class Entry>
bool visit_entry(Visit& visit, const Entry& entry) {
  if constexpr (std::convertible_to<decltype(visit(entry.range, entry.value)), bool>) {
    return visit(entry.range, entry.value);
  } else {
    visit(entry.range, entry.value);
    return true;
  }
}

// ---- Comparing and hashing

template <class Value>
bool are_equal_values(const Value* a, const Value* b) {
  return a != nullptr && b != nullptr && *a == *b;
}

// Whether the lowest range that either walk has left is in this one.
template <class Node>
bool has_next_range(const InOrder<Node>& walk, const InOrder<Node>& other) {
  return !walk.at_end() && (other.at_end() || walk->range <= other->range);
}

// Calls differs(range, before, after) for each range whose value is not the same in both trees, until it returns false.
// Returns whether it came to the end.
template <class Node, class Differs>
bool walk_differences(const NodePtr<Node>& a, const NodePtr<Node>& b, const Differs& differs) {
  InOrder<Node> i(a.get());
  InOrder<Node> j(b.get());
  while (!i.at_end() || !j.at_end()) {
    if (skip_shared_subtree(i, j)) continue;
    const bool is_in_a = has_next_range(i, j);
    const bool is_in_b = has_next_range(j, i);
    const auto* before = is_in_a ? &i->value : nullptr;
    const auto* after = is_in_b ? &j->value : nullptr;
    const Interval& range = is_in_a ? i->range : j->range;
    if (!are_equal_values(before, after) && !differs(range, before, after)) return false;
    if (is_in_a) ++i;
    if (is_in_b) ++j;
  }
  return true;
}

template <class Node>
bool have_equal_entries(const NodePtr<Node>& a, const NodePtr<Node>& b) {
  return walk_differences(a, b, [](const Interval&, const auto*, const auto*) { return false; });
}

template <class Node, class Visit>
void visit_changed_entries(const NodePtr<Node>& a, const NodePtr<Node>& b, Visit& visit) {
  walk_differences(a, b, [&](const Interval& range, const auto* before, const auto* after) {
    visit(range, before, after);
    return true;
  });
}

// Returns the sum of the entries' digests, which does not depend on the tree's shape.
template <class Node>
Digest digest_of_subtree(const NodePtr<Node>& node) {
  if (!node) return 0;
  if (!node->has_digest) {
    node->digest = mix(digest_of(node->entry)) + digest_of_subtree(node->left) +
                   digest_of_subtree(node->right);
    node->has_digest = true;
  }
  return node->digest;
}

// ---- Drawing. Nodes are numbered in ascending order.

struct DrawnNode {
  std::size_t order = 0;
  std::optional<std::size_t> parent;  // none for the root
  std::size_t depth = 0;              // 0 for the root
  bool red = false;
  Blob largest_end = {};  // its max; empty for infinity
};

// `before` is the number of nodes that come before the subtree.
template <class Node, class Show>
void draw_subtree(const Node* node, DrawnNode place, std::size_t before, Show& show) {
  if (node == nullptr) return;
  place.order = before + Node::size_of(node->left);
  place.red = node->red;
  place.largest_end = node->max.blob();
  const DrawnNode below{.parent = place.order, .depth = place.depth + 1};
  draw_subtree(node->left.get(), below, before, show);
  show(node->entry, std::as_const(place));
  draw_subtree(node->right.get(), below, place.order + 1, show);
}

// ---- Following a search

struct VisitedNode {
  std::size_t order = 0;
  bool hit = false;         // its range matches the query
  bool left_alone = false;  // its max ruled out its subtree

  friend bool operator==(const VisitedNode&, const VisitedNode&) = default;
};

struct LookCounter {
  std::uint64_t count = 0;

  template <class Node>
  void operator()(const Node& /*node*/, Turn /*turn*/) {
    ++count;
  }
};

template <class Node>
struct LookRecorder {
  const Node* root;  // not state
  std::vector<VisitedNode> looks = {};

  void operator()(const Node& visited, Turn turn) {
    std::size_t order = Node::size_of(visited.left);
    for (const Node* node = root; node != &visited;) {
      const bool is_left = visited.entry.range < node->entry.range;
      if (!is_left) order += Node::size_of(node->left) + 1;
      node = (is_left ? node->left : node->right).get();
    }
    looks.push_back({.order = order, .hit = turn.here, .left_alone = !turn.left && !turn.right});
  }
};

// ---- Checking

// Appends the invariants that the subtree violates, and returns the number of black nodes on its leftmost path.
template <class Node>
std::size_t check_subtree(const NodePtr<Node>& node, std::vector<std::string>& out) {
  if (!node) return 0;
  if (node->red && (Node::is_red(node->left) || Node::is_red(node->right))) {
    out.emplace_back("a red node has no red child");
  }
  const std::size_t left = check_subtree(node->left, out);
  const std::size_t right = check_subtree(node->right, out);
  if (left != right) out.emplace_back("every path down passes the same number of black nodes");
  if (node->size != node->subtree_size()) out.emplace_back("a node's size is that of its subtree");
  if (node->max != node->subtree_max())
    out.emplace_back("a node's max is the largest end in its subtree");
  const Interval& range = node->entry.range;
  if (node->begin != Endpoint::at(range.begin) || node->end != Endpoint::at_end(range.end)) {
    out.emplace_back("a node's endpoints are those of its range");
  }
  return left + (node->red ? 0 : 1);
}

template <class Node>
std::vector<std::string> violations_of_tree(const NodePtr<Node>& root) {
  std::vector<std::string> out;
  if (Node::is_red(root)) out.emplace_back("the root is black");
  check_subtree(root, out);
  const Interval* previous = nullptr;
  for (InOrder<Node> entry(root.get()); !entry.at_end(); ++entry) {
    if (previous != nullptr && *previous >= entry->range) out.emplace_back("the ranges ascend");
    previous = &entry->range;
  }
  return out;
}

}  // namespace orrery
