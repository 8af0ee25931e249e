#include "mvcc/compat_switches.h"

#include "base/switches/bugs.h"
#include "base/switches/changes.h"

namespace orrery::mvcc {

std::array<switches::NamedSwitch, 5> Rules::named() const {
  return {{
      {"compact_drops_tombstone_at_rev", bugs.has(Bug::CompactDropsTombstoneAtRev)},
      {"restore_ignores_lone_tombstone", bugs.has(Bug::MvccRestoreIgnoresLoneTombstone)},
      {"restore_ignores_scheduled_compact", bugs.has(Bug::RestoreIgnoresScheduledCompact)},
      {"compact_stops_at_generation_ending_at_rev",
       bugs.has(Bug::CompactStopsAtGenerationEndingAtRev)},
      {"store_hash_after_interrupted_compaction",
       bugs.has(Bug::StoreHashAfterInterruptedCompaction)},
  }};
}

bool Rules::reads_keys_from_index() const {
  return changes.has(Change::KeysOnlyFromIndex);
}

}  // namespace orrery::mvcc
