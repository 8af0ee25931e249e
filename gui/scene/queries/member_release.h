// Names the etcd release that each member runs, for the views of a cluster that is being upgraded.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::scene {

// Its minor version: "v3.5".
std::string release_of(const sim::World& world, std::uint32_t no);
// The different releases of the members, oldest first.
std::vector<std::string> releases_in(const sim::World& world);

}  // namespace orrery::scene
