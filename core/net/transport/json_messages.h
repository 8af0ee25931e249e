// JsonMessages: gRPC's methods by the paths of etcd's JSON gateway, and their messages as JSON.
//   used by: json_connection.h    uses: schema.h, libprotobuf (in the .cc)
//   ideas:   protobuf's own mapping: bytes in base64, 64-bit numbers as text, what is unset left out, fields by the
//            names they have in the .proto.
//   from: etcd api/etcdserverpb/rpc.proto (google.api.http); grpc-gateway runtime/marshal_jsonpb.go
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/result.h"
#include "compat/version.h"
#include "net/api/http_access.h"

namespace orrery::net {

struct JsonMethod {
  std::string_view path;      // gRPC's: "/etcdserverpb.KV/Put"
  bool takes_stream = false;  // requests one after the other
  bool gives_stream = false;
};

// "/v3/kv/put". None = the release has no such path.
std::optional<JsonMethod> find_json_method(std::string_view http_path, server::Version version);

// For a request that is no call: nobody knows its path, or it wasn't posted.
HttpResponse no_call_page(const HttpAccess& access, std::string_view http_path,
                          server::Version version);

// Errors: WrongUse, with what is wrong. Fields that nobody knows are passed over.
Result<Bytes> request_from_json(const JsonMethod& method, std::string_view json,
                                server::Version version);
// requires: `bytes` is an answer of the method's
std::string answer_as_json(const JsonMethod& method, BytesView bytes);

}  // namespace orrery::net
