// GrpcClient: calls a member of any etcd, ours or stock, as a client.
//   used by: cli (monitor, mirror_cluster.h, etcd_discovery.h)    uses: gRPC
//   ideas:   one call at a time, bytes in and bytes out, by the same codecs as the server's side.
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

// How a client trusts and shows itself: PEM, empty = the system's authorities, no certificate of its own.
struct ClientTls {
  std::string authorities;
  std::string certificate;
  std::string key;
  bool believes_all = false;  // whoever answers
};

class GrpcClient {
 public:
  // "127.0.0.1:2379", "http://127.0.0.1:2379"; https:// or `tls` for TLS. Connects with the first call.
  explicit GrpcClient(const std::string& endpoint, const std::optional<ClientTls>& tls = {});

  struct Reply {
    int code = 0;       // gRPC's; 0 = it is answered
    std::string words;  // of an error
    Bytes bytes;        // of the answer

    friend bool operator==(const Reply&, const Reply&) = default;
  };

  Reply ask(std::string_view method, BytesView request, Nanos timeout,
            const std::string& token = {});
  // Of a method with streams: how it ended, or the first response; then nobody listens any more.
  Reply ask_stream(std::string_view method, BytesView request, Nanos timeout,
                   const std::string& token = {});
  // Errors: Unavailable, with what the other side or the connection said.
  Result<Bytes> call(std::string_view method, BytesView request, Nanos timeout,
                     const std::string& token = {});

 private:
  std::shared_ptr<grpc::Channel> channel_;
};

}  // namespace orrery::net
