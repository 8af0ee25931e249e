// RemoteMembers: members of the cluster that live in processes of their own.
//   used by: world.h, and through it door (it carries what is sent there)    uses: server
//   ideas:   such a member is an address to this world: what is sent to it leaves, what it says arrives (action.h:
//            Arrive). Most worlds have none.
#pragma once

#include <vector>

#include "base/containers/copy_on_write.h"
#include "server/packet.h"

namespace orrery::sim {

struct Joined;  // merged_cluster.h

struct RemoteMembers {
  std::vector<server::Packet>
      outgoing;  // what the last action has sent there: gone with the next one
  std::vector<Shared<Joined>>
      joined;  // one where a world shows the runs of several processes, else none
};

}  // namespace orrery::sim
