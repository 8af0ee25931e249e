// Insertion and deletion in the interval tree (interval_tree.h), which is a red-black tree. Every node is red or black,
// and three rules hold:
//
//   1. The root is black.
//   2. A red node has no red child.
//   3. Every path from the root down to a missing child passes the same number of black nodes.
//
// By rule 3 the paths differ only in their red nodes, and by rule 2 at most every other node is red. So no path is more
// than twice as long as another, and a tree of n nodes is at most 2 log2(n + 1) high.
//
// Both operations begin as in any binary search tree, and correct the max of the nodes above the change. That may break
// a rule in one place. A fix-up then either moves the problem up the tree by recoloring, or ends it with at most three
// rotations. The cases are numbered as in Cormen et al. Each has a mirror image, so the code speaks of one side and the
// other, and the pictures show the left. In them, (x) is red, [x] is black, and a bare letter may be either.
//
// The calls of observe_ change nothing. They let the debugger animate the steps.
//   from: Guibas and Sedgewick 1978; Cormen et al., Introduction to Algorithms, 13 and 14.2
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/containers/endpoint.h"
#include "base/containers/range_search.h"

namespace orrery {

inline constexpr std::size_t kMaxRbHeight = 96;  // enough for 2^48 nodes

// After each step, the observer is called with the step and the highest node that it touched. You can skip this list.
enum class RbStep : std::uint8_t {
  Descend,       // past the node; an insertion also raises its max
  Link,          // the new leaf
  Replace,       // the node has taken its successor's entry
  Unlink,        // the node is the child that moved up, or null
  LowerMax,      // a range below the node is gone
  RedUncle,      // insertion, case 1
  InnerChild,    // insertion, case 2
  OuterChild,    // insertion, case 3
  RedRoot,       // the root turns black, if it was red
  RedSibling,    // deletion, case 1
  BlackNephews,  // deletion, case 2
  NearNephew,    // deletion, case 3
  FarNephew,     // deletion, case 4
};

struct RbUnobserved {
  void operator()(RbStep /*step*/, const void* /*node*/) const {}
};

// One change to a tree. The constructor walks down to a range's place, and then insert() or erase() may be called once.
// Nodes have no parent pointers (interval_node.h), so we remember the links that we followed, and climb back by those.
// They are path_[0], the root's, to path_[depth_], which here() returns. node_at(d) is the node that link d leads to.
template <class Node, class Observe = RbUnobserved>
class RbEdit {
  using Link = typename Node::Link;
  enum class RbSide : std::uint8_t { Left, Right };

 public:
  RbEdit(Link& root, const Interval& range, Observe observe = {}) : observe_(observe) {
    const EndpointView range_begin = EndpointView::at(range.begin);
    path_[0] = &root;
    while (here()) {
      const std::strong_ordering order = Node::edit(here()).order_of(range, range_begin);
      if (order == 0) break;
      go_down(order < 0 ? RbSide::Left : RbSide::Right);
    }
  }

  // Returns the range's node, or null if the walk ended at the empty link where that node belongs.
  Node* found() { return here().get(); }

  // Adds a leaf for the range, and returns it. The leaf is red, because a black one would break rule 3.
  // requires: !found()
  Node& insert(decltype(Node::entry) entry) {
    here() = Link(new Node(std::move(entry)));
    Node& leaf = *here();
    for (std::size_t depth = 0; depth < depth_; ++depth) {
      Node& ancestor = node_at(depth);
      ++ancestor.size;
      if (leaf.end > ancestor.max) ancestor.max = leaf.end;
      observe_(RbStep::Descend, &ancestor);
    }
    observe_(RbStep::Link, &leaf);
    insert_fixup();
    blacken_root();
    return leaf;
  }

  // requires: found()
  void erase() {
    for (std::size_t depth = 0; depth < depth_; ++depth) observe_(RbStep::Descend, &node_at(depth));
    Node& node = *here();
    const std::size_t node_depth = depth_;
    const Endpoint erased_end = node.end;

    // A node with two children cannot simply be cut out. It takes over the entry of its successor, the leftmost node on
    // its right. The successor has no left child, so we can cut that one out instead.
    if (node.left && node.right) {
      go_down(RbSide::Right);
      while (Node::edit(here()).left) go_down(RbSide::Left);
      node.entry = std::move(here()->entry);
      node.begin = here()->begin;
      node.end = here()->end;
      observe_(RbStep::Replace, &node);
    }

    // The only child, if there is one, moves up. By rule 3 it is red and its parent black, so turning it black makes up
    // for the parent. Only the loss of a black leaf needs a fix-up.
    const Link removed = std::move(here());
    here() = std::move(removed->left ? removed->left : removed->right);
    if (here()) Node::edit(here()).red = false;
    const bool was_black_leaf = !removed->red && !here();
    observe_(RbStep::Unlink, here().get());

    // Each subtree on the path has lost one range: the successor's below `node`, and the erased one from there up. Its
    // max can fall only if it came from that range.
    for (std::size_t depth = depth_; depth-- > 0;) {
      Node& ancestor = node_at(depth);
      const Endpoint& lost_end = depth > node_depth ? removed->end : erased_end;
      --ancestor.size;
      if (ancestor.max == lost_end) ancestor.max = ancestor.subtree_max();
      observe_(RbStep::LowerMax, &ancestor);
    }
    if (was_black_leaf) erase_fixup();
    blacken_root();
  }

 private:
  // Moves the link's node x down to the given side, and its child y from the other side up. The order of the ranges
  // stays the same. This is a left rotation:
  //
  //        x                   y
  //      a   y      ->       x   c
  //         b c             a b
  //
  // The subtrees a, b and c do not change, so only x and y need a new max.
  static void rotate(Link& link, RbSide side) {
    Link x = std::move(link);
    Link y = std::move(child(x, opposite(side)));
    Node::edit(y);
    child(x, opposite(side)) = std::move(child(y, side));
    y->max = x->max;  // y now has all that x had
    y->size = x->size;
    x->max = x->subtree_max();
    x->size = x->subtree_size();
    child(y, side) = std::move(x);
    link = std::move(y);
  }

  // Restores rule 2. The node x at the end of the path is red, and its parent p may be red too. If so, the grandparent
  // g is black, and the color of the uncle u decides.
  void insert_fixup() {
    while (depth_ >= 2 && node_at(depth_ - 1).red) {
      Link& parent = *path_[depth_ - 1];
      Link& grandparent = *path_[depth_ - 2];
      const RbSide side = side_at(depth_ - 1);
      Link& uncle = child(grandparent, opposite(side));

      // Case 1: the uncle is red. The grandparent hands its black down to both children, which changes no path's count.
      // But its own parent may be red, so we go on from there.
      //
      //          [g]                (g)
      //       (p)   (u)    ->    [p]   [u]
      //     (x)                (x)
      if (Node::is_red(uncle)) {
        parent->red = false;
        Node::edit(uncle).red = false;
        grandparent->red = true;
        observe_(RbStep::RedUncle, grandparent.get());
        depth_ -= 2;
        continue;
      }

      // Case 2: x is an inner grandchild. A rotation puts the two red nodes in a line, which is case 3.
      // Case 3: the red nodes are in a line. The upper one turns black, and rises to the grandparent's place.
      //
      //          [g]                  [g]                 [x]
      //      (p)     [u]   ->      (x)   [u]    ->     (p)   (g)
      //        (x)               (p)                           [u]
      if (side_at(depth_) != side) {
        rotate(parent, side);
        observe_(RbStep::InnerChild, parent.get());
      }
      parent->red = false;
      grandparent->red = true;
      rotate(grandparent, opposite(side));
      observe_(RbStep::OuterChild, grandparent.get());
      return;
    }
  }

  // Restores rule 3. The paths through x, the link at the end of the path, are one black node short. Those through its
  // sibling s are not, so s exists. Its children are the near nephew n and the far nephew f.
  void erase_fixup() {
    while (depth_ > 0) {
      const RbSide side = side_at(depth_);
      // Case 1: the sibling is red. make_sibling_black, below, turns this into one of the other cases.
      if (Node::is_red(child(*path_[depth_ - 1], opposite(side)))) make_sibling_black(side);
      Link& parent = *path_[depth_ - 1];
      Link& sibling = child(parent, opposite(side));
      Node::edit(sibling);

      // Case 2: both nephews are black. The sibling turns red, so now all paths through the parent are short. A red
      // parent can make up for that by turning black. Otherwise we go on from the parent.
      //
      //         p                   [p]
      //      x    [s]      ->     x    (s)
      //         [n] [f]              [n] [f]
      if (!Node::is_red(sibling->left) && !Node::is_red(sibling->right)) {
        const bool parent_was_red = parent->red;
        sibling->red = true;
        parent->red = false;
        observe_(RbStep::BlackNephews, parent.get());
        if (parent_was_red) return;
        --depth_;
        continue;
      }

      // Case 3: only the near nephew is red. It rises to become the sibling, with a red far child, which is case 4.
      //
      //         p                    p
      //      x    [s]      ->     x    [n]
      //         (n) [f]                   (s)
      //                                      [f]
      if (!Node::is_red(child(sibling, opposite(side)))) {
        Node::edit(child(sibling, side)).red = false;
        sibling->red = true;
        rotate(sibling, opposite(side));
        observe_(RbStep::NearNephew, sibling.get());
      }

      // Case 4: the far nephew is red. The sibling takes the parent's place and color. The parent comes down as the
      // black node that x lacked, and the far nephew turns black so that its side loses none.
      //
      //         p                     s
      //      x    [s]      ->     [p]   [f]
      //          n  (f)          x   n
      sibling->red = parent->red;
      parent->red = false;
      Node::edit(child(sibling, opposite(side))).red = false;
      rotate(parent, side);
      observe_(RbStep::FarNephew, parent.get());
      return;
    }
  }

  // Case 1 of a deletion: the sibling is red. A rotation gives x a black sibling, as the other cases need.
  //
  //        [p]                   [s]
  //      x    (s)      ->     (p)   [f]
  //         [n] [f]          x  [n]
  void make_sibling_black(RbSide side) {
    Link& parent = *path_[depth_ - 1];
    Node::edit(child(parent, opposite(side))).red = false;
    parent->red = true;
    rotate(parent, side);
    observe_(RbStep::RedSibling, parent.get());
    --depth_;  // the path to x now leads through s, and then p
    go_down(side);
    go_down(side);
  }

  // Restores rule 1. The root is on every path, so this cannot break rule 3.
  void blacken_root() {
    Link& root = *path_[0];
    if (root) root->red = false;
    observe_(RbStep::RedRoot, root.get());
  }

  // ---- The path

  static RbSide opposite(RbSide side) {
    return side == RbSide::Left ? RbSide::Right : RbSide::Left;
  }
  static Link& child(Link& link, RbSide side) {
    return side == RbSide::Left ? link->left : link->right;
  }

  Link& here() { return *path_[depth_]; }
  Node& node_at(std::size_t depth) { return **path_[depth]; }

  // Returns the side on which the path's link at this depth leaves its parent.
  RbSide side_at(std::size_t depth) {
    return path_[depth] == &node_at(depth - 1).left ? RbSide::Left : RbSide::Right;
  }

  void go_down(RbSide side) {
    Link& next = child(here(), side);
    path_[++depth_] = &next;
  }

  // The links that we have followed, from the root's at 0 to the current one at depth_.
  std::array<Link*, kMaxRbHeight + 2> path_;
  std::size_t depth_ = 0;
  Observe observe_;
};

}  // namespace orrery
