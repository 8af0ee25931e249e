// Reads and writes protobuf's wire format one field at a time: varints, tags and length-delimited values.
//   from: protobuf's encoding guide (varint; tag = field << 3 | type)
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

#include "base/blob.h"

namespace orrery::wire {

enum class WireType : std::uint8_t {
  Number = 0,
  Fixed64 = 1,
  Bytes = 2,
  Group = 3,
  EndGroup = 4,
  Fixed32 = 5
};

constexpr std::size_t varint_size(std::uint64_t value) {
  return (static_cast<std::size_t>(std::bit_width(value | 1)) + 6) / 7;
}

inline void append_varint(Bytes& out, std::uint64_t value) {
  for (; value >= 0x80; value >>= 7) out.push_back(static_cast<char>(value | 0x80));
  out.push_back(static_cast<char>(value));
}

inline void append_varint_field(Bytes& out, unsigned field, std::uint64_t value) {
  append_varint(out, field << 3);
  append_varint(out, value);
}

inline void append_bytes_field_head(Bytes& out, unsigned field, std::size_t size) {
  append_varint(out, field << 3 | 2);
  append_varint(out, size);
}

inline void append_bytes_field(Bytes& out, unsigned field, BytesView bytes) {
  append_bytes_field_head(out, field, bytes.size());
  out.append(bytes);
}

// One field as it appears on the wire.
struct Field {
  std::uint32_t number = 0;
  WireType type = WireType::Number;
  std::uint64_t value = 0;  // the value of a numeric field
  BytesView bytes;          // the value of any other field
};

// Consumes a varint from `rest`. Returns false if it is truncated or longer than `max_bytes` bytes.
inline bool take_varint(BytesView& rest, std::uint64_t& out, unsigned max_bytes = 10) {
  out = 0;
  for (unsigned i = 0; i < max_bytes && i < rest.size(); ++i) {
    const auto byte = static_cast<unsigned char>(rest[i]);
    out |= static_cast<std::uint64_t>(byte & 0x7FU) << 7 * i;
    if (byte >= 0x80) continue;
    rest.remove_prefix(i + 1);
    return true;
  }
  return false;
}

// The maximum nesting depth of messages and groups, as in libprotobuf.
constexpr int kMaxDepth = 100;

// Consumes the next field from `rest`. Returns false if the bytes are not a valid field.
bool take_field(BytesView& rest, Field& out, int depth = kMaxDepth);

}  // namespace orrery::wire
