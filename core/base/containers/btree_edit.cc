#include "base/containers/btree_edit.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace orrery::btree_edit {
namespace {

using Ptr = BTreeNode::Ptr;

// Unshares every node on the path and marks the content below it as about to change. `gain` is the change in each
// subtree's entry count: +1, 0 or -1 (wrapping). `capacity` is the capacity needed in the last node.
[[gnu::noinline]] void own_path(Ptr& root, BTreePath& path, std::size_t gain,
                                std::size_t capacity) {
  const BTreePath::Level* const last = &path.last();
  Ptr* slot = &root;
  for (BTreePath::Level* level = &path.level(0);; ++level) {
    BTreeNode::own(*slot, level == last ? capacity : 0);
    BTreeNode* const node = level->node = slot->get();
    node->total += gain;
    if (level == last) return;
    node->forget_child(level->at);
    slot = &node->child(level->at);
  }
}

// The common case: the root is an unshared leaf, so no other node needs copying, splitting or refilling.
bool is_own_leaf(const Ptr& root) {
  return root->leaf && !root.shared();
}

// Appending would leave half-full leaves, so the last leaf first moves entries to its left neighbor while that has
// room.
void shift_left(Ptr& root, BTreePath& path) {
  if (path.depth() < 2) return;
  const BTreePath::Level& parent = path.level(path.depth() - 2);
  if (parent.node->child(parent.at - 1)->full()) return;
  own_path(root, path, 0, 0);
  parent.node->give_left(parent.at - 1);
  BTreePath::Level& leaf = path.level(path.depth() - 1);
  leaf.node = parent.node->child(parent.at).get();
  leaf.at = leaf.node->count;
}

// Returns the path's position on this level, in a node that has room for another entry. A full node is split first, and
// so is its parent if that is full too.
BTreePath::Level ensure_capacity(Ptr& root, const BTreePath& path, std::size_t level) {
  const auto [node, at] = path.level(level);
  if (!node->full()) return {node, at};
  if (level == 0) root = BTreeNode::make_inner(std::move(root));
  const auto [parent, i] =
      level == 0 ? BTreePath::Level{root.get(), 0} : ensure_capacity(root, path, level - 1);
  parent->split_child(i);
  if (at <= node->count) return {node, at};
  return {parent->child(i + 1).get(), at - node->count - 1};
}

// Not inlined, so that the callers' fast path does not pay for saving registers.
[[gnu::noinline]] BTreePath::Level ensure_leaf_capacity(Ptr& root, BTreePath& path) {
  if (path.last().node->full() && path.is_behind_all()) shift_left(root, path);
  own_path(root, path, 1,
           std::min<std::size_t>(path.last().node->count + 1U, root->type.max_entries));
  return path.last().node->full() ? ensure_capacity(root, path, path.depth() - 1) : path.last();
}

[[gnu::noinline]] void erase_and_refill(Ptr& root, BTreePath& path) {
  const BTreePath::Level& found = path.last();
  // An entry of an inner node is replaced by its predecessor, which is the last entry of a leaf.
  if (!found.node->leaf) path.push_last(found.node->child(found.at).get());
  own_path(root, path, std::size_t{0} - 1, 0);
  void* vacant = nullptr;
  if (!found.node->leaf) {
    found.node->forget_item(found.at);
    vacant = found.node->place(found.at);
    found.node->type.destroy(vacant, 1);
  }
  path.last().node->remove_item(path.last().at, vacant);
  for (std::size_t l = path.depth() - 1; l > 0 && path.level(l).node->count < root->least(); --l) {
    path.level(l - 1).node->refill_child(path.level(l - 1).at);
  }
  if (root->count == 0) root = root->leaf ? Ptr() : root->child(0);
}

}  // namespace

void own(Ptr& root, BTreePath& path) {
  if (!is_own_leaf(root)) own_path(root, path, 0, 0);
  path.last().node->forget_item(path.last().at);
}

void* open_place(Ptr& root, BTreePath& path, const BTreeEntries& type) {
  if (!root) {
    root = BTreeNode::make_leaf(type, 1);
    path.push(root.get(), 0);
  }
  const auto [leaf, at] = is_own_leaf(root) && root->count < root->capacity
                              ? path.last()
                              : ensure_leaf_capacity(root, path);
  leaf->total = leaf->count + 1U;
  return leaf->open_place(at);
}

void erase(Ptr& root, BTreePath& path) {
  if (!is_own_leaf(root) || root->count == 1) return erase_and_refill(root, path);
  --root->total;
  root->remove_item(path.last().at, nullptr);
}

}  // namespace orrery::btree_edit
