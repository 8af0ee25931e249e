#include "base/containers/btree_node.h"

#include <algorithm>
#include <bit>
#include <memory>

namespace orrery {
namespace {

// -- bit sets of up to 64 pieces

std::uint64_t bits_below(std::size_t i) {
  return (std::uint64_t{1} << i) - 1;
}

std::size_t lowest_bit(std::uint64_t set) {
  return static_cast<std::size_t>(std::countr_zero(set));
}

std::uint64_t insert_bit(std::uint64_t set, std::size_t i) {
  return (set & bits_below(i)) | ((set & ~bits_below(i)) << 1) | (bits_below(i) + 1);
}

std::uint64_t remove_bit(std::uint64_t set, std::size_t i) {
  return (set & bits_below(i)) | ((set >> 1) & ~bits_below(i));
}

void relocate_children(BTreeNode::Ptr* from, std::size_t n, BTreeNode::Ptr* to) {
  btree_entries::relocate<BTreeNode::Ptr>(from, n, to);
}

// Returns the most entries that a tree of this height can hold.
std::size_t max_entries_below(const BTreeEntries& type, std::size_t height) {
  std::size_t out = type.max_entries;
  for (; height > 0; --height) out = out * (type.max_entries + 1) + type.max_entries;
  return out;
}

}  // namespace

// -- making nodes

BTreeNode::Ptr BTreeNode::make(const BTreeEntries& type, bool is_leaf, std::size_t min_capacity) {
  const std::size_t behind = is_leaf ? min_capacity * type.size
                                     : children_offset(type) + (type.max_entries + 1) * sizeof(Ptr);
  return Ptr(new (::operator new(sizeof(BTreeNode) + behind))
                 BTreeNode(type, is_leaf, min_capacity));
}

BTreeNode::Ptr BTreeNode::make_leaf(const BTreeEntries& type, std::size_t min_capacity) {
  const std::size_t fit = std::bit_ceil(std::max<std::size_t>(min_capacity, 4));
  return make(type, true, std::min(fit, type.max_entries));
}

BTreeNode::Ptr BTreeNode::make_inner(Ptr first) {
  Ptr out = make(first->type, false, first->type.max_entries);
  out->total = first->total;
  out->missing_children_ = 1;
  new (out->children()) Ptr(std::move(first));
  return out;
}

BTreeNode::Ptr BTreeNode::make_tree(const BTreeEntries& type, std::size_t n) {
  std::size_t height = 0;
  while (max_entries_below(type, height) < n) ++height;
  return make_tree(type, n, height);
}

// Each child gets an even share of the entries that this node does not hold itself.
BTreeNode::Ptr BTreeNode::make_tree(const BTreeEntries& type, std::size_t n, std::size_t height) {
  Ptr out = make(type, height == 0, height == 0 ? n : type.max_entries);
  const std::size_t kept = height == 0 ? n : n / (max_entries_below(type, height - 1) + 1);
  for (std::size_t i = 0; height > 0 && i <= kept; ++i) {
    const std::size_t part = (n - kept) / (kept + 1) + (i < (n - kept) % (kept + 1) ? 1 : 0);
    new (out->children() + i) Ptr(make_tree(type, part, height - 1));
  }
  out->count = static_cast<std::uint16_t>(kept);
  out->total = n;
  out->forget_all();
  return out;
}

void BTreeNode::destroy(BTreeNode* node) {
  node->type.destroy(node->places(), node->count);
  if (!node->leaf) std::destroy_n(node->children(), node->count + 1U);
  node->~BTreeNode();
  ::operator delete(node);
}

// Copies a shared node, or moves the entries of an unshared leaf into a larger one.
void BTreeNode::renew(Ptr& slot, std::size_t min_capacity) {
  BTreeNode& from = *slot;
  Ptr out = from.leaf ? make_leaf(from.type, std::max<std::size_t>(min_capacity, from.count))
                      : make(from.type, false, from.type.max_entries);
  out->total = from.total;
  out->sum_ = from.sum_;
  out->missing_items_ = from.missing_items_;
  out->missing_children_ = from.missing_children_;
  if (slot.shared()) {
    from.type.copy(from.places(), from.count, out->places());
    if (!from.leaf) std::uninitialized_copy_n(from.children(), from.count + 1U, out->children());
    out->count = from.count;
  } else {
    from.type.relocate(from.places(), from.count, out->places());
    out->count = std::exchange(from.count, 0);
  }
  slot = std::move(out);
}

// -- entries and children of one node

void* BTreeNode::open_place(std::size_t i) {
  if (i < count) type.relocate(place(i), count - i, place(i + 1));
  missing_items_ = insert_bit(missing_items_, i);
  ++count;
  return place(i);
}

void BTreeNode::remove_item(std::size_t i, void* to) {
  forget_item(i);
  missing_items_ = remove_bit(missing_items_, i);
  if (to == nullptr) {
    type.destroy(place(i), 1);
  } else {
    type.relocate(place(i), 1, to);
  }
  if (i < --count) type.relocate(place(i + 1), count - i, place(i));
}

// requires: the entry that separates the child from its neighbor is already inserted
void BTreeNode::insert_child(std::size_t i, Ptr fresh) {
  relocate_children(children() + i, count - i, children() + i + 1);
  new (children() + i) Ptr(std::move(fresh));
  missing_children_ = insert_bit(missing_children_, i);
}

// requires: the entry that separated the child from its neighbor is already removed
BTreeNode::Ptr BTreeNode::remove_child(std::size_t i) {
  forget_child(i);
  missing_children_ = remove_bit(missing_children_, i);
  Ptr out = std::move(child(i));
  relocate_children(children() + i + 1, count + 1U - i, children() + i);
  return out;
}

void BTreeNode::recount() {
  total = count;
  for (std::size_t i = 0; !leaf && i <= count; ++i) total += child(i)->total;
}

// -- between neighbours

void BTreeNode::split_child(std::size_t i) {
  BTreeNode& left = *child(i);
  const std::size_t half = least();
  Ptr right = make(type, left.leaf, type.max_entries);
  type.relocate(left.place(half + 1), half, right->places());
  if (!left.leaf) relocate_children(left.children() + half + 1, half + 1, right->children());
  type.relocate(left.place(half), 1, open_place(i));
  for (BTreeNode* const one : {&left, right.get()}) {
    one->count = static_cast<std::uint16_t>(half);
    one->forget_all();
    one->recount();
  }
  insert_child(i + 1, std::move(right));
}

void BTreeNode::refill_child(std::size_t i) {
  if (i > 0 && child(i - 1)->count > least()) return move_right(i - 1);
  if (i < count && child(i + 1)->count > least()) return move_left(i);
  join(i > 0 ? i - 1 : i);
}

void BTreeNode::give_left(std::size_t i) {
  const auto [left, right] = own_children(i);
  const std::size_t n = type.max_entries - left->count;
  for (std::size_t k = 0; k < n; ++k) right->forget_item(k);
  type.relocate(place(i), 1, left->place(left->count));
  type.relocate(right->places(), n - 1, left->place(left->count + 1U));
  type.relocate(right->place(n - 1), 1, place(i));
  type.relocate(right->place(n), right->count - n, right->places());
  left->missing_items_ |= bits_below(n) << left->count;
  right->missing_items_ >>= n;
  left->count = static_cast<std::uint16_t>(type.max_entries);
  right->count = static_cast<std::uint16_t>(right->count - n);
  left->recount();
  right->recount();
}

// Unshares children i and i + 1, reserves capacity, and removes them and entry i from the cached digest.
std::pair<BTreeNode*, BTreeNode*> BTreeNode::own_children(std::size_t i) {
  forget_item(i);
  for (const std::size_t c : {i, i + 1}) {
    forget_child(c);
    own(child(c), type.max_entries);
  }
  return {child(i).get(), child(i + 1).get()};
}

// Rotates right: entry i moves to the front of child i + 1, and the last entry of child i replaces it.
void BTreeNode::move_right(std::size_t i) {
  const auto [left, right] = own_children(i);
  type.relocate(place(i), 1, right->open_place(0));
  left->remove_item(left->count - 1U, place(i));
  if (!left->leaf) right->insert_child(0, left->remove_child(left->count + 1U));
  left->recount();
  right->recount();
}

// Rotates left, which is the inverse of move_right.
void BTreeNode::move_left(std::size_t i) {
  const auto [left, right] = own_children(i);
  type.relocate(place(i), 1, left->open_place(left->count));
  right->remove_item(0, place(i));
  if (!left->leaf) left->insert_child(left->count, right->remove_child(0));
  left->recount();
  right->recount();
}

// Merges children i and i + 1, with entry i between them.
void BTreeNode::join(std::size_t i) {
  const auto [left, right] = own_children(i);
  remove_item(i, left->open_place(left->count));
  type.relocate(right->places(), right->count, left->place(left->count));
  if (!left->leaf) {
    relocate_children(right->children(), right->count + 1U, left->children() + left->count);
    new (right->children()) Ptr();  // an inner node has one child more than it has entries
  }
  left->count = static_cast<std::uint16_t>(left->count + std::exchange(right->count, 0));
  left->forget_all();
  left->recount();
  remove_child(i + 1);
}

// -- digest

void BTreeNode::forget_all() {
  sum_ = 0;
  missing_items_ = bits_below(count);
  missing_children_ = leaf ? 0 : (bits_below(count) | bit(count));
}

void BTreeNode::add_missing() {
  for (; missing_items_ != 0; missing_items_ &= missing_items_ - 1) {
    sum_ += type.digest(place(lowest_bit(missing_items_)));
  }
  for (; missing_children_ != 0; missing_children_ &= missing_children_ - 1) {
    sum_ += child(lowest_bit(missing_children_))->digest();
  }
}

// -- checks

// Computes digest() from the entries, ignoring cached values.
Digest BTreeNode::digest_afresh() {
  Digest out = 0;
  for (std::size_t i = 0; i < count; ++i) out += type.digest(place(i));
  for (std::size_t i = 0; !leaf && i <= count; ++i) out += child(i)->digest_afresh();
  return out;
}

// Appends the invariants that this subtree violates, and returns its height.
int BTreeNode::examine(std::size_t fewest, std::vector<std::string>& out) {
  if (count < fewest) out.emplace_back("a node is at least half full");
  if (count > capacity) out.emplace_back("a node does not exceed its capacity");
  std::size_t entries = count;
  int height = 0;
  for (std::size_t i = 0; !leaf && i <= count; ++i) {
    const int its_height = child(i)->examine(least(), out) + 1;
    if (i > 0 && its_height != height) out.emplace_back("all leaves are equally deep");
    height = its_height;
    entries += child(i)->total;
  }
  if (total != entries)
    out.emplace_back("a node's total equals the number of entries in its subtree");
  return height;
}

std::vector<std::string> BTreeNode::violations() {
  std::vector<std::string> out;
  examine(1, out);
  if (digest() != digest_afresh()) out.emplace_back("the cached hash matches the entries");
  return out;
}

}  // namespace orrery
