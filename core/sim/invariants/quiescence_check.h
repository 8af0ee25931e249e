// Decides whether a world has settled, meaning that only heartbeats remain. Every call has been answered, every
// member that the leader can reach has applied all committed entries, no other message is in flight, no watcher is
// behind and no compaction is running. Anything partitioned or held is ignored, because waiting would not change it.
// So is a command without a deadline that only a repair can help.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::invariants {

// Whether the newest leader reaches a majority, and no member that it reaches is about to depose it. After a
// partition, a leader may only believe that it leads.
bool has_leader_with_quorum(const sim::World& world);

// The held channels and lanes, in the form that the Hold and ReleaseHold actions take.
using HeldParts = std::vector<OneOf<sim::ChannelId, sim::RunLane>>;
HeldParts all_held(const sim::World& world);

// Describes the work that remains, or returns nothing if the world has settled.
std::optional<std::string> why_unsettled(const sim::World& world);
// The same without the reason, for a caller that asks after every step.
bool is_settled(const sim::World& world);

// Names a candidate that may still win votes, if any. Even a settled world can have one that has not sent its
// requests.
std::optional<std::string> why_electing(const sim::World& world);

// Whether some member can reach a majority, so that there is or soon will be a leader.
bool may_elect(const sim::World& world);

// A member that has applied less than this index may still catch up, so data missing there does not count as lost.
Index judged_from(const sim::World& world);

// Ignores removed members. A paused member does not count as up.
bool are_all_up(const sim::World& world);

}  // namespace orrery::invariants
