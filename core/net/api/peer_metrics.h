// PeerMetrics: what /metrics says of the other members.
//   used by: http_pages.cc    uses: metrics_text.h, peer_counters.h, server
//   from: etcd server/etcdserver/api/rafthttp/metrics.go; a name comes with the first thing that it counts, as there
#pragma once

#include "net/api/metrics_text.h"
#include "net/api/peer_counters.h"
#include "server/member.h"

namespace orrery::net {

// Of members that live in the same process nothing is measured: `others` is empty then.
void add_peer_metrics(MetricsText& out, const server::Member& member, const FiguresByPeer& others);

}  // namespace orrery::net
