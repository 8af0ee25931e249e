// BTreeNode is one node of OrderedMap's B-tree, with sorted entries and, unless it is a leaf, children. Child i holds
// the keys before entry i, and the last child those after all entries. The node, its entries and its children share
// one allocation, and leaves start small so that small maps stay cheap.
// A subtree's digest is the sum of its entry digests and is maintained incrementally: an edit first subtracts the old
// part (`forget_*`) and marks it missing, and reading the digest adds the missing parts back.
//   invariant 1: `sum` covers every entry and child whose bit in `missing_*` is clear.
//   invariant 2: a child that the sum covers has nothing missing itself.
//   invariant 3: `total` counts the entries of the whole subtree.
//   from: Bayer and McCreight 1972; degree after google/btree as etcd's key index uses it
#pragma once

#include <cstddef>
#include <cstdint>
#include <new>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/btree_entries.h"
#include "base/containers/node_ptr.h"
#include "base/digest.h"

namespace orrery {

class alignas(__STDCPP_DEFAULT_NEW_ALIGNMENT__) BTreeNode {
 public:
  using Ptr = NodePtr<BTreeNode>;

  std::uint32_t refs = 1;
  std::uint16_t count = 0;
  const std::uint8_t capacity;  // entries that fit in this allocation; type.most unless a leaf
  const bool leaf;
  const BTreeEntries& type;
  std::size_t total = 0;

  // Returns an empty leaf with capacity for at least `min_capacity` entries.
  static Ptr make_leaf(const BTreeEntries& type, std::size_t min_capacity);
  // Returns an inner node with one child and no entries.
  static Ptr make_inner(Ptr first);
  // Builds a tree of n > 0 uninitialized slots for the caller to fill, with as few nodes as possible on each level,
  // evenly filled.
  static Ptr make_tree(const BTreeEntries& type, std::size_t n);
  static void destroy(BTreeNode* node);

  // Unshares the slot's node and reserves capacity for `min_capacity` entries.
  static void own(Ptr& slot, std::size_t min_capacity) {
    if (slot.shared() || slot->capacity < min_capacity) renew(slot, min_capacity);
  }

  // Prefetches all entries, so that a search does not miss the cache on each in turn.
  void prefetch(std::size_t entry_size) {
    constexpr std::size_t kLine = 64;
    const std::size_t end =
        sizeof(BTreeNode) + btree_entries::node_capacity(entry_size) * entry_size;
    const auto* node = reinterpret_cast<const std::byte*>(this);
    for (std::size_t at = 0; at < end; at += kLine) __builtin_prefetch(node + at);
  }

  bool full() const { return count == type.max_entries; }

  // The minimum number of entries in a node other than the root.
  std::size_t least() const { return type.max_entries / 2; }

  // Returns the address of entry i.
  void* place(std::size_t i) { return places() + i * type.size; }

  // requires: `type` is that of Item
  template <class Item>
  Item& item(std::size_t i) {
    static_assert(alignof(Item) <= alignof(BTreeNode));
    return std::launder(reinterpret_cast<Item*>(places()))[i];
  }

  Ptr& child(std::size_t i) { return children()[i]; }

  // -- edits, which keep the cached digest right; the caller must update `total`

  // Opens an uninitialized slot before entry i.
  // requires: count < capacity
  void* open_place(std::size_t i);
  // Moves entry i to the uninitialized slot `to`, or destroys it if `to` is null.
  void remove_item(std::size_t i, void* to);

  // Splits the full child i: its middle entry moves up, and the later entries go to a new child.
  // requires: child i is unshared and removed from the digest, and this node has spare capacity
  void split_child(std::size_t i);
  // Repairs child i, which has one entry too few, by borrowing from a neighbor or merging with it.
  void refill_child(std::size_t i);
  // Moves entries from child i + 1 to child i until that is full.
  // requires: both are leaves
  void give_left(std::size_t i);

  // -- digest

  // These two remove entry i or child i from the cached digest, and must be called before it changes.
  void forget_item(std::size_t i) {
    if ((missing_items_ & bit(i)) != 0) return;
    sum_ -= type.digest(place(i));
    missing_items_ |= bit(i);
  }

  void forget_child(std::size_t i) {
    if ((missing_children_ & bit(i)) != 0) return;
    sum_ -= child(i)->sum_;
    missing_children_ |= bit(i);
  }

  // Returns the sum of the digests of the subtree's entries, which does not depend on the tree's shape.
  Digest digest() {
    if ((missing_items_ | missing_children_) != 0) add_missing();
    return sum_;
  }

  // Returns the B-tree invariants that are violated below this root, for tests.
  std::vector<std::string> violations();

 private:
  BTreeNode(const BTreeEntries& its_type, bool is_leaf, std::size_t min_capacity)
      : capacity(static_cast<std::uint8_t>(min_capacity)), leaf(is_leaf), type(its_type) {}

  static Ptr make(const BTreeEntries& type, bool is_leaf, std::size_t min_capacity);
  static Ptr make_tree(const BTreeEntries& type, std::size_t n, std::size_t height);
  static void renew(Ptr& slot, std::size_t min_capacity);

  void insert_child(std::size_t i, Ptr fresh);
  Ptr remove_child(std::size_t i);
  std::pair<BTreeNode*, BTreeNode*> own_children(std::size_t i);
  void move_right(std::size_t i);
  void move_left(std::size_t i);
  void join(std::size_t i);
  void recount();
  void forget_all();
  void add_missing();
  Digest digest_afresh();
  int examine(std::size_t fewest, std::vector<std::string>& out);

  static constexpr std::uint64_t bit(std::size_t i) { return std::uint64_t{1} << i; }

  // The entry slots follow the node in memory, and the children follow them.
  static std::size_t children_offset(const BTreeEntries& type) {
    return (type.max_entries * type.size + alignof(Ptr) - 1) / alignof(Ptr) * alignof(Ptr);
  }

  std::byte* places() { return reinterpret_cast<std::byte*>(this + 1); }

  Ptr* children() { return std::launder(reinterpret_cast<Ptr*>(places() + children_offset(type))); }

  Digest sum_ = 0;
  std::uint64_t missing_items_ = 0;     // bit i: entry i is not in sum_
  std::uint64_t missing_children_ = 0;  // bit i: child i is not in sum_
};

}  // namespace orrery
