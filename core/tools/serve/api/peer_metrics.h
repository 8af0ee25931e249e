// Writes the /metrics series that describe a member's peers.
//   from: etcd server/etcdserver/api/rafthttp/metrics.go; a name comes with the first thing that it counts, as there
#pragma once

#include "serve/api/metrics_text.h"
#include "serve/api/peer_counters.h"
#include "server/member.h"

namespace orrery::net {

// Adds the per-peer metrics. Members in the same process are not measured, so `others` is then empty.
void add_peer_metrics(MetricsText& out, const server::Member& member, const FiguresByPeer& others);

}  // namespace orrery::net
