// PackedKeyPrefix packs the prefix of a byte string into two integers that compare in the same order as the bytes.
// Trees store it next to each key to avoid a cache miss per comparison: the full bytes are needed only when two strings
// of 16 bytes or more have equal heads. The layout is 15 bytes, zero-padded, then the string's length, capped at 16.
//   invariant: a's head < b's head implies a < b.
//   invariant: equal heads that contain their whole strings imply a == b.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <cstring>
#include <limits>

#include "base/blob.h"

namespace orrery {

class PackedKeyPrefix {
 public:
  PackedKeyPrefix() = default;

  explicit PackedKeyPrefix(BytesView bytes) {
    const std::size_t length = std::min(bytes.size(), kBytes);
    first_ = word_at_front(bytes.data(), bytes.size());
    if (length > kWord) second_ = word_behind(bytes.data(), length) & ~kLengthMask;
    second_ |= length;
  }

  // Reports whether the prefix is the whole string.
  bool is_whole() const { return length() < kBytes; }

  // requires: the head holds the whole string
  Bytes whole() const {
    Bytes out;
    for (std::size_t i = 0; i < length(); ++i) {
      const std::uint64_t word = i < kWord ? first_ : second_;
      out += static_cast<char>(word >> (8 * (kWord - 1 - i % kWord)));
    }
    return out;
  }

  // Returns a head greater than that of any string, for an unbounded end.
  static PackedKeyPrefix greatest() {
    PackedKeyPrefix out;
    out.first_ = out.second_ = std::numeric_limits<std::uint64_t>::max();
    return out;
  }

  friend bool operator==(const PackedKeyPrefix&, const PackedKeyPrefix&) = default;
  friend auto operator<=>(const PackedKeyPrefix&, const PackedKeyPrefix&) = default;

 private:
  static constexpr std::size_t kBytes = 16;
  static constexpr std::size_t kWord = 8;
  static constexpr std::uint64_t kLengthMask = 0xFF;

  std::size_t length() const { return second_ & kLengthMask; }

  // Loads the bytes as a big-endian integer.
  template <class Word>
  static std::uint64_t number(const char* bytes) {
    Word word = 0;
    std::memcpy(&word, bytes, sizeof(Word));  // little endian on every machine we run on
    if constexpr (sizeof(Word) == 4) return __builtin_bswap32(word);
    return __builtin_bswap64(word);
  }

  // The first eight bytes, zeros where the string has ended. Short strings are read in two overlapping parts.
  static std::uint64_t word_at_front(const char* bytes, std::size_t size) {
    if (size >= kWord) return number<std::uint64_t>(bytes);
    if (size >= 4) {
      return number<std::uint32_t>(bytes) << 32U | number<std::uint32_t>(bytes + size - 4)
                                                       << 8 * (kWord - size);
    }
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < size; ++i) {
      out |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << 8 * (kWord - 1 - i);
    }
    return out;
  }

  // Loads the bytes from the ninth up to `length`, zero-padded.
  // requires: 8 < length <= 16
  static std::uint64_t word_behind(const char* bytes, std::size_t length) {
    return number<std::uint64_t>(bytes + length - kWord) << 8 * (kBytes - length);
  }

  std::uint64_t first_ = 0;
  std::uint64_t second_ = 0;
};

}  // namespace orrery
