// Checks the premises of `orrery monitor`'s verdict. Equal hashes show that a cluster is consistent only if the
// endpoints are distinct members of one cluster, each has a leader and no CORRUPT alarm, and none is stuck at an old
// revision.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/cluster_monitor_poll.h"

namespace orrery::cli {

// Adds alerts and doubts to the round. Every member should have reached the revision `due`.
void judge_premises(MonitorPoll& round, const MonitorPoll& last, std::int64_t due);

// Names the members that some endpoint lists, but that are not among the endpoints.
std::vector<std::string> unlisted_members(const MonitorPoll& round);

}  // namespace orrery::cli
