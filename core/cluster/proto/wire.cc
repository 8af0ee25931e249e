#include "proto/wire.h"

namespace orrery::wire {
namespace {

bool take_bytes(BytesView& rest, std::uint64_t size, BytesView& out) {
  if (size > rest.size()) return false;
  out = rest.substr(0, size);
  rest.remove_prefix(size);
  return true;
}

bool take_any(BytesView& rest, Field& out, int depth);

// A group ends with a field of its own number.
bool take_group(BytesView& rest, Field& out, int depth) {
  const BytesView whole = rest;
  Field inner;
  while (depth > 0 && take_any(rest, inner, depth - 1)) {
    if (inner.type != WireType::EndGroup) continue;
    out.bytes = whole.substr(0, whole.size() - rest.size());
    return inner.number == out.number;
  }
  return false;
}

bool take_any(BytesView& rest, Field& out, int depth) {
  constexpr unsigned kMaxTagBytes = 5;
  std::uint64_t tag = 0;
  if (!take_varint(rest, tag, kMaxTagBytes)) return false;
  out.number = static_cast<std::uint32_t>(tag) >> 3U;
  out.type = static_cast<WireType>(tag & 7U);
  if (out.number == 0) return false;
  std::uint64_t size = 0;
  switch (out.type) {
    case WireType::Number: return take_varint(rest, out.value);
    case WireType::Fixed64: return take_bytes(rest, 8, out.bytes);
    case WireType::Bytes:
      return take_varint(rest, size, kMaxTagBytes) && take_bytes(rest, size, out.bytes);
    case WireType::Group: return take_group(rest, out, depth);
    case WireType::EndGroup: return true;
    case WireType::Fixed32: return take_bytes(rest, 4, out.bytes);
  }
  return false;
}

}  // namespace

bool take_field(BytesView& rest, Field& out, int depth) {
  return take_any(rest, out, depth) && out.type != WireType::EndGroup;
}

}  // namespace orrery::wire
