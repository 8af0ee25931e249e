#include "auth/blowfish.h"

#include <algorithm>

#include "auth/blowfish_constants.h"

namespace orrery::auth {

Blowfish::Blowfish() {
  const std::uint32_t* next = std::ranges::copy_n(kPiFraction.data(), kSubkeys, subkeys_.data()).in;
  for (auto& box : boxes_) next = std::ranges::copy_n(next, 256, box.data()).in;
}

Blowfish::Pair Blowfish::encrypt(Pair pair) const {
  auto [left, right] = pair;
  const auto mixed = [this](std::uint32_t word) {
    const std::uint32_t half = boxes_[0][word >> 24U] + boxes_[1][word >> 16U & 0xffU];
    return (half ^ boxes_[2][word >> 8U & 0xffU]) + boxes_[3][word & 0xffU];
  };
  left ^= subkeys_[0];
  for (std::size_t round = 1; round <= 16; round += 2) {
    right ^= mixed(left) ^ subkeys_[round];
    left ^= mixed(right) ^ subkeys_[round + 1];
  }
  return {.left = right ^ subkeys_[17], .right = left};
}

void Blowfish::expand(const Key& key, const Salt& salt) {
  for (std::size_t i = 0; i < kSubkeys; ++i) subkeys_[i] ^= key[i];
  Pair last;
  std::size_t half = 0;
  const auto refill = [&](auto& words) {
    for (std::size_t i = 0; i < words.size(); i += 2, half ^= 2U) {
      last = encrypt({.left = last.left ^ salt[half], .right = last.right ^ salt[half + 1]});
      words[i] = last.left;
      words[i + 1] = last.right;
    }
  };
  refill(subkeys_);
  for (auto& box : boxes_) refill(box);
}

}  // namespace orrery::auth
