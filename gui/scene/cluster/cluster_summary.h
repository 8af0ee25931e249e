// Summarizes the cluster's state in a few sentences, for a student who has moved past the lab guide's last text. It
// depends only on the world, so it is correct whatever the student did.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::scene {

// "n3 leads term 2. Entry 6 is on 1 of 3 disks. c1 waits for an answer."
std::string describe_current_state(const sim::World& world);

}  // namespace orrery::scene
