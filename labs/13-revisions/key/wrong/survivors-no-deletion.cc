// Bug: drops a tombstone at the compaction revision, so a watch from there misses the delete.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  for (std::size_t i = 0; i < generations_.size(); ++i) {
    std::optional<Revision> newest;
    for (const Revision r : generations_[i].revisions) {
      if (r.main <= at) newest = r;
    }
    if (!newest) continue;
    const bool is_deletion = !is_last(i) && *newest == generations_[i].revisions.back();
    if (!is_deletion) kept.push_back(*newest);
  }
}

}  // namespace orrery::mvcc
