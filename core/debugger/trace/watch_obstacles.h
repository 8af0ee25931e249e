// Finds why a synced watcher receives nothing. "Synced" only means that it has seen all of its own member's store,
// which may be cut off from the cluster or behind the revision that the watcher waits for.
#pragma once

#include <cstdint>
#include <string>

#include "trace/blocker.h"

namespace orrery::trace {

// What keeps a running member's store behind that of another member. Empty if it is not behind, or is catching up.
Obstacle starvation_obstacle(const sim::World& world, std::uint32_t member);

// What keeps the events that a running member has for a client from reaching it.
Obstacle delivery_obstacle(const sim::World& world, std::uint32_t member, std::uint32_t client);

// One sentence about a client's synced watcher, which wants the revisions from `wanted` on.
// requires: the member is running
Obstacle describe_synced_watcher(const sim::World& world, std::uint32_t member,
                                 std::uint32_t client, std::int64_t wanted);

// The same in a few words, for a panel. Empty if the watcher only awaits the next write.
std::string starvation_label(const sim::World& world, std::uint32_t member, std::int64_t wanted);

}  // namespace orrery::trace
