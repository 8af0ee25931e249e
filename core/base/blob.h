// Blob is an immutable, reference-counted byte string that caches its digest. It holds bytes that many parts of a
// world share, such as entry data, values and file blocks, so a copy only increments a counter.
//   invariant: a Blob is used on one thread (the world's) and is smaller than 4 GiB.
//   note: this is one of the four types in base that manage memory by hand; see docs/contributing/design-notes.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/digest.h"

namespace orrery {

using Bytes = std::string;
using BytesView = std::string_view;

class Blob {
 public:
  Blob() = default;
  explicit Blob(BytesView bytes);

  Blob(const Blob& other) : body_(other.body_) { retain(); }

  Blob(Blob&& other) noexcept : body_(std::exchange(other.body_, nullptr)) {}

  Blob& operator=(const Blob& other) {
    Blob(other).swap(*this);
    return *this;
  }

  Blob& operator=(Blob&& other) noexcept {
    swap(other);
    return *this;
  }

  ~Blob() { release(); }

  void swap(Blob& other) noexcept { std::swap(body_, other.body_); }

  BytesView view() const {
    return body_ == nullptr ? BytesView() : BytesView(bytes(), body_->size);
  }

  operator BytesView() const { return view(); }  // NOLINT: a Blob is its bytes

  std::size_t size() const { return body_ == nullptr ? 0 : body_->size; }

  bool empty() const { return size() == 0; }

  Digest digest() const;

  // Switches to an identical copy of the bytes elsewhere, which `keeper` keeps alive, and frees this one. Blobs
  // smaller than a block are left as they are.
  // The keeper is never compared.
  void move_to(const char* elsewhere, std::shared_ptr<const void> keeper) const;

  friend bool operator==(const Blob& a, const Blob& b) {
    return a.body_ == b.body_ || a.view() == b.view();
  }

  friend auto operator<=>(const Blob& a, const Blob& b) { return a.view() <=> b.view(); }

  // Compares with any byte string, which allows heterogeneous lookup in maps keyed by Blob.
  friend bool operator==(const Blob& a, BytesView b) { return a.view() == b; }

  friend auto operator<=>(const Blob& a, BytesView b) { return a.view() <=> b; }

 private:
  // Small blobs, mostly keys, store their bytes after the header in one allocation. From kApart bytes on, the bytes
  // get their own allocation: these are mostly pages and blocks, whose power-of-two sizes would waste space if a
  // header were added.
  static constexpr std::size_t kApart = 4096;

  struct Body {
    std::uint32_t count;
    std::uint32_t size;
    Digest digest;  // 0 = not computed yet
  };

  struct ApartBody : Body {
    const char* bytes;
    // owns the bytes, never compared; null if they are stored here
    std::shared_ptr<const void> keeper;
  };

  void retain() const {
    if (body_ != nullptr) ++body_->count;
  }

  void release() {
    if (body_ != nullptr && --body_->count == 0) destroy();
  }

  void destroy();

  const char* bytes() const {
    if (body_->size >= kApart) return static_cast<const ApartBody*>(body_)->bytes;
    return reinterpret_cast<const char*>(body_ + 1);
  }

  static void free_bytes(const ApartBody& body);

  Body* body_ = nullptr;  // null = empty
};

}  // namespace orrery
