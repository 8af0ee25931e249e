// Content stores one version of a file's bytes as blocks that versions share, so a copy is O(1) and writing a block
// is O(log n). An all-zero block is an empty Blob and trailing ones are omitted, so a preallocated file takes no
// memory.
//   invariant 1: size() alone says how long the file is; every byte past it is zero.
//   invariant 2: a block is either empty (all zero) or has 4096 bytes, not all zero; the last one is not empty.
//   invariant 3: hence equal bytes and size mean equal blocks, whatever was written in which order.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/digest.h"

namespace orrery::disk {

inline constexpr std::uint64_t kBlockBytes = 4096;
// The unit of atomic writes. A torn write ends at a sector boundary.
inline constexpr std::uint64_t kSectorBytes = 512;

class Content {
 public:
  std::uint64_t size() const { return size_; }

  // Returns the size without any whole blocks of zeros at the end.
  std::uint64_t stored_size() const;

  // Writes past the end extend the file; a gap reads as zeros.
  void write(std::uint64_t offset, BytesView bytes);
  // The same, but a whole, aligned block is shared instead of copied.
  void write(std::uint64_t offset, const Blob& bytes);
  // Truncates the content, or extends it with zeros.
  void resize(std::uint64_t size);

  // Reads up to `size` bytes, fewer at the end of the file.
  Bytes read(std::uint64_t offset, std::uint64_t size) const;
  // Returns one block of 4096 bytes, padded with zeros past the end. An empty Blob is a block of zeros.
  Blob block(std::uint64_t number) const;

  // Returns the stored blocks, in file order.
  const Sequence<Blob>& blocks() const { return blocks_; }

  Digest digest() const { return combine(blocks_.digest(), size_); }

  friend bool operator==(const Content&, const Content&) = default;

 private:
  void write_inside(std::uint64_t number, std::uint64_t from, BytesView bytes);
  void put(std::uint64_t number, Blob block);
  void trim();

  Sequence<Blob> blocks_;
  std::uint64_t size_ = 0;
};

}  // namespace orrery::disk
