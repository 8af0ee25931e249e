// Reads the Raft log of a member that is down from its disk.
#pragma once

#include "base/result.h"
#include "raft/storage.h"
#include "server/member.h"

namespace orrery::trace {

// The log that the member would recover if it restarted now. Errors: the WAL cannot be opened, or the member is an
// external node, whose disk has a format of its own.
Result<raft::Storage> stored_log(const server::Member& member);

}  // namespace orrery::trace
