// Retries computes the backoff between attempts to reach a failing discovery service.
//   from: etcd server/etcdserver/api/v2discovery/discovery.go (logAndBackoffForRetry)
#pragma once

#include <algorithm>
#include <chrono>
#include <thread>

namespace orrery::etcd {

class Retries {
 public:
  // Two seconds after the first failure, twice as long after each further one, up to four minutes.
  void wait() {
    failures_ = std::min(failures_ + 1, kMaxDoublings);
    std::this_thread::sleep_for(std::chrono::seconds(1U << failures_));
  }

  void forget() { failures_ = 0; }

 private:
  static constexpr unsigned kMaxDoublings = 8;

  unsigned failures_ = 0;
};

}  // namespace orrery::etcd
