// Maps the JSON gateway's paths to gRPC methods and converts their messages to and from JSON. It follows protobuf's
// JSON mapping: bytes in base64, 64-bit integers as strings, unset fields omitted, and the field names of the .proto
// file.
//   from: etcd api/etcdserverpb/rpc.proto (google.api.http); grpc-gateway runtime/marshal_jsonpb.go
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/result.h"
#include "compat/version.h"
#include "serve/api/http_access.h"

namespace orrery::net {

struct JsonMethod {
  std::string_view path;      // gRPC's: "/etcdserverpb.KV/Put"
  bool takes_stream = false;  // the method takes a stream of requests
  bool gives_stream = false;
};

// Finds the method for a path such as "/v3/kv/put". Returns nothing if the release has no such path.
std::optional<JsonMethod> find_json_method(std::string_view http_path, server::Version version);

// Returns the error page for an unknown path or a method other than POST.
HttpResponse no_call_page(const HttpAccess& access, std::string_view http_path,
                          server::Version version);

// Fails with InvalidArgument and the reason. Unknown fields are ignored.
Result<Bytes> request_from_json(const JsonMethod& method, std::string_view json,
                                server::Version version);
// requires: `bytes` is an encoded response of this method
std::string answer_as_json(const JsonMethod& method, BytesView bytes);

}  // namespace orrery::net
