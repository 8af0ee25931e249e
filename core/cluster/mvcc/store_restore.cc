// A restart. All that is left is the backend: the records, and the two notes of compaction.h. From those we rebuild the
// index and both ends of the window. A member that gets Raft's InstallSnapshot does the same with the
// leader's backend.
//   from: etcd server/storage/mvcc/kvstore.go (restore)
#include "mvcc/store.h"

#include <algorithm>
#include <utility>

#include "base/switches/bugs.h"
#include "base/text.h"
#include "mvcc/compaction_meta.h"

namespace orrery::mvcc {

Result<Store::Restored> Store::restore(Backend& backend) {
  const auto finished_note = read_meta_revision(backend, kFinishedCompactRev);
  if (!finished_note) return fail(finished_note.error());
  const auto scheduled_note = read_meta_revision(backend, kScheduledCompactRev);
  if (!scheduled_note) return fail(scheduled_note.error());
  // Before the first compaction there are no notes. The window then starts at -1, and 0 means that none is scheduled.
  const std::int64_t finished = finished_note->value_or(-1);
  const std::int64_t scheduled = scheduled_note->value_or(0);

  Restored restored;
  const Result<std::int64_t> last_record = rebuild_index(backend, restored);
  if (!last_record) return fail(last_record.error());

  compact_revision_ = finished;
  // The last record alone is not enough, because old releases compacted it away if it was a tombstone. The revision
  // would then fall, and this member would hand out revisions that the others have already used. But nobody can
  // compact a future revision, so each note proves that the store had come that far.
  current_revision_ = std::max({*last_record, finished, scheduled});
  /// Bug #17780: the revision counts the last record and a finished compaction, but not one that is only scheduled. It
  /// is too low if `scheduled` is above `*last_record`.
  if (rules_.has_bug(Bug::RestoreIgnoresScheduledCompact)) {
    current_revision_ = std::max(*last_record, finished);
  }

  /// Go on only if a compaction was scheduled but did not finish.
  if (scheduled == 0 || scheduled <= finished) return restored;
  // Some of its records may be gone already. Scheduling it again refuses reads of those before we serve any.
  Result<CompactionJob> job = schedule_compaction(backend, scheduled);
  if (job) {
    restored.resume = *std::move(job);
  } else {
    restored.warning = text("compaction encountered error: {}", job.error().detail);
  }
  return restored;
}

}  // namespace orrery::mvcc
