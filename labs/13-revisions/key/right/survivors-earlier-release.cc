// The solution in the form of Orrery 0.4.4's starter code, which must keep its points.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, const Rules& /*rules*/,
                         std::vector<Revision>& kept) const {
  for (std::size_t i = 0; i < generations_.size(); ++i) {
    std::optional<Revision> newest;
    for (const Revision r : generations_[i].revisions) {
      if (r.main <= at) newest = r;
    }
    if (!newest) continue;
    const bool is_deletion = !is_last(i) && *newest == generations_[i].revisions.back();
    if (is_deletion && newest->main < at) continue;
    kept.push_back(*newest);
  }
}

}  // namespace orrery::mvcc
