// Prints one member's Raft log (`show n1 log`) or all logs side by side (`show logs`). By the Log Matching property,
// index and term identify an entry, so a cell needs only the term. Where terms differ, the row says which member has
// which entry. The log of a member that is down is read from its disk.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::script {

std::string show_log(const sim::World& world, const server::Member& member);
std::string show_logs(const sim::World& world);

}  // namespace orrery::script
