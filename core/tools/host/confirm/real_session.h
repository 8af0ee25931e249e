// RealSession keeps a lease alive on real etcd, and for `lock` and `elect` also acquires the lock, with the requests
// that the simulated client sends. It runs in a thread of its own.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <thread>

#include "host/confirm/plan.h"
#include "host/mirror/real_cluster_client.h"

namespace orrery::cli {

class RealSession {
 public:
  enum class Phase : std::uint8_t { Grant, Try, Wait, Held, Over };

  // requires: the step outlives this object
  RealSession(const real::StartSession& step, MirroredCluster cluster);

  // A paused session sends nothing, so it does not notice that its lease has expired.
  void set_paused(bool is_paused) { is_paused_ = is_paused; }
  // Releases the lock and revokes its lease. The phase is then Over.
  void cancel() { is_canceled_ = true; }

  // A session without a lock waits until it is over.
  Phase phase() const { return phase_; }
  // The revision that created the lock's key.
  std::int64_t token() const { return token_; }

 private:
  // An error makes the next request go to another member. One that etcd's client would not retry ends the session.
  template <class Response>
  Result<Response> ask(const rpc::Request& request);
  void advance();
  void renew();
  void try_to_hold();
  void await_predecessor();
  bool may_predecessor_be_gone();
  void hold();
  void release();

  const real::StartSession& step_;
  MirroredCluster cluster_;
  const client::LockHold* lock_;  // null = only a keep-alive
  LeaseId lease_;
  Blob key_;
  std::size_t failures_ = 0;
  std::chrono::steady_clock::time_point renew_at_;
  std::unique_ptr<net::GrpcClientStream> watch_;  // of the predecessor's key
  std::atomic<Phase> phase_;
  std::atomic<std::int64_t> token_ = 0;
  std::atomic<bool> is_paused_ = false;
  std::atomic<bool> is_canceled_ = false;
  std::jthread thread_;  // last, because it uses the other fields
};

using RealSessions = std::map<std::string, RealSession>;  // by name

}  // namespace orrery::cli
