// ShowLog: a member's log, and all members' logs beside each other.
//   used by: describe.cc (show n1 log, show logs)    uses: server, raft, datadir (what an entry asks for), story
//   ideas:   a log's entry is the same on two members when index and term are (Log Matching), so beside each other a
//            cell needs the term alone; where terms differ, the row says whose entry is which.
#pragma once

#include <string>

#include "sim/world.h"

namespace orrery::lang {

std::string show_log(const sim::World& world, const server::VolatileState& run);
std::string show_logs(const sim::World& world);

}  // namespace orrery::lang
