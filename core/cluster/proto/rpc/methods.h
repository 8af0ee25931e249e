// Maps each gRPC method path to the codecs for its request and response. Orrery uses its own codecs instead of
// generated stubs, so there is only one set of message types.
//   from: etcd api/etcdserverpb/rpc.proto (services)
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::rpc {

enum class Streaming : std::uint8_t {
  Unary,
  Watch,      // a bidirectional stream
  KeepAlive,  // a response for each request
  Snapshot,   // one request, chunks of the file
  Parts,      // one request, its answer in parts
};

struct Method {
  std::string_view path;  // "/etcdserverpb.KV/Put"
  Streaming shape = Streaming::Unary;
  // Fails with Corrupt or InvalidSortOption. The three functions are null for Watch, whose requests are not a Request.
  Result<Request> (*decode)(BytesView bytes) = nullptr;
  // Reports whether a request belongs to this method. It is null for RangeStream too, whose requests belong to Range.
  bool (*matches)(const Request& request) = nullptr;
  // requires: matches(request)
  Bytes (*encode)(const Request& request) = nullptr;
};

std::span<const Method> methods();
// Returns null for an unknown method, which gRPC reports as Unimplemented.
const Method* find_method(std::string_view path);
// Returns null for internal requests that appear only in the log.
const Method* method_of(const Request& request);
// Encodes a response as etcd does.
Bytes encode_response(const Response& response);

}  // namespace orrery::rpc
