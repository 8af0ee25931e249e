// Finds the member that a client is connected to, and the client's watch that corresponds to a member's watcher.
#pragma once

#include <cstdint>
#include <vector>

#include "gui/scene/base/picture.h"
#include "script/console/show/world_terms.h"
#include "sim/world.h"

namespace orrery::scene {

// The member that it last asked, or hears from; 0 = none yet.
std::uint32_t talks_to(const client::Client& client);
// That one, and all at which it has a call or a watch open; ascending.
std::vector<std::uint32_t> peers_of(const client::Client& client);

// The watch behind a Ref::Kind::Watcher.
lang::FoundWatch find_watch(const sim::World& world, const Ref& ref);
// Changes that have come and that its program hasn't read.
std::uint64_t unread_events(const client::Watch& watch);
// Changes that its member has ready for it, or has sent, and that have yet to come.
std::uint64_t events_under_way(const sim::World& world, std::uint32_t client,
                               const client::Watch& watch);
// What its member has for it; null = nothing yet, or no more.
const watch::Watcher* watcher_of(const sim::World& world, std::uint32_t client,
                                 const client::Watch& watch);
// The other way round; Nothing = the member doesn't know it yet, or no more.
Ref watcher_ref(const sim::World& world, std::uint32_t client, const client::Watch& watch);

}  // namespace orrery::scene
