// OrderedMapIterator iterates over an OrderedMap's entries in ascending key order.
#pragma once

#include <cstddef>
#include <iterator>
#include <utility>

#include "base/containers/btree_node.h"
#include "base/containers/btree_path.h"

namespace orrery {

template <class K, class V, class Less>
class OrderedMap;

template <class K, class V, class Less>
class OrderedMapIterator {
 public:
  using iterator_category = std::bidirectional_iterator_tag;
  using value_type = std::pair<K, V>;
  using difference_type = std::ptrdiff_t;
  using pointer = const value_type*;
  using reference = const value_type&;

  OrderedMapIterator() = default;

  reference operator*() const { return path_.item<value_type>(); }

  pointer operator->() const { return &**this; }

  OrderedMapIterator& operator++() {
    path_.next();
    return *this;
  }

  OrderedMapIterator& operator--() {
    if (path_.at_end()) {
      path_.push_last(root_);
    } else {
      path_.previous();
    }
    return *this;
  }

  OrderedMapIterator operator++(int) {
    OrderedMapIterator old = *this;
    ++*this;
    return old;
  }

  OrderedMapIterator operator--(int) {
    OrderedMapIterator old = *this;
    --*this;
    return old;
  }

  friend bool operator==(const OrderedMapIterator& a, const OrderedMapIterator& b) {
    return a.path_ == b.path_;
  }

 private:
  friend class OrderedMap<K, V, Less>;

  explicit OrderedMapIterator(BTreeNode* root) : root_(root) {}

  BTreeNode* root_ = nullptr;
  BTreePath path_;
};

}  // namespace orrery
