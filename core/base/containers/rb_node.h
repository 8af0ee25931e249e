// RbNode is one node of an RbTree; this header also provides in-order traversal. Rule::Summary is the augmentation,
// the maximum of the summaries in the subtree, so most edits can keep it without visiting other children. Rule::Heads
// is the part of the item that is cached for comparisons. The fields that a search reads come first.
//   invariant: size and summary always describe the current subtree.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/containers/node_ptr.h"
#include "base/digest.h"

namespace orrery {

template <class Item, class Rule>
struct RbNode {
  using Ptr = NodePtr<RbNode>;
  using Heads = typename Rule::Heads;
  using Summary = typename Rule::Summary;

  static constexpr std::size_t kMaxDepth = 96;  // a red-black tree of 2^48 nodes is not deeper

  explicit RbNode(Item&& its_item)
      : heads(Rule::heads(its_item)),
        summary(Rule::summary(heads, its_item)),
        item(std::move(its_item)) {}

  // A copy shares the children.
  RbNode(const RbNode& other)
      : red(other.red),
        known(other.known),
        left(other.left),
        right(other.right),
        heads(other.heads),
        summary(other.summary),
        item(other.item),
        size(other.size),
        sum(other.sum) {}
  RbNode& operator=(const RbNode&) = delete;

  std::uint32_t refs = 1;
  bool red = true;
  bool known = false;  // whether the cached digest `sum` is current
  Ptr left;
  Ptr right;
  Heads heads;  // the packed key prefixes of `item`
  Summary summary;
  Item item;
  std::size_t size = 1;
  Digest sum = 0;

  static void destroy(RbNode* node) { delete node; }

  static void own(Ptr& slot) {
    if (slot.shared()) slot = Ptr(new RbNode(*slot));
  }

  static bool is_red(const Ptr& node) { return node && node->red; }

  static std::size_t size_of(const Ptr& node) { return node ? node->size : 0; }

  Ptr& side(bool is_left) { return is_left ? left : right; }

  // Replaces this node's item with that of another node.
  void take_item(RbNode& other) {
    item = std::move(other.item);
    heads = other.heads;
  }

  // Summarizes the node's own item, without its subtrees.
  Summary own_summary() const { return Rule::summary(heads, item); }

  Summary fresh_summary() const {
    Summary out = own_summary();
    if (left && out < left->summary) out = left->summary;
    if (right && out < right->summary) out = right->summary;
    return out;
  }

  // Updates the node's cached values before an item with this summary is inserted in its subtree.
  void gains(const Summary& fresh) {
    ++size;
    known = false;
    if (summary < fresh) summary = fresh;
  }

  // Updates them after an item with this summary was removed from its subtree.
  void lost(const Summary& gone) {
    --size;
    known = false;
    if (summary == gone) summary = fresh_summary();
  }

  // Updates both nodes' cached values after a rotation has put this node in the place of `old`, which is now its child.
  void takes_over(RbNode& old) {
    size = old.size;
    std::swap(summary, old.summary);
    known = false;
    old.size = 1 + size_of(old.left) + size_of(old.right);
    old.summary = old.fresh_summary();
    old.known = false;
  }

  // Returns the sum of the digests of the subtree's items, which does not depend on the tree's shape.
  Digest digest() {
    if (!known) {
      sum = mix(digest_of(item)) + (left ? left->digest() : 0) + (right ? right->digest() : 0);
      known = true;
    }
    return sum;
  }
};

// An iterator position: the stack of nodes whose own item has not been visited yet.
template <class Node>
class RbPath {
 public:
  bool at_end() const { return depth_ == 0; }

  Node& node() const { return *nodes_[depth_ - 1]; }

  void push_first(Node* top) {
    begun_ = depth_;
    for (; top != nullptr; top = top->left.get()) nodes_[depth_++] = top;
  }

  // requires: not at the end
  void next() {
    Node* here = nodes_[--depth_];
    if (here->right) {
      push_first(here->right.get());
    } else {
      begun_ = depth_;
    }
  }

  // If both are at the start of the same shared subtree, advances both past the largest such subtree.
  static bool pass_shared(RbPath& a, RbPath& b) {
    for (std::size_t i = a.begun_; i < a.depth_; ++i) {
      for (std::size_t j = b.begun_; j < b.depth_; ++j) {
        if (a.nodes_[i] != b.nodes_[j]) continue;
        a.depth_ = a.begun_ = i;
        b.depth_ = b.begun_ = j;
        return true;
      }
    }
    return false;
  }

  friend bool operator==(const RbPath& a, const RbPath& b) {
    if (a.depth_ == 0 || b.depth_ == 0) return a.depth_ == b.depth_;
    return &a.node() == &b.node();
  }

 private:
  std::array<Node*, Node::kMaxDepth> nodes_;  // only the first depth_ are in use
  std::size_t depth_ = 0;
  // From this stack position on, each node is the root of a subtree whose first item is the current one.
  std::size_t begun_ = 0;
};

}  // namespace orrery
