// RealSession keeps a lease alive on real etcd, and for `lock` and `elect` also acquires the lock, as clientv3 does.
// One thread renews the lease over a stream, and another makes the lock's requests, so neither can hold up the other.
//   from: etcd client/v3 (lease.go, concurrency/mutex.go, concurrency/key.go)
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <stop_token>
#include <string>
#include <thread>

#include "real_etcd/confirm/plan.h"
#include "real_etcd/confirm/real_client.h"

namespace orrery::real_etcd {

class RealSession {
 public:
  enum class Phase : std::uint8_t { Grant, Try, Wait, Held, Over };

  // requires: the step outlives this object
  RealSession(const real::StartSession& step, const RealClient& client);

  // A paused session sends nothing, so it does not notice that its lease has expired.
  void set_paused(bool is_paused) { is_paused_ = is_paused; }
  // Releases the lock and revokes its lease. The phase is then Over.
  void cancel() { is_canceled_ = true; }

  // A session without a lock waits until it is over.
  Phase phase() const { return phase_; }
  // The revision that created the lock's key.
  std::int64_t token() const { return token_; }

 private:
  // Renews the lease until etcd says that it is gone, or until no response has come for a whole TTL.
  void keep_alive(RealClient client, const std::stop_token& stop);

  // An error that clientv3 does not retry ends the session.
  template <class Response>
  Result<Response> ask(const rpc::Request& request);
  void advance();
  void grant();
  void try_to_hold();
  void find_predecessor();
  void watch_predecessor();
  void hold();
  void release();

  const client::LockHold* lock_;  // null = only a keep-alive
  bool is_etcdctl_;
  RealClient client_;
  std::stop_token stop_;
  Blob key_;
  rpc::WatchCreateRequest predecessor_;  // without a key, none is being watched
  std::atomic<std::int64_t> lease_;
  std::atomic<Phase> phase_;
  std::atomic<std::int64_t> token_ = 0;
  std::atomic<bool> has_lost_lease_ = false;
  std::atomic<bool> is_paused_ = false;
  std::atomic<bool> is_canceled_ = false;
  // They come last, because they use the other fields.
  std::jthread renewals_;
  std::jthread requests_;
};

using RealSessions = std::map<std::string, RealSession>;  // by name

}  // namespace orrery::real_etcd
