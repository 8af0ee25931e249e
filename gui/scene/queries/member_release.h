// Names the etcd release that each member runs, and says whether its bugs are on.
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
// "etcd v3.4.3, bugs on" or "etcd v3.5 and v3.6". If the user has chosen no release and no bug, it is "etcd v3.6".
std::string release_title(const sim::World& world);
// Whether the members run the default release, without bugs.
bool is_default_etcd(const sim::World& world);

}  // namespace orrery::scene
