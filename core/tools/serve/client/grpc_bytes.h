// Converts between byte strings and the gRPC library's buffers.
#pragma once

#include <vector>

#include "base/blob.h"
#include "serve/client/grpc_library.h"

namespace orrery::net {

inline Bytes bytes_of(const grpc::ByteBuffer& buffer) {
  std::vector<grpc::Slice> slices;
  if (!buffer.Dump(&slices).ok()) return {};
  Bytes out;
  for (const grpc::Slice& slice : slices) {
    out.append(reinterpret_cast<const char*>(slice.begin()), slice.size());
  }
  return out;
}

inline grpc::ByteBuffer buffer_of(BytesView bytes) {
  const grpc::Slice slice(bytes.data(), bytes.size());
  return {&slice, 1};
}

}  // namespace orrery::net
