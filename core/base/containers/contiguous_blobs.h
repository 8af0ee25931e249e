// BlobRow recognizes blobs that are adjacent in memory, such as the blocks of a memory-mapped file, so that they can
// be read as one range without copying. Holding a blob that spans others keeps those alive too.
//   requires: none of the blobs is relocated meanwhile (Blob::move_to, which only a live member's log uses).
#pragma once

#include <cstddef>

#include "base/blob.h"
#include "base/containers/sequence.h"

namespace orrery {

// The bytes of `count` blobs from `first` on, for as long as these live; empty = they lie apart, or one is empty.
BytesView in_a_row(const Sequence<Blob>& blobs, std::size_t first, std::size_t count);

// One blob over those that lie in a row; empty where they don't.
Blob joined_row(const Sequence<Blob>& blobs, std::size_t first, std::size_t count);

// Puts `whole` behind the others in pieces of this size, which read their bytes in it.
void push_pieces(Sequence<Blob>& out, const Blob& whole, std::size_t size);

}  // namespace orrery
