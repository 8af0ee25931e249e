// Bug: keeps only a write at exactly the compaction revision, and not the version that is current there.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  for (const Generation& life : generations_) {
    for (const Revision r : life.revisions) {
      if (r.main == at) kept.push_back(r);
    }
  }
}

}  // namespace orrery::mvcc
