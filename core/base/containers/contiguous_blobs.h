// BlobRow recognizes blobs that are adjacent in memory, such as the blocks of a memory-mapped file, so that they can
// be read as one range without copying. Holding a blob that spans others keeps those alive too.
//   requires: none of the blobs is relocated meanwhile (Blob::move_to, which only a live member's log uses).
#pragma once

#include <cstddef>

#include "base/blob.h"
#include "base/containers/sequence.h"

namespace orrery {

// Returns the bytes of `count` blobs from `first` on, valid while those live. The result is empty if they are not
// adjacent or one is empty.
BytesView in_a_row(const Sequence<Blob>& blobs, std::size_t first, std::size_t count);

// Returns one blob spanning the blobs if they are adjacent, and an empty one otherwise.
Blob joined_row(const Sequence<Blob>& blobs, std::size_t first, std::size_t count);

// Appends `whole` as pieces of the given size, which share its bytes.
void push_pieces(Sequence<Blob>& out, const Blob& whole, std::size_t size);

}  // namespace orrery
