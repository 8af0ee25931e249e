// Labels the data flows of the Storage view with what the member is doing: writing from memory to disk, or applying
// the log to the store.
#pragma once

#include <string>

#include "gui/scene/actions/log_tail.h"
#include "sim/world.h"

namespace orrery::scene {

// Beside the arrow from the log to its file: "9 is being written"; empty = all of it is there.
std::string log_flow(const server::VolatileState& run, const LogEnd& log);
// From the log to the store: "8 is next"; empty = the store has all of it.
std::string apply_flow(const server::VolatileState& run);
// From the store to its file: what a commit is about, or when the next one comes.
std::string save_flow(const sim::World& world, std::uint32_t no);

}  // namespace orrery::scene
