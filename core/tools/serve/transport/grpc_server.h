// GrpcServer serves gRPC and the JSON gateway for all members' endpoints, on connections that an Acceptor hands over.
// poll() does the I/O, and a live server calls it on the world's thread, so a call needs no thread switch. The other
// methods may be called from any thread.
// Watch events for many connections are sent by a thread of its own, and responses to calls do not queue behind them.
// limits: request size, concurrent streams and keepalive, as in etcd.
//   from: etcd server/etcdserver/api/v3rpc/grpc.go
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/result.h"
#include "serve/api/rpc_events.h"
#include "serve/api/version_metrics_pages.h"
#include "serve/transport/grpc_call.h"

namespace orrery::net {

class GrpcServer {
 public:
  struct Impl;

  // The mailbox outlives the server. Errors: Unavailable.
  static Result<std::unique_ptr<GrpcServer>> start(const GrpcOptions& options,
                                                   Mailbox<Incoming>& to);
  ~GrpcServer();
  GrpcServer(const GrpcServer&) = delete;
  GrpcServer& operator=(const GrpcServer&) = delete;

  // Takes ownership of a connection accepted for `member`. `user` is the name in the client's certificate.
  void adopt(int descriptor, std::uint32_t member, const std::string& user = {});
  // The same for the JSON gateway. `is_secure` means that the connection uses TLS.
  void adopt_json(int descriptor, std::uint32_t member, bool is_secure = false);
  void adopt_socket(int descriptor, std::uint32_t member, bool is_secure = false);

  // Waits up to `timeout` for input, reads it, writes the responses and starts sending the events. Only one thread may
  // call it at a time.
  void poll(Nanos timeout);
  // Makes poll() return.
  void wake();

  // Returns true if the call is still open. The response is sent by the next flush() or poll().
  bool deliver(const RpcResponse& response);
  void flush();
  void flush_answers();
  // Ends the member's streams that require a leader, as etcd does: with NoLeader, or with Canceled for Observe.
  void end_leaderless(std::uint32_t member);
  // A learner serves no streams except snapshots, and no health checks.
  void mark_learner(std::uint32_t member, bool is_learner);
  // Fails every pending call with this error.
  void fail_calls(const Error& error);
  // Returns the metrics of the calls so far, without leader changes.
  ServerMetrics metrics(std::uint32_t member);
  // Closes all connections to a member.
  void close(std::uint32_t member);

 private:
  explicit GrpcServer(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace orrery::net
