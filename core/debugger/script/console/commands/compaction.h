// Predicts which crash points a compaction passes, for the `compaction` command and the debugger's Compact form.
// A crash point is a named place at which a member can be made to crash, like etcd's failpoints (crash_points.h).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "server/member.h"
#include "sim/timeline.h"

namespace orrery::script {

// Whether a member has compacted on any branch. From then on, only a restart changes a member's batch limit.
bool has_compacted(const sim::Timeline& timeline);

// Says why a compaction up to `revision`, in batches of `limit` records, would never reach the crash point named
// `point`. Returns an empty string if it would. `memory` is the state of the running member, and is not changed.
std::string why_point_is_missed(const server::VolatileState& memory, std::int64_t revision,
                                std::int64_t limit, std::string_view point);

}  // namespace orrery::script
