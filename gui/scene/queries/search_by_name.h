// Searches a world by name for members, clients, keys, revisions, leases, entries and messages in flight.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "sim/world.h"

namespace orrery::scene {

struct NameMatch {
  std::string label;  // "entry 6: put hello = world2"
  Ref ref;
};

// Returns a limited number of matches, the most commonly sought kinds first. `member` selects the log and store to
// search.
std::vector<NameMatch> find_things(const sim::World& world, std::uint32_t member,
                                   const std::string& query, std::size_t max_results);

struct BugMatch {
  std::string label;       // "etcd #19179: the bug is at store_restore.cc:40"
  std::string name;        // the Source panel's action `open NAME` shows the line
  bool is_replay = false;  // it leads to the bug's own run instead
};

// The bugs of an etcd issue or of the pull request that fixed it, given by its number or URL.
std::vector<BugMatch> find_bug_lines(const std::string& query);

}  // namespace orrery::scene
