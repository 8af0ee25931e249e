// Finds the keys whose current state differs between members' stores. It scans the stores side by side, skips the
// records that all have, and takes the newest remaining record of each key. Records that only some members have
// compacted away do not count as a difference.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct KeyState {
  std::int64_t revision = 0;  // of the key's newest record; 0 = it has none
  bool is_deleted = false;
  BytesView row = {};  // points into the scanned backend file

  friend bool operator==(const KeyState&, const KeyState&) = default;
};

using KeyStates = std::map<Bytes, KeyState, std::less<>>;

// The keys of the records that differ between the stores, and the revision of the first such record.
struct DifferingRecords {
  std::set<Bytes, std::less<>> keys = {};
  std::int64_t first = 0;  // ignores differences due to compaction; 0 = none
};

// Returns the revision of the last compaction that the store has begun, or 0.
std::int64_t scheduled_compaction(const StoreScan& store);

// Compares the records up to the revision `up_to`.
DifferingRecords unlike_rows(std::span<const DirectoryScan* const> members, std::int64_t up_to);
KeyStates states_of(const DirectoryScan& member, const std::set<Bytes, std::less<>>& keys,
                    std::int64_t up_to);

}  // namespace orrery::diagnose
