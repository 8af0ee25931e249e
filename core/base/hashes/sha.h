// Implements SHA-1, SHA-256 and HMAC, which etcd uses for member IDs, snapshot checksums and signed tokens. Both
// hashes share the 64-byte block handling and padding, and differ in their compression function.
//   from: FIPS 180-4 (5.1.1, 6.1.2, 6.2.2), RFC 2104
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "base/blob.h"

namespace orrery {

// Computes SHA-256 incrementally.
class Sha256 {
 public:
  void add(BytesView bytes);
  // Returns the 32-byte hash of everything added.
  Bytes result() const;

 private:
  std::array<std::uint32_t, 8> state_{0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a,
                                      0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19};
  Bytes rest_;  // input that does not fill a block yet
  std::uint64_t size_ = 0;
};

Bytes sha1(BytesView bytes);    // 20 bytes
Bytes sha256(BytesView bytes);  // 32 bytes
Bytes hmac_sha256(BytesView key, BytesView bytes);

// The first 8 bytes of a SHA-1, as etcd makes the ids of members and clusters.
std::uint64_t sha1_id(BytesView bytes);

}  // namespace orrery
