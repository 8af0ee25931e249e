// Finds what a watching client knows of its range: how far its last read went, where its watch began, and which writes
// fell between the two. The headline and Watcher groups both ask here.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::scene {

struct WatchKnowledge {
  std::uint32_t client = 0;
  std::int64_t read = 0;   // the revision of its last read of the range; 0 if it made none lately
  std::int64_t began = 0;  // the first revision that the watch covers; 0 until the client is told
  // The writes of other clients that neither the read nor any of its watches has shown it, ascending.
  std::vector<std::int64_t> missed = {};
};

WatchKnowledge knowledge_of(const sim::World& world, std::uint32_t client,
                            const client::Watch& watch);
// Says which writes it missed, and then how to avoid that. Both are empty if it missed none.
std::string describe_missed_writes(const WatchKnowledge& knowledge);
std::string advise_on_missed_writes(const WatchKnowledge& knowledge);
// Of the first watch that has begun between the two worlds and has missed a write, if there is one.
WatchKnowledge new_missed_writes(const sim::World& before, const sim::World& after);

// Whether the application has had an event of this revision.
bool has_received(const client::Watch& watch, std::int64_t revision);
// The revisions of the events that the member keeps for a victim, ascending.
std::vector<std::int64_t> held_revisions(const server::VolatileState& memory,
                                         watch::WatcherKey who);

}  // namespace orrery::scene
