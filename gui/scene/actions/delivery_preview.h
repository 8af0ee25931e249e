// Describes what would happen if a message were delivered, dropped or duplicated. The delivery is performed on a copy
// of the world, which is cheap and makes the description exact.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::scene {

// "n2 has entry 6 in memory." requires: the message is the first of its channel
std::string describe_arrival(const sim::World& world, const sim::MessageId& id);
std::string describe_loss(const sim::World& world, const sim::MessageId& id);
std::string describe_duplication(const server::Payload& payload);

}  // namespace orrery::scene
