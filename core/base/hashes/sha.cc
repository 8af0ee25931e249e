#include "base/hashes/sha.h"

#include <algorithm>
#include <bit>

#include "base/big_endian.h"

namespace orrery {
namespace {

constexpr std::size_t kBlock = 64;
constexpr std::size_t kLength = 8;  // the size in bits, at the end of the last block

// The first 32 bits of the fractions of the cube roots of the first 64 primes.
constexpr std::array<std::uint32_t, 64> kCubeRoots{
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2};

std::uint32_t word_at(BytesView bytes, std::size_t at) {
  std::uint32_t out = 0;
  for (std::size_t i = 0; i < 4; ++i) out = out << 8U | static_cast<unsigned char>(bytes[at + i]);
  return out;
}

template <std::size_t N>
Bytes bytes_of(const std::array<std::uint32_t, N>& words) {
  Bytes out;
  for (const std::uint32_t word : words) out += big_endian(word).substr(4);
  return out;
}

// Pads the bytes after the last complete block to whole blocks.
Bytes last_blocks(BytesView rest, std::uint64_t size) {
  Bytes out(rest);
  out += '\x80';
  while (out.size() % kBlock != kBlock - kLength) out += '\0';
  return out + big_endian(size * 8);
}

using Sha1State = std::array<std::uint32_t, 5>;
using Sha256State = std::array<std::uint32_t, 8>;

void eat(Sha1State& state, BytesView block) {
  std::array<std::uint32_t, 80> schedule{};
  for (std::size_t i = 0; i < 16; ++i) schedule[i] = word_at(block, 4 * i);
  for (std::size_t i = 16; i < schedule.size(); ++i) {
    schedule[i] =
        std::rotl(schedule[i - 3] ^ schedule[i - 8] ^ schedule[i - 14] ^ schedule[i - 16], 1);
  }
  auto [a, b, c, d, e] = state;
  const auto round = [&](std::uint32_t mixed, std::uint32_t constant, std::uint32_t word) {
    const std::uint32_t next = std::rotl(a, 5) + mixed + e + constant + word;
    e = d, d = c, c = std::rotl(b, 30), b = a, a = next;
  };
  for (std::size_t i = 0; i < 20; ++i) round((b & c) | (~b & d), 0x5a827999, schedule[i]);
  for (std::size_t i = 20; i < 40; ++i) round(b ^ c ^ d, 0x6ed9eba1, schedule[i]);
  for (std::size_t i = 40; i < 60; ++i) {
    round((b & c) | (b & d) | (c & d), 0x8f1bbcdc, schedule[i]);
  }
  for (std::size_t i = 60; i < 80; ++i) round(b ^ c ^ d, 0xca62c1d6, schedule[i]);
  const Sha1State change{a, b, c, d, e};
  for (std::size_t i = 0; i < state.size(); ++i) state[i] += change[i];
}

void eat(Sha256State& state, BytesView block) {
  std::array<std::uint32_t, 64> schedule{};
  for (std::size_t i = 0; i < 16; ++i) schedule[i] = word_at(block, 4 * i);
  for (std::size_t i = 16; i < schedule.size(); ++i) {
    const std::uint32_t a = schedule[i - 15];
    const std::uint32_t b = schedule[i - 2];
    schedule[i] = schedule[i - 16] + schedule[i - 7] +
                  (std::rotr(a, 7) ^ std::rotr(a, 18) ^ a >> 3U) +
                  (std::rotr(b, 17) ^ std::rotr(b, 19) ^ b >> 10U);
  }
  auto [a, b, c, d, e, f, g, h] = state;
  for (std::size_t i = 0; i < schedule.size(); ++i) {
    const std::uint32_t first = h + (std::rotr(e, 6) ^ std::rotr(e, 11) ^ std::rotr(e, 25)) +
                                ((e & f) ^ (~e & g)) + kCubeRoots[i] + schedule[i];
    const std::uint32_t second =
        (std::rotr(a, 2) ^ std::rotr(a, 13) ^ std::rotr(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g, g = f, f = e, e = d + first, d = c, c = b, b = a, a = first + second;
  }
  const Sha256State change{a, b, c, d, e, f, g, h};
  for (std::size_t i = 0; i < state.size(); ++i) state[i] += change[i];
}

// Hashes the complete blocks of `bytes`, and returns the remainder.
template <class State>
BytesView eat_blocks(State& state, BytesView bytes) {
  for (; bytes.size() >= kBlock; bytes.remove_prefix(kBlock)) eat(state, bytes.substr(0, kBlock));
  return bytes;
}

}  // namespace

void Sha256::add(BytesView bytes) {
  size_ += bytes.size();
  if (!rest_.empty()) {
    const std::size_t missing = std::min(kBlock - rest_.size(), bytes.size());
    rest_ += bytes.substr(0, missing);
    bytes.remove_prefix(missing);
    if (rest_.size() < kBlock) return;
    eat(state_, rest_);
  }
  rest_ = eat_blocks(state_, bytes);
}

Bytes Sha256::result() const {
  Sha256State state = state_;
  eat_blocks(state, last_blocks(rest_, size_));
  return bytes_of(state);
}

Bytes sha1(BytesView bytes) {
  Sha1State state{0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0};
  eat_blocks(state, last_blocks(eat_blocks(state, bytes), bytes.size()));
  return bytes_of(state);
}

Bytes sha256(BytesView bytes) {
  Sha256 out;
  out.add(bytes);
  return out.result();
}

Bytes hmac_sha256(BytesView key, BytesView bytes) {
  Bytes inner = key.size() > kBlock ? sha256(key) : Bytes(key);
  inner.resize(kBlock, '\0');
  Bytes outer = inner;
  for (char& c : inner) c = static_cast<char>(c ^ 0x36);
  for (char& c : outer) c = static_cast<char>(c ^ 0x5c);
  return sha256(outer + sha256(inner.append(bytes)));
}

std::uint64_t sha1_id(BytesView bytes) {
  return from_big_endian(sha1(bytes).substr(0, 8)).value_or(0);
}

}  // namespace orrery
