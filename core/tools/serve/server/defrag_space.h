// Lets a live member's defragmentation fail as etcd's does when the host's disk has no room for the copy.
//
// The simulated disk reaches the host only at an fsync, when the member can no longer be told that a write has failed.
// So for the time of a defragmentation, the simulated disk gets the free space that the host has.
//   from: etcd #18810
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "platform/disk_mirror/disk_mirror.h"
#include "serve/api/rpc_events.h"
#include "serve/server/live_world.h"

namespace orrery::net {

// Like LiveWorld::submit(). `mirrors` has an element for each member, which is null if it has no data directory.
void submit_within_free_space(LiveWorld& live, const std::vector<RpcEvent>& events, Nanos now,
                              const std::vector<std::unique_ptr<platform::DiskMirror>>& mirrors);

// Removes the copies of interrupted defragmentations from a data directory, as etcd does when it starts.
void remove_defrag_leftovers(const std::string& data_dir);

}  // namespace orrery::net
