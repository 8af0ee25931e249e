// Predicts which crash points a compaction passes, for the `compaction` command and the debugger's Compact form.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "server/member.h"

namespace orrery::script {

// Says why a compaction of this member's store up to `revision`, in batches of `limit` records, would not pass the
// crash point. Returns an empty string if it would.
std::string why_point_is_missed(const server::VolatileState& memory, std::int64_t revision,
                                std::int64_t limit, std::string_view point);

}  // namespace orrery::script
