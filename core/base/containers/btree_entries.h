// BTreeEntries is a type-erased description of a B-tree's entry type: two numbers and four function pointers. Each
// node points to one, so the code that splits, joins and copies nodes is compiled once instead of once per key and
// value type.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <new>
#include <type_traits>
#include <utility>

#include "base/digest.h"

namespace orrery {

struct BTreeEntries {
  std::size_t size;         // units: bytes
  std::size_t max_entries;  // the most entries that one node holds
  // Copies n entries into uninitialized slots.
  void (*copy)(const void* from, std::size_t n, void* to);
  // The same, leaving the source slots uninitialized. The ranges may overlap.
  void (*relocate)(void* from, std::size_t n, void* to);
  void (*destroy)(void* first, std::size_t n);
  Digest (*digest)(const void* entry);
};

namespace btree_entries {

template <class Item>
void copy(const void* from, std::size_t n, void* to) {
  for (std::size_t i = 0; i < n; ++i) {
    ::new (static_cast<Item*>(to) + i) Item(static_cast<const Item*>(from)[i]);
  }
}

template <class Item>
void relocate(void* from, std::size_t n, void* to) {
  if constexpr (std::is_trivially_move_constructible_v<Item>) {
    std::memmove(to, from, n * sizeof(Item));
  } else {
    const bool last_first = from < to;
    for (std::size_t done = 0; done < n; ++done) {
      const std::size_t i = last_first ? n - 1 - done : done;
      Item& item = static_cast<Item*>(from)[i];
      ::new (static_cast<Item*>(to) + i) Item(std::move(item));
      item.~Item();  // NOLINT(bugprone-use-after-move): this ends it
    }
  }
}

template <class Item>
void destroy(void* first, std::size_t n) {
  for (std::size_t i = 0; i < n; ++i) static_cast<Item*>(first)[i].~Item();
}

template <class Item>
Digest digest(const void* entry) {
  return digest_of(*static_cast<const Item*>(entry));
}

// Returns the node capacity: 63 as in etcd's tree of degree 32, or fewer for large entries. It is odd so that a split
// gives equal halves.
constexpr std::size_t node_capacity(std::size_t size) {
  return std::clamp<std::size_t>(1024 / size, 7, 63) | 1U;
}

}  // namespace btree_entries

template <class Item>
inline constexpr BTreeEntries kBTreeEntries{
    .size = sizeof(Item),
    .max_entries = btree_entries::node_capacity(sizeof(Item)),
    .copy = btree_entries::copy<Item>,
    .relocate = btree_entries::relocate<Item>,
    .destroy = btree_entries::destroy<Item>,
    .digest = btree_entries::digest<Item>};

}  // namespace orrery
