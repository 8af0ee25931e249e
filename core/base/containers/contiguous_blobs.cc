#include "base/containers/contiguous_blobs.h"

#include <memory>
#include <utility>
#include <vector>

namespace orrery {

BytesView in_a_row(const Sequence<Blob>& blobs, std::size_t first, std::size_t count) {
  BytesView out;
  for (std::size_t i = first; i < first + count; ++i) {
    const BytesView one = blobs[i].view();
    if (one.empty() || (i > first && one.data() != out.data() + out.size())) return {};
    out = BytesView(i == first ? one.data() : out.data(), out.size() + one.size());
  }
  return out;
}

Blob joined_row(const Sequence<Blob>& blobs, std::size_t first, std::size_t count) {
  const BytesView bytes = in_a_row(blobs, first, count);
  if (bytes.empty()) return {};
  auto parts = std::make_shared<std::vector<Blob>>();
  parts->reserve(count);
  for (std::size_t i = first; i < first + count; ++i) parts->push_back(blobs[i]);
  Blob out(bytes);
  out.move_to(bytes.data(), std::move(parts));
  return out;
}

void push_pieces(Sequence<Blob>& out, const Blob& whole, std::size_t size) {
  const auto keeper = std::make_shared<const Blob>(whole);
  for (std::size_t at = 0; at < whole.size(); at += size) {
    const BytesView bytes = whole.view().substr(at, size);
    const Blob piece(bytes);
    piece.move_to(bytes.data(), keeper);
    out.push_back(piece);
  }
}

}  // namespace orrery
