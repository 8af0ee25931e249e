// Reads and compares the histories that the writers and watchers of storm_test.cc have recorded.
//   used by: storm_test.cc    uses: etcdctl's words, as `-w json` prints them
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::net::testing {

// One `etcdctl put` of a loop.
struct Attempt {
  std::string key;
  std::string value;          // no two attempts have the same
  std::int64_t revision = 0;  // of the acknowledgement; 0 = none came: it may have happened or not
};

// One change, as a watcher sees it.
struct Change {
  std::int64_t revision = 0;
  std::string key;
  std::string value;
};

// A loop's file: "try KEY VALUE", what etcdctl printed, "rc STATUS". An attempt whose end is not there was broken off.
std::vector<Attempt> read_attempts(std::string_view log);

// A watcher's file: a JSON object a line; other lines are words about a watch that ended.
std::vector<Change> read_changes(std::string_view log);

// Describes what is wrong, if anything: an acknowledged write that is missing at its revision, a change that was not
// requested or happened twice, or a writer's revisions going backward.
std::string history_error(const std::vector<std::vector<Attempt>>& loops,
                          const std::vector<Change>& history);

}  // namespace orrery::net::testing
