// Collects the server log of members that are external programs: what they wrote to standard error, their notes and
// their failures. The recorded replies hold all of it, so nothing is replayed to the program.
#pragma once

#include <vector>

#include "script/console/show/server_log.h"

namespace orrery::script {

// Appends the lines of one step. `stamp` has the step's position and time, and `was_up` is about the member before it.
void add_program_lines(const server::Member& member, bool was_up, const sim::Action* action,
                       ServerLogLine stamp, std::vector<ServerLogLine>& lines);

}  // namespace orrery::script
