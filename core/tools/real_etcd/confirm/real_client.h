// RealClient sends requests to real members by clientv3's rules (sim/client/connections/retry.h has their table). A
// request waits until an endpoint is ready. If its member is unavailable or the connection breaks, it is sent again
// only if that is harmless, so a write is sent at most once.
//   limits: a call notices a dead connection only by its deadline. A stream also notices it by a ping.
//   from: etcd client/v3 (retry_interceptor.go, retry.go)
#pragma once

#include <memory>
#include <stop_token>
#include <string_view>
#include <utility>

#include "real_etcd/confirm/real_endpoints.h"
#include "real_etcd/mirror/real_cluster_client.h"

namespace orrery::real_etcd {

// It is for one thread. A copy has the same endpoints.
class RealClient {
 public:
  using Reply = net::GrpcClient::Reply;

  RealClient(MirroredCluster cluster, RealEndpoints endpoints, client::Login login)
      : cluster_(std::move(cluster)), endpoints_(std::move(endpoints)), login_(std::move(login)) {}

  MirroredCluster& cluster() { return cluster_; }

  // `model` is the simulator's response, from which a lease takes its ID. It may be null. On a stream, an
  // error that the member sends is final.
  Reply call(const rpc::Request& request, const rpc::Response* model, Nanos timeout,
             const std::stop_token& stop, bool is_stream = false);
  // For a command such as `endpoint status`, which asks each of its members once.
  Reply call_member(std::uint32_t member, const rpc::Request& request, const rpc::Response* model,
                    Nanos timeout);

  // A client has one stream at a time. Opening it fails if no endpoint is ready now. A member without a
  // leader ends a stream that `needs_leader`, so that the client moves on.
  bool open_stream(std::string_view method, bool needs_leader);
  bool has_stream() const { return stream_ != nullptr; }
  void close_stream() { stream_.reset(); }
  void write(BytesView request);
  // Returns a response that has arrived. If the stream has ended or its ping has timed out, it is closed.
  std::optional<Bytes> read();

 private:
  MirroredCluster cluster_;
  RealEndpoints endpoints_;
  client::Login login_;
  std::shared_ptr<net::GrpcClientStream> stream_;
};

}  // namespace orrery::real_etcd
