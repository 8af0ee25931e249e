#include "watch/bug_switches.h"

#include "base/switches/bugs.h"

namespace orrery::watch {

std::array<switches::NamedSwitch, 7> WatchBugs::named() const {
  return {{
      {"min_revision_stale_when_synced", set.has(Bug::WatchMinrevStaleWhenSynced)},
      {"restore_lowers_min_revision", set.has(Bug::WatchRestoreLowersMinrev)},
      {"progress_for_future_watch", set.has(Bug::ProgressForFutureWatch)},
      {"sync_marks_uncancelled_compacted", set.has(Bug::WatchSyncMarksUncancelledCompacted)},
      {"progress_bypasses_event_channel", set.has(Bug::ProgressBypassesEventChannel)},
      {"progress_deferred_to_next_event", set.has(Bug::ProgressDeferredToNextEvent)},
      {"accepts_negative_start", set.has(Bug::WatchAcceptsRevMinusOne)},
  }};
}

}  // namespace orrery::watch
