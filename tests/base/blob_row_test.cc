// Tests blobs that are stored contiguously in memory.
#include <memory>

#include <gtest/gtest.h>

#include "base/containers/contiguous_blobs.h"

namespace orrery {
namespace {

constexpr std::size_t kPiece = 4096;

// Three pieces of one text, which lie apart or where the text lies.
struct Pieces {
  std::shared_ptr<const Bytes> text =
      std::make_shared<const Bytes>(Bytes(kPiece, 'a') + Bytes(kPiece, 'b') + Bytes(kPiece, 'c'));
  Sequence<Blob> blobs;

  explicit Pieces(bool in_a_row) {
    for (std::size_t at = 0; at < text->size(); at += kPiece) {
      const Blob piece(BytesView(*text).substr(at, kPiece));
      if (in_a_row) piece.move_to(text->data() + at, text);
      blobs.push_back(piece);
    }
  }
};

TEST(BlobRow, AdjacentBlobsAreViewedWithoutACopy) {
  const Pieces pieces(true);

  EXPECT_EQ(in_a_row(pieces.blobs, 1, 2).data(), pieces.text->data() + kPiece);
  EXPECT_EQ(in_a_row(pieces.blobs, 1, 2), BytesView(*pieces.text).substr(kPiece));
}

TEST(BlobRow, BlobsThatAreNotAdjacentGiveNoView) {
  Pieces pieces(true);
  const Blob first = pieces.blobs[0];
  pieces.blobs.edit(0) = pieces.blobs[1];
  pieces.blobs.edit(1) = first;

  EXPECT_TRUE(in_a_row(pieces.blobs, 0, 2).empty());
  EXPECT_TRUE(joined_row(pieces.blobs, 0, 3).empty());

  pieces.blobs.edit(1) = Blob();
  EXPECT_TRUE(in_a_row(pieces.blobs, 1, 2).empty()) << "an empty one stands for zeros elsewhere";
}

TEST(BlobRow, AJoinedBlobKeepsTheMemoryOfItsPartsAlive) {
  Blob joined;
  const char* place = nullptr;
  {
    const Pieces pieces(true);
    joined = joined_row(pieces.blobs, 0, 3);
    place = pieces.text->data();
  }
  EXPECT_EQ(joined.view().data(), place);
  EXPECT_EQ(joined, Blob(Bytes(kPiece, 'a') + Bytes(kPiece, 'b') + Bytes(kPiece, 'c')));
}

TEST(BlobRow, PiecesOfOneBlobAreAdjacent) {
  const Pieces apart(false);
  Sequence<Blob> pieces;

  push_pieces(pieces, Blob(*apart.text), kPiece);

  EXPECT_EQ(pieces, apart.blobs);
  EXPECT_EQ(in_a_row(pieces, 0, 3), *apart.text);
}

}  // namespace
}  // namespace orrery
