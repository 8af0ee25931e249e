// BTreePath is a position in OrderedMap's B-tree, stored as the nodes from the root down. On the last level `at` is
// an entry index; above it, `at` is the child taken. Entry i follows child i, so leaving child i lands on entry i.
//   invariant: depth 0 is the end position; otherwise the last level refers to an existing entry.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "base/containers/btree_node.h"

namespace orrery {

class BTreePath {
 public:
  using Node = BTreeNode;

  struct Level {
    Node* node;
    std::size_t at;
  };

  std::size_t depth() const { return depth_; }

  bool at_end() const { return depth_ == 0; }

  Level& level(std::size_t i) { return levels_[i]; }

  const Level& level(std::size_t i) const { return levels_[i]; }

  const Level& last() const { return levels_[depth_ - 1]; }

  // Reports whether this is the position after the tree's last entry.
  bool is_behind_all() const {
    for (std::size_t l = depth_; l-- > 0;) {
      if (levels_[l].at != levels_[l].node->count) return false;
    }
    return depth_ > 0;
  }

  template <class Item>
  Item& item() const {
    return last().node->item<Item>(last().at);
  }

  void push(Node* node, std::size_t at) { levels_[depth_++] = {node, at}; }

  // If the position is past its node's last entry, climbs to the next entry in order, or to the end.
  void settle() {
    while (depth_ > 0 && levels_[depth_ - 1].at == levels_[depth_ - 1].node->count) --depth_;
  }

  void push_first(Node* node) {
    for (; !node->leaf; node = node->child(0).get()) push(node, 0);
    push(node, 0);
  }

  void push_last(Node* node) {
    for (; !node->leaf; node = node->child(node->count).get()) push(node, node->count);
    push(node, node->count - 1U);
  }

  // requires: not at the end
  void next() {
    Level& here = levels_[depth_ - 1];
    ++here.at;
    if (!here.node->leaf) return push_first(here.node->child(here.at).get());
    if (here.at == here.node->count) settle();
  }

  // requires: not at the end, not at the first entry
  void previous() {
    const Level here = last();
    if (!here.node->leaf) return push_last(here.node->child(here.at).get());
    while (levels_[depth_ - 1].at == 0) --depth_;
    --levels_[depth_ - 1].at;
  }

  // Moves past the subtree rooted at this level, to the entry after it.
  void leave(std::size_t level) {
    depth_ = level;
    settle();
  }

  // Returns the level of the topmost subtree whose first entry is this one, or depth() if there is none.
  std::size_t topmost_begun() const {
    if (!last().node->leaf || last().at != 0) return depth_;
    std::size_t top = depth_ - 1;
    while (top > 0 && levels_[top - 1].at == 0) --top;
    return top;
  }

  // If both paths are at the start of the same shared node, advances both past the largest such node.
  static bool pass_shared(BTreePath& i, BTreePath& j) {
    for (std::size_t l = i.topmost_begun(); l < i.depth(); ++l) {
      for (std::size_t m = j.topmost_begun(); m < j.depth(); ++m) {
        if (i.level(l).node != j.level(m).node) continue;
        i.leave(l);
        j.leave(m);
        return true;
      }
    }
    return false;
  }

  friend bool operator==(const BTreePath& a, const BTreePath& b) {
    if (a.depth_ == 0 || b.depth_ == 0) return a.depth_ == b.depth_;
    return a.last().node == b.last().node && a.last().at == b.last().at;
  }

 private:
  // Nodes have at least 4 children: 4^16 entries are out of reach.
  static constexpr std::size_t kMaxDepth = 17;

  std::array<Level, kMaxDepth> levels_;  // only the first depth_ are in use
  std::size_t depth_ = 0;
};

}  // namespace orrery
