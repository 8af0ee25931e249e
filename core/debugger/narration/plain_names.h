// Gives things the names that the views and commands use: n2 for a member's ID, L1 for a lease's, and words for a lane.
// The simulated code knows only IDs, and what it writes is part of a run's digests, so sentences are renamed afterward.
#pragma once

#include <string>
#include <string_view>

#include "sim/world.h"

namespace orrery::narration {

// Replaces the IDs of members, and of leases that have a number. A key or value that looks like an ID stays as it is.
std::string with_plain_names(std::string sentence, const sim::World& world);

// The same for the sentence of a violation, which also loses its prefix "n1: " and Raft's notation "term/index".
std::string plain_violation(std::string sentence, const sim::World& world);

// "Raft loop", "compaction"
std::string_view plain_lane_name(server::LaneKind kind);

}  // namespace orrery::narration
