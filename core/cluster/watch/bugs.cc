// Seven mistakes that etcd shipped. Each is switched in by a has_bug line in store.cc or stream.cc. Delete those lines,
// and what remains is correct. Two of them only skip a statement there, and need no code here:
// - etcd #15271. A delivery did not advance min_revision. Nobody notices while the watcher stays synced. But once a
//   snapshot makes it unsynced, it is caught up from the old revision, and gets the same events again.
// - etcd #20221, in its second form. Progress notifications did not wait for the start revision, so a client that
//   resumed from one got events from before its start.
#include "watch/bugs.h"

#include "base/switches/bugs.h"
#include "watch/stream.h"

namespace orrery::watch {

// etcd #20221. Catching up set min_revision even if that lowered it. A snapshot makes a watcher of the future unsynced
// along with the rest, and it then gets events from before its start.
void bug_forget_start(Watcher& watcher, std::int64_t next) {
  watcher.min_revision = next;
}

// etcd #20693. A watch from revision -1 was accepted. A negative revision is encoded as bytes that sort after every
// record, so the scan that begins there finds nothing, for any watcher of the round.
void bug_scan_nothing(SyncRound& round) {
  round.min_revision = SyncRound::kNothing;
}

// etcd #17529. A watcher whose compaction error did not fit was treated as caught up. It skips the compacted events,
// and its client never learns of the gap.
void WatchStore::bug_mark_synced(WatcherKey who, const SyncRound& round) {
  Watcher& watcher = *watchers_.edit(who);
  raise_min_revision(watcher, round.current_revision);
  move(who, watcher, Place::Synced);
}

// etcd #15220. A progress request was answered through the control channel, where the answer can overtake the very
// events that it vouches for.
void bug_answer_at_once(Stream& stream, const StreamContext& context) {
  stream.unsent = response_for(kInvalidWatchId, context);
}

// etcd #17507, which came with the fix for #15220. A request that could not be answered was put off until the stream's
// next event, and further requests were ignored until then. On a quiet key that event never comes.
void bug_defer(Stream& stream, WatchStore& store, const StreamContext& context) {
  if (stream.progress_deferred) return;
  stream.progress_deferred = !store.progress_all(stream.id, context.header.revision);
}

void bug_retry_deferred(Stream& stream, WatchStore& store, const StreamContext& context) {
  if (!stream.progress_deferred) return;
  stream.progress_deferred = !store.progress_all(stream.id, context.header.revision);
}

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
