// Encodes and decodes gRPC's message framing: a compression flag, a length and the message.
//   from: gRPC over HTTP2 (Length-Prefixed-Message)
#pragma once

#include <cstddef>
#include <string_view>

#include "base/blob.h"

namespace orrery::net {

inline constexpr std::size_t kGrpcHead = 5;  // a flag byte and a four-byte length

// Returns the length of the message. requires: `frame` has at least kGrpcHead bytes
constexpr std::size_t size_in_head(std::string_view frame) {
  std::size_t out = 0;
  for (const char byte : frame.substr(1, kGrpcHead - 1)) {
    out = (out << 8U) | static_cast<unsigned char>(byte);
  }
  return out;
}

inline Bytes framed(BytesView message) {
  Bytes out;
  out.reserve(kGrpcHead + message.size());
  out.push_back('\0');
  for (const unsigned shift : {24U, 16U, 8U, 0U}) {
    out.push_back(static_cast<char>((message.size() >> shift) & 0xffU));
  }
  out += message;
  return out;
}

}  // namespace orrery::net
