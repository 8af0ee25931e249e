// GrpcClient makes unary gRPC calls to an Orrery or upstream etcd member, one at a time. Requests and responses are
// raw bytes, encoded with the same codecs as the server uses.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/result.h"
#include "base/strong_types.h"

namespace grpc {
class Channel;
}

namespace orrery::net {

// A client's TLS settings, as PEM. If they are empty, it trusts the system's authorities and presents no certificate.
struct ClientTls {
  std::string authorities;
  std::string certificate;
  std::string key;
  bool believes_all = false;  // skip certificate verification
};

class GrpcClient {
 public:
  // "127.0.0.1:2379", "http://127.0.0.1:2379"; https:// or `tls` for TLS. Connects with the first call.
  explicit GrpcClient(const std::string& endpoint, const std::optional<ClientTls>& tls = {});

  struct Reply {
    int code = 0;         // the gRPC status code; 0 = OK
    std::string message;  // the error message
    Bytes bytes;          // the encoded response

    friend bool operator==(const Reply&, const Reply&) = default;
  };

  Reply ask(std::string_view method, BytesView request, Nanos timeout,
            const std::string& token = {});
  // Calls a streaming method, returns its first response or final status, and then cancels the stream.
  Reply ask_stream(std::string_view method, BytesView request, Nanos timeout,
                   const std::string& token = {});
  // Makes a unary call. Errors: Unavailable, with the server's or the transport's message.
  Result<Bytes> call(std::string_view method, BytesView request, Nanos timeout,
                     const std::string& token = {});

 private:
  std::shared_ptr<grpc::Channel> channel_;
};

}  // namespace orrery::net
