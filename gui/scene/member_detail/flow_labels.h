// Labels the data flows of the Storage view with what the member is doing: writing from memory to disk, or applying
// the log to the store.
#pragma once

#include <string>

#include "gui/scene/actions/raft_log_durability.h"
#include "sim/world.h"

namespace orrery::scene {

// Labels the arrow from the log to the WAL: "9 is being written". Empty if everything is written.
std::string log_flow(const server::VolatileState& memory, const LogEnd& log);
// Labels the arrow from the log to the store: "8 is next". Empty if everything is applied.
std::string apply_flow(const server::VolatileState& memory);
// Labels the arrow from the store to its file with the current backend commit, or the time of the next one.
std::string save_flow(const sim::World& world, std::uint32_t no);

}  // namespace orrery::scene
