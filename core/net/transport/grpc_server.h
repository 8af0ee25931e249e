// GrpcServer: gRPC for the callers at all members' endpoints, and JSON for those who speak that.
//   used by: endpoints.h    uses: grpc_connection.h, json_connection.h, rpc_events.h, epoll
//   ideas:   no thread of its own: whoever calls poll() reads what has come and writes what there is to say. The thread
//            that owns a running world polls itself, so a call costs no change of threads. All else may come from
//            any thread. Connections are accepted by somebody else, who hands them over when they speak HTTP/2.
//            While callers keep coming, watchers' events go out in turn, a part of the watchers at a time: who is
//            behind gets several with one write. Answers do not wait.
//   limits:  request size, concurrent streams, keepalive as etcd has them.
//   from: etcd server/etcdserver/api/v3rpc/grpc.go
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/result.h"
#include "net/api/http_pages.h"
#include "net/api/rpc_events.h"
#include "net/transport/grpc_call.h"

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

  // Takes over a connection to a member that was accepted; closes it in the end. `user`: whom its certificate names.
  void adopt(int descriptor, std::uint32_t member, const std::string& user = {});
  // `is_secure`: it has come over TLS.
  void adopt_json(int descriptor, std::uint32_t member, bool is_secure = false);
  void adopt_socket(int descriptor, std::uint32_t member, bool is_secure = false);

  // Waits for at most so long until something comes (not at all while events wait), reads it, writes what callers wait
  // for, and a part of the events. One thread at a time.
  void poll(Nanos timeout);
  // Makes poll() return.
  void wake();

  // True = somebody waits for the ticket. It goes out with the next flush() or poll().
  bool deliver(const RpcResponse& response);
  void flush();
  void flush_answers();
  // Streams of a member's whose callers asked for a leader end, as etcd's do: with NoLeader, Observe with Canceled.
  void end_leaderless(std::uint32_t member);
  // Does the member only learn? Then it has no stream but for snapshots, and no health.
  void mark_learner(std::uint32_t member, bool is_learner);
  // Every call that waits ends with this.
  void fail_calls(const Error& error);
  // Of the calls so far; nothing of leaders.
  ServerMetrics metrics(std::uint32_t member);
  // A member's connections are closed.
  void close(std::uint32_t member);

 private:
  explicit GrpcServer(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace orrery::net
