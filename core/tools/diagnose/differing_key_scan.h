// Finds the keys whose current state differs between members' stores. It scans the stores side by side, skips the
// records that all have, and takes the newest remaining record of each key. Records that only some members have
// compacted away do not count as a difference.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>

#include "tools/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct KeyState {
  std::int64_t revision = 0;  // at which it was written; 0 = there is no row of it
  bool is_deleted = false;
  BytesView row = {};  // requires for use: the survey's file is there

  friend bool operator==(const KeyState&, const KeyState&) = default;
};

using KeyStates = std::map<Bytes, KeyState, std::less<>>;

// Keys in rows that not all of them have, and the first revision at which all should have the row.
struct DifferingRecords {
  std::set<Bytes, std::less<>> keys = {};
  std::int64_t first = 0;  // behind the newest compaction among them; 0 = none
};

// `up_to`: newer rows don't count.
DifferingRecords unlike_rows(std::span<const DirectoryScan* const> members, std::int64_t up_to);
KeyStates states_of(const DirectoryScan& member, const std::set<Bytes, std::less<>>& keys,
                    std::int64_t up_to);

}  // namespace orrery::diagnose
