// Reads the state that an external node has reported, where it differs from that of an etcd member.
#pragma once

#include "server/member.h"

namespace orrery::external_node {

// The applied index of any running member. An external node's VolatileState::applied stays behind when it compacts its
// log or installs a snapshot, and cannot be corrected there, because the digests of saved runs cover it.
Index applied_index(const server::Member& member);

}  // namespace orrery::external_node
