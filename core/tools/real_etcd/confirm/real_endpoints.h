// RealEndpoints decides which real member a client talks to, as gRPC does for clientv3. A request goes only to an
// endpoint that has completed the HTTP/2 handshake, so it avoids a member that is down, paused or cut off. An endpoint
// that has refused a connection is left alone for a growing time.
//
// gRPC chooses among the ready endpoints at random. Here the first one wins, and the caller puts the simulator's choice
// first, so that the two runs differ only where the real client would have had no such choice.
#pragma once

#include <cstdint>
#include <vector>

#include "base/strong_types.h"
#include "real_etcd/confirm/plan.h"

namespace orrery::real_etcd {

struct RealEndpoint {
  std::uint32_t member = 0;
  std::uint16_t port = 0;  // of 127.0.0.1
};

class RealEndpoints {
 public:
  // Until the run has had a fault, the first endpoint is taken to be ready, which saves a connection for each request.
  RealEndpoints(const std::vector<RealEndpoint>& all, real::ClientRoute::Habits habits,
                bool has_had_fault);

  std::size_t size() const { return all_.size(); }
  // Returns the member of the first endpoint that is ready, or 0. It waits for the handshakes for a moment.
  std::uint32_t pick();
  // Makes the endpoint that was picked the last choice.
  void move_on();

  // Notes that something has arrived from the endpoint that was picked.
  void note_response();
  // Pings that endpoint if it has been quiet for long enough. Returns true when the client closes the connection.
  bool has_ping_timed_out();

 private:
  struct Subchannel {
    RealEndpoint endpoint;
    Nanos next_attempt = {};
    Nanos backoff = {};
  };

  std::vector<Subchannel> all_;  // the one that was picked is the first
  real::ClientRoute::Habits habits_;
  bool trusts_first_;
  Nanos last_response_;
};

}  // namespace orrery::real_etcd
