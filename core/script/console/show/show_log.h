// Prints one member's Raft log (`show n1 log`) or all logs side by side (`show logs`). By the Log Matching property,
// index and term identify an entry, so a cell needs only the term. Where terms differ, the row says which member has
// which entry.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::lang {

std::string show_log(const sim::World& world, const server::VolatileState& run);
std::string show_logs(const sim::World& world);

}  // namespace orrery::lang
