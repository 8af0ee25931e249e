// Gives things the names that the views and commands use: n2 for a member's ID, L1 for a lease's, and words for a lane.
// The simulated code knows only IDs, and what it writes is part of a run's digests, so sentences are renamed afterward.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_types.h"
#include "sim/world.h"

namespace orrery::narration {

// When a simulated client received this lease.
std::optional<Nanos> time_of_grant(const sim::World& world, LeaseId id);
// The leases that simulated clients have received, in that order: L1, L2, ... With `last`, the list ends at that one,
// and is empty if no client has received it.
std::vector<LeaseId> granted_leases(const sim::World& world, std::optional<LeaseId> last = {});

// Replaces the IDs of members, and of leases that have a number. A key or value that looks like an ID stays as it is.
std::string with_plain_names(std::string sentence, const sim::World& world);

// The same for the sentence of a violation, which also loses its prefix "n1: " and Raft's notation "term/index".
std::string plain_violation(std::string sentence, const sim::World& world);

// "Raft loop", "compaction"
std::string_view plain_lane_name(server::LaneKind kind);

}  // namespace orrery::narration
