// RbTree<Item, Rule> is a persistent, augmented red-black tree that backs IntervalTree. Shared nodes cannot have
// parent pointers, so an edit records its path down and rebalances on the way up. Copies share all nodes, and an edit
// copies only shared ones. Rule supplies the order and the augmentation:
// `static std::strong_ordering compare(query, heads, item);`
// `using Heads = ...; static Heads heads(item);`
// `using Summary = ...; static Summary summary(heads, item);` (ordered; a node keeps the maximum).
//   invariant: the root is black, and a red node has no red child.
//   invariant: every path from the root passes the same number of black nodes.
//   from: Guibas and Sedgewick 1978; Cormen et al., Introduction to Algorithms, 13
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/rb_node.h"
#include "base/digest.h"

namespace orrery {

// The steps of an insertion or a removal. After each, the tree calls observe(step, node) with the highest node that the
// step touched. The rebalancing steps are named for the case that they repair.
enum class RbStep : std::uint8_t {
  Descend,       // past the node; an insertion also raises its summary
  Link,          // the new leaf
  Replace,       // the node has taken its successor's item
  Unlink,        // the node is the child that moved up, or null
  Summarize,     // an item below the node is gone
  RedUncle,      // recolors
  InnerChild,    // rotates at the parent
  OuterChild,    // rotates at the grandparent
  RedRoot,       // recolors the root, if it is red
  RedSibling,    // rotates at the parent
  BlackNephews,  // recolors
  NearNephew,    // rotates at the sibling
  FarNephew,     // rotates at the parent
};

struct RbUnobserved {
  void operator()(RbStep /*step*/, const void* /*node*/) const {}
};

template <class Item, class Rule>
class RbTree {
 public:
  using Node = RbNode<Item, Rule>;

  class const_iterator {
   public:
    using iterator_category = std::forward_iterator_tag;
    using value_type = Item;
    using difference_type = std::ptrdiff_t;
    using pointer = const Item*;
    using reference = const Item&;

    const_iterator() = default;

    reference operator*() const { return path_.node().item; }

    pointer operator->() const { return &path_.node().item; }

    const_iterator& operator++() {
      path_.next();
      return *this;
    }

    const_iterator operator++(int) {
      const_iterator old = *this;
      ++*this;
      return old;
    }

    friend bool operator==(const const_iterator&, const const_iterator&) = default;

   private:
    friend class RbTree;
    RbPath<Node> path_;
  };

  std::size_t size() const { return Node::size_of(root_); }

  bool empty() const { return !root_; }

  template <class Q>
  const Item* find(const Q& key) const {
    for (const Node* node = root_.get(); node != nullptr;) {
      const std::strong_ordering order = Rule::compare(key, node->heads, node->item);
      if (order == 0) return &node->item;
      node = (order < 0 ? node->left : node->right).get();
    }
    return nullptr;
  }

  // The path from the root to an item, or to where it belongs, as left and right turns. It is valid until the next
  // change.
  struct Way {
    bool found = false;
    std::size_t turns = 0;
    std::array<bool, Node::kMaxDepth> left;  // only the first `turns` are in use
  };

  template <class Q>
  Way way_to(const Q& key) const {
    Way out;
    for (const Node* node = root_.get(); node != nullptr;) {
      const std::strong_ordering order = Rule::compare(key, node->heads, node->item);
      if (order == 0) {
        out.found = true;
        return out;
      }
      out.left[out.turns++] = order < 0;
      node = (order < 0 ? node->left : node->right).get();
    }
    return out;
  }

  // Returns the item for editing, valid until the next change, copy or digest. The edit must affect neither its order
  // nor its summary.
  // requires: the path ends at an item
  Item& edit_at(const Way& way) {
    typename Node::Ptr* slot = &root_;
    for (std::size_t turn = 0;; ++turn) {
      Node::own(*slot);
      Node& node = **slot;
      node.known = false;
      if (turn == way.turns) return node.item;
      slot = way.left[turn] ? &node.left : &node.right;
    }
  }

  // The same by key; null when absent.
  template <class Q>
  Item* edit(const Q& key) {
    const Way way = way_to(key);
    return way.found ? &edit_at(way) : nullptr;
  }

  // Inserts the item and returns it, to be edited as edit_at() allows.
  // requires: the path ends where the item belongs, and no item is there
  template <class Observe = RbUnobserved>
  Item& insert_at(const Way& way, Item item, const Observe& observe = {}) {
    Ptr fresh(new Node(std::move(item)));
    Item& out = fresh->item;
    Trail trail = own_way(way, [&](Node& node) {
      node.gains(fresh->summary);
      observe(RbStep::Descend, &node);
    });
    *trail.slots[trail.turns] = std::move(fresh);
    observe(RbStep::Link, trail.slots[trail.turns]->get());
    part_reds(trail, observe);
    root_->red = false;
    observe(RbStep::RedRoot, root_.get());
    return out;
  }

  // requires: the path ends at an item
  template <class Observe = RbUnobserved>
  void erase_at(const Way& way, const Observe& observe = {}) {
    Trail trail = own_way(way, [&](Node& above) { observe(RbStep::Descend, &above); });
    const std::size_t found = trail.turns;
    Node& node = **trail.slots[found];
    const Summary gone = node.own_summary();
    const auto summarize = [&](std::size_t from, std::size_t to, const Summary& without) {
      for (std::size_t i = to; i-- > from;) {
        (*trail.slots[i])->lost(without);
        observe(RbStep::Summarize, trail.slots[i]->get());
      }
    };
    if (node.left && node.right) {  // replace the item with its successor
      own_first_on_the_right(trail);
      Node& next = **trail.slots[trail.turns];
      const Summary moved = next.own_summary();
      node.take_item(next);
      const bool lacks_black = unlink(*trail.slots[trail.turns]);
      observe(RbStep::Replace, &node);
      observe(RbStep::Unlink, trail.slots[trail.turns]->get());
      summarize(found + 1, trail.turns, moved);
      summarize(0, found + 1, gone);
      if (lacks_black) restore_black(trail, observe);
    } else {
      const bool lacks_black = unlink(*trail.slots[found]);
      observe(RbStep::Unlink, trail.slots[found]->get());
      summarize(0, found, gone);
      if (lacks_black) restore_black(trail, observe);
    }
    if (root_) root_->red = false;
    observe(RbStep::RedRoot, root_.get());
  }

  // Returns false if there was no such item.
  template <class Q, class Observe = RbUnobserved>
  bool erase(const Q& key, const Observe& observe = {}) {
    const Way way = way_to(key);
    if (way.found) erase_at(way, observe);
    return way.found;
  }

  void clear() { root_ = {}; }

  // Ascending; invalidated by any change.
  const_iterator begin() const {
    const_iterator out;
    out.path_.push_first(root_.get());
    return out;
  }

  const_iterator end() const { return {}; }

  // The root, for searches guided by the summary and for drawings; null when empty.
  const Node* root() const { return root_.get(); }

  Digest digest() const { return mix(size()) + (root_ ? root_->digest() : 0); }

  friend bool operator==(const RbTree& a, const RbTree& b) {
    if (a.size() != b.size()) return false;
    return walk(a, b, [](const Item* before, const Item* after) {
      return before != nullptr && after != nullptr && *before == *after;
    });
  }

  // Calls show(before, after) for the items of both trees in order, pairing equal ones and passing null for an absent
  // one. Shared subtrees are skipped. Stops and returns false as soon as `show` does.
  template <class Show>
  static bool walk(const RbTree& a, const RbTree& b, const Show& show) {
    const_iterator i = a.begin();
    const_iterator j = b.begin();
    while (i != a.end() || j != b.end()) {
      if (RbPath<Node>::pass_shared(i.path_, j.path_)) continue;
      std::strong_ordering order = std::strong_ordering::equal;
      if (i == a.end()) {
        order = std::strong_ordering::greater;
      } else if (j == b.end()) {
        order = std::strong_ordering::less;
      } else {
        order = Rule::compare(*i, *j);
      }
      if (!show(order > 0 ? nullptr : &*i, order < 0 ? nullptr : &*j)) return false;
      if (order <= 0) ++i;
      if (order >= 0) ++j;
    }
    return true;
  }

  // Returns the violated red-black invariants, for tests.
  friend std::vector<std::string> violations(const RbTree& tree) {
    std::vector<std::string> out;
    if (Node::is_red(tree.root_)) out.emplace_back("the root is black");
    examine(tree.root_, out);
    const Item* previous = nullptr;
    for (const Item& item : tree) {
      if (previous != nullptr && Rule::compare(*previous, item) >= 0) {
        out.emplace_back("items ascend");
      }
      previous = &item;
    }
    return out;
  }

 private:
  using Ptr = typename Node::Ptr;
  using Summary = typename Node::Summary;

  // A path as the pointers that lead along it: slot 0 is the root, and slot i + 1 is the child that turn i takes.
  struct Trail {
    std::size_t turns = 0;
    std::array<bool, Node::kMaxDepth> left;   // only the first `turns` are in use
    std::array<Ptr*, Node::kMaxDepth> slots;  // only the first `turns` + 1 are in use

    void go(bool to_left) {
      left[turns] = to_left;
      slots[turns + 1] = &(*slots[turns])->side(to_left);
      ++turns;
    }
  };

  // Returns the slots along a path, unsharing their nodes. Calls visit(node) for those above the last slot.
  template <class Visit>
  Trail own_way(const Way& way, const Visit& visit) {
    Trail out;
    out.slots[0] = &root_;
    for (std::size_t turn = 0; turn < way.turns; ++turn) {
      Node::own(*out.slots[turn]);
      visit(**out.slots[turn]);
      out.go(way.left[turn]);
    }
    if (way.found) Node::own(*out.slots[way.turns]);
    return out;
  }

  // Advances the trail to the next item's node.
  // requires: there are nodes on the right
  static void own_first_on_the_right(Trail& trail) {
    trail.go(false);
    Node::own(*trail.slots[trail.turns]);
    while ((*trail.slots[trail.turns])->left) {
      trail.go(true);
      Node::own(*trail.slots[trail.turns]);
    }
  }

  // Removes a node that has at most one child. Returns true if the paths through the slot now lack a black node.
  static bool unlink(Ptr& slot) {
    const bool was_red = slot->red;
    Ptr below = std::move(slot->left ? slot->left : slot->right);
    slot = std::move(below);
    if (!slot) return !was_red;
    Node::own(slot);  // a single child is red, and its parent black
    slot->red = false;
    return false;
  }

  // Restores the red-black invariants after an insertion. The node at the end of the trail is red, and its parent may
  // be too.
  template <class Observe>
  static void part_reds(Trail& trail, const Observe& observe) {
    for (std::size_t at = trail.turns; at >= 2; at -= 2) {
      Ptr& parent = *trail.slots[at - 1];
      Ptr& grand = *trail.slots[at - 2];
      if (!parent->red) return;
      const bool left = trail.left[at - 2];  // is the parent the left child?
      Ptr& uncle = grand->side(!left);
      if (!Node::is_red(uncle)) {
        if (trail.left[at - 1] != left) {
          raise(parent, !left);
          observe(RbStep::InnerChild, parent.get());
        }
        raise(grand, left);
        return observe(RbStep::OuterChild, grand.get());
      }
      Node::own(uncle);
      parent->red = uncle->red = false;
      grand->red = true;  // the fix-up continues two levels up
      observe(RbStep::RedUncle, grand.get());
    }
  }

  // Restores them after a removal. The paths through the slot at the end of the trail lack one black node.
  template <class Observe>
  static void restore_black(Trail& trail, const Observe& observe) {
    for (std::size_t at = trail.turns; at > 0; --at) {
      const bool left = trail.left[at - 1];  // is the short side the left one?
      Ptr* above = trail.slots[at - 1];
      if ((*above)->side(!left)->red) {  // the sibling goes up; its child on our side is black
        raise(*above, !left);
        observe(RbStep::RedSibling, above->get());
        above = &(*above)->side(left);
      }
      Node& parent = **above;
      Ptr& sibling = parent.side(!left);
      Node::own(sibling);
      if (Node::is_red(sibling->left) || Node::is_red(sibling->right)) {
        return lend_black(*above, left, observe);
      }
      sibling->red = true;  // now both sides are short
      const bool was_red = std::exchange(parent.red, false);
      observe(RbStep::BlackNephews, &parent);
      if (was_red) return;
    }
  }

  // Rotates the parent down to the side that lacks a black node. A red child of the sibling turns black to keep the
  // other side's count.
  template <class Observe>
  static void lend_black(Ptr& parent, bool left, const Observe& observe) {
    Ptr& sibling = parent->side(!left);
    if (!Node::is_red(sibling->side(!left))) {
      raise(sibling, left);
      observe(RbStep::NearNephew, sibling.get());
    }
    raise(parent, !left);
    Node::own(parent->side(!left));
    parent->left->red = parent->right->red = false;
    observe(RbStep::FarNephew, parent.get());
  }

  // Rotates the child on that side up. It takes the node's place and color, and the node becomes its red child.
  static void raise(Ptr& slot, bool left) {
    Ptr& from = slot->side(left);
    Node::own(from);
    Ptr up = std::move(from);
    from = std::move(up->side(!left));
    Ptr& to = up->side(!left);
    to = std::move(slot);
    up->red = std::exchange(to->red, true);
    up->takes_over(*to);
    slot = std::move(up);
  }

  // Appends the invariants that the subtree violates, and returns its black height.
  static std::size_t examine(const Ptr& node, std::vector<std::string>& out) {
    if (!node) return 0;
    if (node->red && (Node::is_red(node->left) || Node::is_red(node->right))) {
      out.emplace_back("a red node has no red child");
    }
    const std::size_t left = examine(node->left, out);
    const std::size_t right = examine(node->right, out);
    if (left != right) out.emplace_back("every way down passes as many black nodes");
    if (node->size != 1 + Node::size_of(node->left) + Node::size_of(node->right)) {
      out.emplace_back("a node knows how many are below");
    }
    if (!(node->summary == node->fresh_summary())) {
      out.emplace_back("a node's summary is that of its subtree");
    }
    if (!(node->heads == Rule::heads(node->item))) {
      out.emplace_back("a node's heads are those of its item");
    }
    return left + (node->red ? 0 : 1);
  }

  Ptr root_;  // null = empty
};

}  // namespace orrery
