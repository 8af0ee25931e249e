// CopyOnWriteArray<T> is a copy-on-write array of 64 optional values, the building block of maps keyed by small
// integers. A value's address follows from its number, so a lookup touches no other memory. Slots beyond the highest
// one ever used are not allocated.
//   invariant: equality and digest are those of the values and their numbers.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <utility>

#include "base/containers/node_ptr.h"
#include "base/digest.h"

namespace orrery {

template <class T>
class CopyOnWriteArray {
 public:
  static constexpr std::size_t kCount = 64;

  bool empty() const { return taken() == 0; }

  std::size_t size() const { return static_cast<std::size_t>(std::popcount(taken())); }

  // Returns the first occupied position from `at` on, or kCount if there is none.
  // requires: at <= kCount
  std::size_t next(std::size_t at) const {
    const std::uint64_t rest = at < kCount ? taken() >> at : 0;
    return rest == 0 ? kCount : at + static_cast<std::size_t>(std::countr_zero(rest));
  }

  // requires of these: at < kCount
  const T* find(std::size_t at) const { return has(at) ? node_->items() + at : nullptr; }

  // For editing in place; null when absent. Valid until the next change, copy or digest.
  T* edit(std::size_t at) {
    if (!has(at)) return nullptr;
    own(node_->capacity);
    return node_->items() + at;
  }

  // Inserts or replaces. Returns true if the position was empty.
  bool put(std::size_t at, T value) {
    const bool fresh = !has(at);
    own(at + 1);
    T* const place = node_->items() + at;
    if (fresh) {
      new (place) T(std::move(value));
      node_->taken |= bit(at);
    } else {
      *place = std::move(value);
    }
    return fresh;
  }

  bool erase(std::size_t at) {
    if (!has(at)) return false;
    own(node_->capacity);
    std::destroy_at(node_->items() + at);
    node_->taken &= ~bit(at);
    if (node_->taken == 0) node_ = {};
    return true;
  }

  Digest digest() const {
    if (!node_) return 0;
    if (node_->digest == 0) {
      Digest out = mix(taken());
      for (std::size_t at = next(0); at < kCount; at = next(at + 1)) {
        out = combine(out, digest_of(*find(at)));
      }
      node_->digest = out == 0 ? 1 : out;
    }
    return node_->digest;
  }

  friend bool operator==(const CopyOnWriteArray& a, const CopyOnWriteArray& b) {
    if (a.node_ == b.node_) return true;
    if (a.taken() != b.taken()) return false;
    for (std::size_t at = a.next(0); at < kCount; at = a.next(at + 1)) {
      if (!(*a.find(at) == *b.find(at))) return false;
    }
    return true;
  }

 private:
  struct Node {
    std::uint32_t refs = 1;
    const std::uint32_t capacity;  // slots in this allocation
    std::uint64_t taken = 0;       // bit i is set if position i has a value
    Digest digest = 0;             // 0 = not computed since the last edit

    static NodePtr<Node> make(std::size_t capacity) {
      static_assert(alignof(T) <= alignof(Digest));
      void* memory = ::operator new(sizeof(Node) + capacity * sizeof(T));
      return NodePtr<Node>(new (memory) Node{.capacity = static_cast<std::uint32_t>(capacity)});
    }

    static void destroy(Node* node) {
      for (std::size_t at = 0; at < node->capacity; ++at) {
        if ((node->taken & bit(at)) != 0) std::destroy_at(node->items() + at);
      }
      node->~Node();
      ::operator delete(node);
    }

    T* items() { return std::launder(reinterpret_cast<T*>(this + 1)); }
  };

  static constexpr std::uint64_t bit(std::size_t at) { return std::uint64_t{1} << at; }

  std::uint64_t taken() const { return node_ ? node_->taken : 0; }

  bool has(std::size_t at) const { return (taken() & bit(at)) != 0; }

  // Unshares the allocation and gives it `capacity` slots.
  void own(std::size_t capacity) {
    if (!node_ || node_.shared() || node_->capacity < capacity) {
      const std::size_t before = node_ ? node_->capacity : 0;
      NodePtr<Node> fresh = Node::make(std::max(before, std::bit_ceil(capacity)));
      for (std::size_t at = next(0); at < kCount; at = next(at + 1)) {
        T& from = node_->items()[at];
        new (fresh->items() + at) T(node_.shared() ? T(from) : std::move(from));
      }
      fresh->taken = taken();
      node_ = std::move(fresh);
    }
    node_->digest = 0;
  }

  NodePtr<Node> node_;  // null = empty
};

}  // namespace orrery
