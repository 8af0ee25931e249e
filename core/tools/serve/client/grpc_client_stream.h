// GrpcClientStream is a blocking, bidirectional gRPC stream to an Orrery or upstream etcd member. It uses no threads:
// write() waits until the request is sent, and read() waits for a response.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/strong_types.h"
#include "serve/client/grpc_client.h"

namespace orrery::net {

class GrpcClientStream {
 public:
  // "127.0.0.1:2379", "/etcdserverpb.Watch/Watch". Connects at once.
  GrpcClientStream(const std::string& endpoint, std::string_view method, const std::string& token,
                   bool needs_leader = false);
  // Cancels the stream.
  ~GrpcClientStream();
  GrpcClientStream(const GrpcClientStream&) = delete;
  GrpcClientStream& operator=(const GrpcClientStream&) = delete;

  // Returns false if the stream has ended.
  // `is_last` also closes the sending side, as a call with a single request must.
  bool write(BytesView request, bool is_last = false);
  // Returns nothing on timeout, or if the stream has ended.
  std::optional<Bytes> read(Nanos timeout);
  // The stream's final status, or nothing while it is open.
  const std::optional<GrpcClient::Reply>& ending() const;

 private:
  struct Impl;

  std::unique_ptr<Impl> impl_;
};

}  // namespace orrery::net
