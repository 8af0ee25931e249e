// WatchBugs gives the watch store its member's historical bugs (docs/museum.md), normally none.
#pragma once

#include "base/switches/bugs.h"

namespace orrery::watch {

using switches::Bug;

struct WatchBugs {
  switches::BugSet set;

  // Visits the bugs that are in this module, in the order that digests fix.
  template <class F>
  void fields(F&& f) const {
    f("min_revision_stale_when_synced", set.has(Bug::WatchMinrevStaleWhenSynced));
    f("restore_lowers_min_revision", set.has(Bug::WatchRestoreLowersMinrev));
    f("progress_for_future_watch", set.has(Bug::ProgressForFutureWatch));
    f("sync_marks_uncancelled_compacted", set.has(Bug::WatchSyncMarksUncancelledCompacted));
    f("progress_bypasses_event_channel", set.has(Bug::ProgressBypassesEventChannel));
    f("progress_deferred_to_next_event", set.has(Bug::ProgressDeferredToNextEvent));
    f("accepts_negative_start", set.has(Bug::WatchAcceptsRevMinusOne));
  }

  friend bool operator==(const WatchBugs&, const WatchBugs&) = default;
};

}  // namespace orrery::watch
