#include "base/blob.h"

#include <cstring>
#include <limits>
#include <new>

#include "base/assert.h"

namespace orrery {

Blob::Blob(BytesView bytes) {
  if (bytes.empty()) return;
  check(bytes.size() <= std::numeric_limits<std::uint32_t>::max(), "a blob is smaller than 4 GiB");
  const Body head{.count = 1, .size = static_cast<std::uint32_t>(bytes.size()), .digest = 0};
  char* buffer = nullptr;
  if (bytes.size() >= kApart) {
    buffer = static_cast<char*>(::operator new(bytes.size()));
    body_ = new ApartBody{head, buffer, nullptr};
  } else {
    body_ = new (::operator new(sizeof(Body) + bytes.size())) Body(head);
    buffer = reinterpret_cast<char*>(body_ + 1);
  }
  std::memcpy(buffer, bytes.data(), bytes.size());
}

void Blob::destroy() {
  if (body_->size < kApart) return ::operator delete(body_);
  auto* const body = static_cast<ApartBody*>(body_);
  free_bytes(*body);
  delete body;
}

void Blob::free_bytes(const ApartBody& body) {
  if (body.keeper == nullptr) ::operator delete(const_cast<char*>(body.bytes));
}

// The pointer to `keeper` is never compared, so it cannot affect a run.
void Blob::move_to(const char* elsewhere, std::shared_ptr<const void> keeper) const {
  if (size() < kApart) return;
  auto& body = static_cast<ApartBody&>(*body_);
  free_bytes(body);
  body.bytes = elsewhere;
  body.keeper = std::move(keeper);
}

Digest Blob::digest() const {
  if (body_ == nullptr) return digest_bytes({});
  if (body_->digest == 0) {
    const Digest computed = digest_bytes(view());
    body_->digest = computed == 0 ? 1 : computed;
  }
  return body_->digest;
}

}  // namespace orrery
