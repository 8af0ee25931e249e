// Predicts which crash points a compaction passes, for the `compaction` command and the debugger's Compact form.
#pragma once

#include <cstdint>
#include <string_view>

#include "server/member.h"

namespace orrery::script {

// Whether compacting this member's store up to `revision` finishes in its first batch of at most `limit` records.
bool compacts_in_one_batch(const server::VolatileState& run, std::int64_t revision,
                           std::int64_t limit);
// Whether a compaction passes this crash point only if another batch follows.
bool is_between_batches(std::string_view point);

}  // namespace orrery::script
