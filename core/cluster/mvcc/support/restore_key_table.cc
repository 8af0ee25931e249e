// Implements the open-addressing hash table used to rebuild the key index.
#include "mvcc/support/restore_key_table.h"

#include <algorithm>

namespace orrery::mvcc {
namespace {

std::uint32_t tag_of(Digest digest) {
  return static_cast<std::uint32_t>(digest >> 32);
}

}  // namespace

RestoredKey& RestoredKeys::find_or_add(BytesView key) {
  const Digest digest = digest_bytes(key);
  const std::size_t mask = slots_.size() - 1;
  for (std::size_t i = digest & mask; slots_[i].number != 0; i = (i + 1) & mask) {
    if (slots_[i].tag != tag_of(digest)) continue;
    RestoredKey& met = met_[slots_[i].number - 1];
    if (met.key == key) return met;
  }
  met_.push_back({.key = Blob(key), .index = {}});
  if (met_.size() * 2 > slots_.size()) {
    grow();
  } else {
    place(digest, static_cast<std::uint32_t>(met_.size()));
  }
  return met_.back();
}

std::vector<RestoredKey> RestoredKeys::sorted() && {
  std::ranges::sort(met_, {}, &RestoredKey::key);
  return std::move(met_);
}

void RestoredKeys::place(Digest digest, std::uint32_t number) {
  const std::size_t mask = slots_.size() - 1;
  std::size_t i = digest & mask;
  while (slots_[i].number != 0) i = (i + 1) & mask;
  slots_[i] = {tag_of(digest), number};
}

void RestoredKeys::grow() {
  slots_.assign(slots_.size() * 2, Slot());
  for (std::size_t i = 0; i < met_.size(); ++i) {
    place(digest_bytes(met_[i].key), static_cast<std::uint32_t>(i + 1));
  }
}

}  // namespace orrery::mvcc
