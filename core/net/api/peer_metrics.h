// Writes the /metrics series that describe a member's peers.
//   from: etcd server/etcdserver/api/rafthttp/metrics.go; a name comes with the first thing that it counts, as there
#pragma once

#include "net/api/metrics_text.h"
#include "net/api/peer_counters.h"
#include "server/member.h"

namespace orrery::net {

// Of members that live in the same process nothing is measured: `others` is empty then.
void add_peer_metrics(MetricsText& out, const server::Member& member, const FiguresByPeer& others);

}  // namespace orrery::net
