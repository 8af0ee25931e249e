// Finds the member that a client is connected to, and the client's watch that corresponds to a member's watcher.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "gui/scene/base/picture.h"
#include "script/console/show/world_terms.h"
#include "sim/world.h"

namespace orrery::scene {

// The member that the client last called or is receiving from, or 0 if there is none yet.
std::uint32_t talks_to(const client::Client& client);

// Reads "s3/0", the text of a Ref::Kind::Watcher.
std::optional<watch::WatcherKey> parse_watcher_key(std::string_view name);
// The watch behind a Ref::Kind::Watcher.
script::FoundWatch find_watch(const sim::World& world, const Ref& ref);
// The number of events that the client has received but not yet read.
std::uint64_t unread_events(const client::Watch& watch);
// The revision of each event that the member has queued or sent and the client has not yet received.
std::vector<std::int64_t> revisions_under_way(const sim::World& world, std::uint32_t client,
                                              const client::Watch& watch);
std::uint64_t events_under_way(const sim::World& world, std::uint32_t client,
                               const client::Watch& watch);
// The server-side watcher for this watch, or null if it does not exist yet or any longer.
const watch::Watcher* watcher_of(const sim::World& world, std::uint32_t client,
                                 const client::Watch& watch);
// The Ref of that watcher, or a Ref to nothing if it does not exist.
Ref watcher_ref(const sim::World& world, std::uint32_t client, const client::Watch& watch);

}  // namespace orrery::scene
