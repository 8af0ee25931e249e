// Reads the tail of a member's Raft log and tells which entries would survive a crash. For a member that is down, the
// log is what a restart would read from disk.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "server/member.h"

namespace orrery::scene {

struct LogCell {
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  bool on_disk = true;

  friend bool operator==(const LogCell&, const LogCell&) = default;
};

struct LogEnd {
  std::vector<LogCell> cells = {};  // the latest entries, in index order
  std::uint64_t last = 0;           // index of the last entry; 0 = the log is empty
  std::uint64_t committed = 0;      // as far as this member knows
  bool is_known = true;             // false = down, with a log too long to read for a picture
};

// Returns at most `max_entries` cells.
LogEnd end_of_log(const server::Member& member, std::size_t max_entries);

// requires: the log has the entry
bool is_on_disk(const server::VolatileState& memory, Index index);

}  // namespace orrery::scene
