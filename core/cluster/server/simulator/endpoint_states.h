// EndpointStates tells a simulated client what its connections to the members would find. gRPC connects to every
// endpoint in the background and sends only over a connection whose HTTP/2 handshake is complete. The simulator has no
// handshake messages, so the world reports their outcome instead.
//   from: grpc-go balancer/roundrobin; etcd client/v3/internal/resolver
#pragma once

#include <cstdint>

#include "compat/version.h"

namespace orrery::server {

// A set of members, by their address numbers.
class EndpointSet {
 public:
  void add(std::uint32_t no) { bits_ |= bit_of(no); }
  bool has(std::uint32_t no) const { return (bits_ & bit_of(no)) != 0; }

 private:
  static std::uint64_t bit_of(std::uint32_t no) { return no < 64 ? std::uint64_t{1} << no : 0; }

  std::uint64_t bits_ = 0;
};

struct EndpointStates {
  EndpointSet down;  // they refuse connections
  // They complete no handshake, because they are paused, partitioned from the client, or not serving yet.
  EndpointSet silent;
  EndpointSet leaderless;  // they refuse a stream that requires a leader
  Release release;         // the cluster's, which is also that of its clients
};

}  // namespace orrery::server
