// Prints what lies under a member's store: its read buffer and open reads (`show n1 reads`), and the records of its WAL
// (`show n1 records`).
#pragma once

#include <string>

#include "server/member.h"
#include "sim/world.h"

namespace orrery::script {

std::string show_reads(const server::VolatileState& memory);
std::string show_wal_records(const sim::World& world, const server::Member& member);

}  // namespace orrery::script
