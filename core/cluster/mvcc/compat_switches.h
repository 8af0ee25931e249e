// Rules gives the MVCC store its member's switches (compat/release_behavior.h). The default is the correct behavior.
#pragma once

#include "base/switches/bugs.h"
#include "base/switches/changes.h"

namespace orrery::mvcc {

using switches::Bug;
using switches::Change;

struct Rules {
  switches::BugSet bugs = {};
  switches::ChangeSet changes = {};

  bool has_bug(Bug bug) const { return bugs.has(bug); }
  bool release_does(Change change) const { return changes.has(change); }

  // Visits the switches that are in this module, in the order that digests fix.
  template <class F>
  void fields(F&& f) const {
    f("compact_drops_tombstone_at_rev", bugs.has(Bug::CompactDropsTombstoneAtRev));
    f("restore_ignores_lone_tombstone", bugs.has(Bug::MvccRestoreIgnoresLoneTombstone));
    f("restore_ignores_scheduled_compact", bugs.has(Bug::RestoreIgnoresScheduledCompact));
    f("compact_stops_at_generation_ending_at_rev",
      bugs.has(Bug::CompactStopsAtGenerationEndingAtRev));
    f("store_hash_after_interrupted_compaction",
      bugs.has(Bug::StoreHashAfterInterruptedCompaction));
    if (changes.has(Change::KeysOnlyFromIndex)) f("keys_only_from_index", true);
  }

  friend bool operator==(const Rules&, const Rules&) = default;
};

}  // namespace orrery::mvcc
