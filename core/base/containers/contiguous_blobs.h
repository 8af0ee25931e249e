// BlobRow: blobs whose bytes lie one after another in memory, as the blocks of a mapped file do.
//   used by: backend (pages of several blocks), disk (stored_bytes.h)    uses: Blob, Sequence
//   ideas:   what lies in a row is read where it lies. Whoever keeps a blob over others keeps those, too.
//   requires: none of them is moved elsewhere meanwhile (Blob::move_to), as only a live member's log is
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
