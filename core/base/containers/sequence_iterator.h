// SequenceIterator<T> is a random-access iterator over a Sequence. It caches the current chunk, so most steps are one
// addition, and only leaving the chunk descends the tree.
#pragma once

#include <compare>
#include <cstddef>
#include <iterator>
#include <utility>

#include "base/containers/sequence_node.h"

namespace orrery {

template <class T>
class Sequence;

// Neighbouring elements [begin, end) in one chunk.
template <class T>
struct SequenceRun {
  using Node = SequenceNode<T>;

  const T* items = nullptr;  // the element at `begin`
  std::size_t begin = 0;
  std::size_t end = 0;

  // Returns the chunk that holds element i, or an empty one past the end.
  static SequenceRun at(Node* root, Node* tail, std::size_t i) {
    const std::size_t in_tree = root != nullptr ? root->size : 0;
    const std::size_t in_tail = tail != nullptr ? tail->size : 0;
    if (i >= in_tree + in_tail) return {nullptr, i, i};
    if (i >= in_tree) return {&tail->item(tail->first), in_tree, in_tree + in_tail};
    std::size_t slot = i;
    Node* leaf = root->leaf_of(slot);
    const std::size_t begin = i - (slot - leaf->first);
    return {&leaf->item(leaf->first), begin, begin + leaf->size};
  }
};

template <class T>
class SequenceIterator {
  using Node = SequenceNode<T>;

 public:
  using iterator_category = std::random_access_iterator_tag;
  using value_type = T;
  using difference_type = std::ptrdiff_t;
  using pointer = const T*;
  using reference = const T&;

  SequenceIterator() = default;

  reference operator*() const { return run_.items[i_ - run_.begin]; }

  pointer operator->() const { return &**this; }

  reference operator[](difference_type n) const { return *(*this + n); }

  SequenceIterator& operator++() {
    if (++i_ == run_.end) load();
    return *this;
  }

  SequenceIterator& operator--() { return *this += -1; }

  SequenceIterator& operator+=(difference_type n) {
    i_ += static_cast<std::size_t>(n);
    if (i_ < run_.begin || i_ >= run_.end) load();
    return *this;
  }

  SequenceIterator& operator-=(difference_type n) { return *this += -n; }

  SequenceIterator operator++(int) { return std::exchange(*this, *this + 1); }

  SequenceIterator operator--(int) { return std::exchange(*this, *this - 1); }

  friend SequenceIterator operator+(SequenceIterator it, difference_type n) { return it += n; }

  friend SequenceIterator operator+(difference_type n, SequenceIterator it) { return it += n; }

  friend SequenceIterator operator-(SequenceIterator it, difference_type n) { return it -= n; }

  friend difference_type operator-(const SequenceIterator& a, const SequenceIterator& b) {
    return static_cast<difference_type>(a.i_) - static_cast<difference_type>(b.i_);
  }

  friend bool operator==(const SequenceIterator& a, const SequenceIterator& b) {
    return a.i_ == b.i_;
  }

  friend auto operator<=>(const SequenceIterator& a, const SequenceIterator& b) {
    return a.i_ <=> b.i_;
  }

 private:
  friend class Sequence<T>;

  SequenceIterator(Node* root, Node* tail, std::size_t i) : root_(root), tail_(tail), i_(i) {
    load();
  }

  void load() { run_ = SequenceRun<T>::at(root_, tail_, i_); }

  Node* root_ = nullptr;
  Node* tail_ = nullptr;
  std::size_t i_ = 0;
  SequenceRun<T> run_;
};

}  // namespace orrery
