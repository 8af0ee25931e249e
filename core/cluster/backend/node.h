// Node is the mutable in-memory form of a bbolt page during one commit. Its elements are views into pages and buffers
// that outlive the commit. A branch's child stays a page ID until it must change, and then becomes a Node.
//   from: bbolt node.go (node, inode, splitIndex, minKeys)
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "backend/page.h"

namespace orrery::backend {

inline constexpr std::size_t kMinKeysPerPage = 2;
// A node that has lost elements and is smaller than this many bytes is merged with a neighbor.
inline constexpr std::size_t kMergeBelow = kPageSize / 4;
// A bucket whose only page is at most this large is stored inline in its parent.
inline constexpr std::size_t kMaxInline = kPageSize / 4;

// How full the first page of a split becomes. units: bytes
inline constexpr std::size_t kHalfFull = kPageSize / 2;
inline constexpr std::size_t kNineTenthsFull = kPageSize * 9 / 10;

struct Node;

struct Element {
  BytesView key;               // branch: the first key of the child, or one before it
  BytesView value;             // leaf only
  std::uint32_t flags = 0;     // leaf only; kBucketElement
  PageId page;                 // branch only: the child as it is in the file
  std::unique_ptr<Node> node;  // branch only: the child being changed; `page` then means nothing

  std::size_t size() const { return kElementSize + key.size() + value.size(); }
};

struct Node {
  bool is_leaf = true;
  bool has_lost_elements = false;
  std::vector<Element> elements;

  std::size_t size() const;  // units: bytes of its page image

  // A node with fewer keys is merged with a neighbor.
  std::size_t min_keys() const { return is_leaf ? 1 : kMinKeysPerPage; }

  bool is_too_small() const {
    return has_lost_elements && (size() <= kMergeBelow || elements.size() <= min_keys());
  }
};

// These two read element i of a page, or the whole page.
Element element_of(PageView page, std::size_t i);
Node to_node(PageView page);

// Splits a node into pages, and returns the end of each piece. Every piece but the last has at least `fill` bytes and
// two elements. A piece can be larger than a page if its elements are large.
std::vector<std::size_t> split_points(const Node& node, std::size_t fill);

// Makes `out` the page image of elements [begin, end), without padding, id 0 and no overflow.
void page_image(const Node& node, std::size_t begin, std::size_t end, Bytes& out);
// Fills in the page ID and overflow count once the page has been allocated.
void place_image(Bytes& image, PageId id);

}  // namespace orrery::backend
