// RemoteTraffic tracks the cluster members that run in other processes; most worlds have none. Such a member is only
// an address here: messages to it leave the world, and its messages enter as Arrive actions (action.h).
#pragma once

#include <vector>

#include "base/containers/copy_on_write.h"
#include "server/simulator/packet.h"

namespace orrery::sim {

struct MergedCluster;  // merged_cluster.h

struct RemoteTraffic {
  std::vector<server::Packet>
      outgoing;  // the messages that the last action sent; cleared by the next
  // One element if this world merges the recordings of several processes; otherwise empty.
  std::vector<CopyOnWrite<MergedCluster>> joined;
};

}  // namespace orrery::sim
