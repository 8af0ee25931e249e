// Relates a member's watchers to the watches of the simulated clients, which have the names that the user gave them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "sim/world.h"

namespace orrery::narration {

// What a watcher's client knows about it.
struct WatcherOwner {
  std::uint32_t client = 0;
  const client::Watch* watch = nullptr;  // null for an external client
  std::string name = {};                 // of the watch or its program, or else "s3/0"
  bool is_named = false;                 // so that commands can refer to it
  bool paused = false;
};

class WatcherOwners {
 public:
  WatcherOwners(const sim::World& world, std::uint32_t member) : world_(world), member_(member) {}

  // requires: the member is running
  WatcherOwner find(watch::WatcherKey watcher_key);

 private:
  const client::Watch* find_watch(const client::Client& client, std::uint64_t stream,
                                  watch::WatchId id);

  const sim::World& world_;
  std::uint32_t member_;
  // Only for streams that several watches share.
  std::map<std::pair<std::uint32_t, std::uint64_t>, std::map<watch::WatchId, const client::Watch*>>
      shared_;
};

// The name of the watch, or of the program that owns it. It may be empty.
const std::string& watch_name(const client::Client& client, const client::Watch& watch);
// The watcher on member `watch.via`. Returns nothing if that member is down or does not have the stream.
std::optional<watch::WatcherKey> watcher_of(const sim::World& world, std::uint32_t client,
                                            const client::Watch& watch);

}  // namespace orrery::narration
