// Bug: keeps one revision of every generation, even of those that ended earlier.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  for (std::size_t i = 0; i < generations_.size(); ++i) {
    std::optional<Revision> newest;
    for (const Revision r : generations_[i].revisions) {
      if (r.main <= at) newest = r;
    }
    if (!newest) continue;
    kept.push_back(*newest);
  }
}

}  // namespace orrery::mvcc
