// Checks the premises of `orrery monitor`'s verdict. Equal hashes show that a cluster is consistent only if the
// endpoints are distinct members of one cluster, none has a CORRUPT alarm, and none is stuck at an old revision.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/cluster_monitor_poll.h"

namespace orrery::cli {

// Adds alerts and doubts about the endpoints' identities and alarms to the round.
void check_premises(MonitorPoll& round, const MonitorPoll& last);
// Notes each member that has not reached the highest revision of the `earlier` round, which may be the same one. That
// is a doubt if the member is more than `tolerance` entries behind.
void check_progress(MonitorPoll& round, const MonitorPoll& earlier, std::int64_t tolerance);

// Names the members that some endpoint lists, but that are not among the endpoints.
std::vector<std::string> unlisted_members(const MonitorPoll& round);

}  // namespace orrery::cli
