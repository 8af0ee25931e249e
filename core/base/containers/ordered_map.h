// OrderedMap<K, V> is a sorted map with O(1) copies, implemented as a persistent B-tree. Copies share all nodes, and
// an edit copies only the shared nodes on its path. Lookups accept any type that Less can compare. The digest depends
// only on the entries and is updated incrementally.
//   invariant: equality, order and digest are those of the entries; shape and sharing are not observable.
//   invariant: iterators and pointers are valid until the next change; the result of edit() or at_or_new() is
//            writable until the next change, copy or digest.
//   from: Bayer and McCreight 1972; google/btree, as etcd's key index uses it (degree 32)
#pragma once

#include <compare>
#include <concepts>
#include <cstddef>
#include <functional>
#include <iterator>
#include <new>
#include <string>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/containers/btree_edit.h"
#include "base/containers/btree_node.h"
#include "base/containers/btree_path.h"
#include "base/containers/ordered_map_iterator.h"
#include "base/digest.h"

namespace orrery {

template <class K, class V, class Less = std::less<>>
class OrderedMap {
  using Node = BTreeNode;
  using Path = BTreePath;

 public:
  using key_type = K;
  using mapped_type = V;
  using value_type = std::pair<K, V>;

  using const_iterator = OrderedMapIterator<K, V, Less>;
  using iterator = const_iterator;

  // Builds a map with full nodes from entries in ascending order.
  // requires: no two keys are equal
  static OrderedMap from_sorted(std::vector<value_type> entries) {
    OrderedMap out;
    if (entries.empty()) return out;
    out.root_ = Node::make_tree(kBTreeEntries<value_type>, entries.size());
    Path path;
    path.push_first(out.root_.get());
    for (value_type& entry : entries) {
      ::new (path.last().node->place(path.last().at)) value_type(std::move(entry));
      path.next();
    }
    return out;
  }

  std::size_t size() const { return root_ ? root_->total : 0; }

  bool empty() const { return !root_; }

  template <class Q>
  const V* find(const Q& key) const {
    const bool far = lies_far();
    Node* node = root_.get();
    while (node != nullptr) {
      if (far) node->prefetch(sizeof(value_type));
      const std::size_t i = lower_index(node, key);
      if (i < node->count && !Less{}(key, entry_of(node, i).first))
        return &entry_of(node, i).second;
      node = node->leaf ? nullptr : node->child(i).get();
    }
    return nullptr;
  }

  template <class Q>
  bool contains(const Q& key) const {
    return find(key) != nullptr;
  }

  // For editing in place (the path is copied if shared); null when absent. Valid until the next change,
  // copy or digest.
  template <class Q>
  V* edit(const Q& key) {
    Path path = lower_path(key);
    return names(path, key) ? &edit_at(path) : nullptr;
  }

  // Calls change(key, value) for the entries at these positions (see nth), for editing their values in
  // place; nodes without such an entry stay shared. requires: the positions ascend and exist
  template <class Change>
  void edit_each(const std::vector<std::size_t>& positions, Change&& change) {
    auto next = positions.begin();
    if (next != positions.end()) edit_below(root_, 0, next, positions.end(), change);
    check(next == positions.end(), "entries that are edited exist");
  }

  // Inserts or replaces. Returns true if the key is new.
  bool put(K key, V value) {
    Path path = lower_path(key);
    if (names(path, key)) {
      edit_at(path) = std::move(value);
      return false;
    }
    insert_at(path, std::move(key), std::move(value));
    return true;
  }

  // Finds or inserts a default value, for editing.
  V& at_or_new(const K& key) { return at_or_new_as(key); }

  // The same for a query from which a key is made only if it is new.
  template <class Q>
    requires(!std::same_as<Q, K> && std::constructible_from<K, const Q&>)
  V& at_or_new(const Q& key) {
    return at_or_new_as(key);
  }

  template <class Q>
  bool erase(const Q& key) {
    Path path = lower_path(key);
    if (!names(path, key)) return false;
    btree_edit::erase(root_, path);
    return true;
  }

  void clear() { root_ = {}; }

  // Iterators give pairs (first = key, second = value) in ascending order and are invalidated by any change.
  const_iterator begin() const {
    const_iterator out(root_.get());
    if (root_) out.path_.push_first(root_.get());
    return out;
  }

  const_iterator end() const { return const_iterator(root_.get()); }

  // The first entry whose key is not less.
  template <class Q>
  const_iterator lower_bound(const Q& key) const {
    const_iterator out(root_.get());
    descend(out.path_, [&](const K& k) { return Less{}(k, key); });
    out.path_.settle();
    return out;
  }

  // The first entry whose key is greater.
  template <class Q>
  const_iterator upper_bound(const Q& key) const {
    const_iterator out(root_.get());
    descend(out.path_, [&](const K& k) { return !Less{}(key, k); });
    out.path_.settle();
    return out;
  }

  // These two return the entry with the least or the greatest key, or null if the map is empty.
  const value_type* first() const { return root_ ? &*begin() : nullptr; }

  const value_type* last() const { return root_ ? &*--end() : nullptr; }

  // The entry with `position` entries before it. requires: position <= size(); size() gives end()
  const_iterator nth(std::size_t position) const {
    const_iterator out(root_.get());
    if (position >= size()) return out;
    for (Node* node = root_.get();; node = node->child(out.path_.last().at).get()) {
      std::size_t i = 0;
      if (node->leaf) {
        out.path_.push(node, position);
        return out;
      }
      while (position > node->child(i)->total) position -= node->child(i++)->total + 1;
      out.path_.push(node, i);
      if (position == node->child(i)->total && i < node->count) return out;
    }
  }

  // Returns the number of entries with a lesser key.
  template <class Q>
  std::size_t rank(const Q& key) const {
    Path path;
    descend(path, [&](const K& k) { return Less{}(k, key); });
    std::size_t out = 0;
    for (std::size_t l = 0; l < path.depth(); ++l) {
      const auto& [node, at] = path.level(l);
      out += at;
      for (std::size_t i = 0; !node->leaf && i < at; ++i) out += node->child(i)->total;
    }
    return out;
  }

  Digest digest() const { return mix(size()) + (root_ ? root_->digest() : 0); }

  // Reports whether both share their root, in which case they are equal.
  bool same_root(const OrderedMap& other) const { return root_ == other.root_; }

  friend bool operator==(const OrderedMap& a, const OrderedMap& b) {
    if (a.size() != b.size()) return false;
    return walk(a, b, [](const value_type* before, const value_type* after) {
      return before != nullptr && after != nullptr && before->first == after->first &&
             before->second == after->second;
    });
  }

  // Calls visit(key, before, after) for every key whose value differs, ascending; `before` is null where b
  // adds the key, `after` where b lacks it. Nodes that a and b share are passed over unread.
  template <class Visit>
  friend void difference(const OrderedMap& a, const OrderedMap& b, Visit&& visit) {
    walk(a, b, [&](const value_type* before, const value_type* after) {
      const bool same = before != nullptr && after != nullptr && before->second == after->second;
      if (!same) {
        visit(before != nullptr ? before->first : after->first,
              before != nullptr ? &before->second : nullptr,
              after != nullptr ? &after->second : nullptr);
      }
      return true;
    });
  }

  // Returns the violated B-tree invariants, for tests.
  friend std::vector<std::string> violations(const OrderedMap& map) {
    std::vector<std::string> out;
    if (map.root_) out = map.root_->violations();
    const K* previous = nullptr;
    for (const auto& [key, value] : map) {
      if (previous != nullptr && !Less{}(*previous, key)) out.emplace_back("keys ascend");
      previous = &key;
    }
    return out;
  }

 private:
  // Reports whether the map is too large for the CPU cache, in which case searches prefetch each node.
  bool lies_far() const { return size() > 10'000; }

  static value_type& entry_of(Node* node, std::size_t i) { return node->item<value_type>(i); }

  // The first entry of the node for which `before` does not hold.
  template <class Before>
  static std::size_t partition_index(Node* node, const Before& before) {
    std::size_t low = 0;
    std::size_t n = node->count;
    while (n > 0) {
      const std::size_t half = n / 2;
      const bool right = before(entry_of(node, low + half).first);
      low = right ? low + half + 1 : low;
      n = right ? n - half - 1 : half;
    }
    return low;
  }

  template <class Q>
  static std::size_t lower_index(Node* node, const Q& key) {
    return partition_index(node, [&](const K& k) { return Less{}(k, key); });
  }

  // Descends to the position in a leaf where a key belongs, which may be after the leaf's last entry.
  template <class Before>
  void descend(Path& path, const Before& before) const {
    const bool far = lies_far();
    for (Node* node = root_.get(); node != nullptr;) {
      if (far) node->prefetch(sizeof(value_type));
      const std::size_t i = partition_index(node, before);
      path.push(node, i);
      node = node->leaf ? nullptr : node->child(i).get();
    }
  }

  // Finds the key's entry, or else the position in a leaf where it belongs.
  template <class Q>
  Path lower_path(const Q& key) const {
    Path path;
    const bool far = lies_far();
    for (Node* node = root_.get(); node != nullptr;) {
      if (far) node->prefetch(sizeof(value_type));
      const std::size_t i = lower_index(node, key);
      path.push(node, i);
      const bool here = i < node->count && !Less{}(key, entry_of(node, i).first);
      node = here || node->leaf ? nullptr : node->child(i).get();
    }
    return path;
  }

  template <class Q>
  static bool names(const Path& path, const Q& key) {
    if (path.at_end()) return false;
    const auto& [node, at] = path.last();
    return at < node->count && !Less{}(key, entry_of(node, at).first);
  }

  template <class Q>
  V& at_or_new_as(const Q& key) {
    Path path = lower_path(key);
    return names(path, key) ? edit_at(path) : insert_at(path, K(key), V());
  }

  V& edit_at(Path& path) {
    btree_edit::own(root_, path);
    return path.item<value_type>().second;
  }

  V& insert_at(Path& path, K&& key, V&& value) {
    void* const place = btree_edit::open_place(root_, path, kBTreeEntries<value_type>);
    return (::new (place) value_type(std::move(key), std::move(value)))->second;
  }

  // Edits the requested positions, from *next on, that lie in the slot's subtree. `before` is the number of entries
  // that precede that subtree.
  template <class Next, class Change>
  static void edit_below(Node::Ptr& slot, std::size_t before, Next& next, Next end,
                         Change& change) {
    Node::own(slot, 0);
    Node* const node = slot.get();
    for (std::size_t i = 0; i <= node->count && next != end; ++i) {
      if (!node->leaf) {
        const std::size_t after = before + node->child(i)->total;
        if (*next < after) {
          node->forget_child(i);
          edit_below(node->child(i), before, next, end, change);
        }
        before = after;
      }
      if (i < node->count && next != end && *next == before) {
        node->forget_item(i);
        change(std::as_const(entry_of(node, i).first), entry_of(node, i).second);
        ++next;
      }
      ++before;
    }
  }

  // Walks both maps together and calls `show` once for each key, skipping shared nodes. Returns false if `show` did.
  template <class Show>
  static bool walk(const OrderedMap& a, const OrderedMap& b, const Show& show) {
    const_iterator i = a.begin();
    const_iterator j = b.begin();
    while (!i.path_.at_end() && !j.path_.at_end()) {
      if (Path::pass_shared(i.path_, j.path_)) continue;
      const bool only_a = Less{}(i->first, j->first);
      const bool only_b = !only_a && Less{}(j->first, i->first);
      if (!show(only_b ? nullptr : &*i, only_a ? nullptr : &*j)) return false;
      if (!only_b) ++i;
      if (!only_a) ++j;
    }
    return show_rest(i, [&](const value_type* entry) { return show(entry, nullptr); }) &&
           show_rest(j, [&](const value_type* entry) { return show(nullptr, entry); });
  }

  template <class Show>
  static bool show_rest(const_iterator& i, const Show& show) {
    for (; !i.path_.at_end(); ++i) {
      if (!show(&*i)) return false;
    }
    return true;
  }

  Node::Ptr root_;  // null = empty
};

}  // namespace orrery
