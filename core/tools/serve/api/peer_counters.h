// PeerCounters counts the traffic between a member and one peer, for /metrics.
//   differs: in the peer round-trip metric, all of Orrery's samples include a TLS handshake; only some of etcd's do.
//   from: etcd server/etcdserver/api/rafthttp/metrics.go
#pragma once

#include <cstdint>
#include <map>

#include "base/strong_types.h"
#include "platform/histogram.h"

namespace orrery::net {

struct PeerCounters {
  // Snapshot counters for one direction.
  struct Snapshots {
    std::uint64_t successes = 0;
    std::uint64_t failures = 0;
    std::uint64_t under_way = 0;
    Histogram times = Histogram::doubling(100'000'000, 10);

    bool empty() const { return successes + failures + under_way == 0; }
    void end(bool is_good, std::int64_t time) {
      --under_way;
      ++(is_good ? successes : failures);
      if (is_good) times.add(time);
    }
  };

  bool is_active = false;    // whether any stream to the peer is connected
  std::uint64_t breaks = 0;  // how often the connection to the peer was lost
  std::uint64_t sent_bytes = 0;
  std::uint64_t received_bytes = 0;
  std::uint64_t failed_sends = 0;
  Histogram round_trips = Histogram::doubling(100'000, 16);
  Snapshots sent;
  Snapshots received;
};

using FiguresByPeer = std::map<NodeId, PeerCounters>;

}  // namespace orrery::net
