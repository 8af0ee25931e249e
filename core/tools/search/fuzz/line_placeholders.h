// Fills in the placeholders of a scenario's commands. They stand for values that change when other lines are removed:
//   $rev-N, $rev+N   the newest revision of any member, with an offset
//   $compacted       the compact revision
//   $value           a number that the client has not written yet
//   $leaseN          the lease that was granted last, or the Nth before it
//   $id(n2)          the ID of the member that the cluster knows at n2's address
//   $url(n2)         n2's peer URL
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::fuzz {

// Returns nothing if a placeholder has no value in this world.
std::optional<std::string> with_placeholders_filled(std::string command, const sim::World& world);

// The leases that clients were granted, oldest first.
std::vector<LeaseId> granted_leases(const sim::World& world);

// Replaces each member nK in the command with the member names[K], if there is such an element.
std::string with_members_renamed(std::string command, const std::vector<std::uint32_t>& names);

}  // namespace orrery::fuzz
