// Tells a leader that can serve requests from one that only believes that it leads, as after a partition.
//   in: quiescence_check.cc
#pragma once

#include "sim/world.h"

namespace orrery::script {

// Whether the leader with the highest term reaches a majority, and no member that it reaches is about to depose it.
bool has_leader_with_quorum(const sim::World& world);

}  // namespace orrery::script
