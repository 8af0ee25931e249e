// Adds one record to a rebuilt key index. It is a separate file so that a lab can link a student's version instead.
#include "mvcc/restore_index.h"

#include <tuple>

#include "base/switches/bugs.h"

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv,
             const Rules& rules) {
  /// True if an earlier record of this key was already restored. Shows `row.revision.main`.
  if (!index.generations().empty()) {
    if (!row.tombstone) return index.put(row.revision);
    // Two consecutive tombstones cannot be written normally, so a second one is ignored.
    std::ignore = index.tombstone(row.revision);
    return;
  }
  /// Bug #19179: a tombstone without an earlier record is left out of the index. Shows `kv.key`, `row.revision.main`,
  /// `row.tombstone`.
  if (rules.has_bug(Bug::MvccRestoreIgnoresLoneTombstone) && row.tombstone) return;
  if (row.tombstone) {
    // Compaction removed the key's puts. A tombstone that is missing from the index would be deleted by a resumed
    // compaction, and a watch from its revision would miss the deletion.
    index.restore_tombstone(row.revision);
  } else {
    index.restore({kv.create_revision, 0}, row.revision, kv.version);
  }
}

}  // namespace orrery::mvcc
