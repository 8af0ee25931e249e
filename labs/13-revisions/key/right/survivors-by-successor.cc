// Another design: keeps a revision unless its generation replaces it in time.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  for (std::size_t i = 0; i < generations_.size(); ++i) {
    const auto& revisions = generations_[i].revisions;
    for (std::size_t k = 0; k < revisions.size() && revisions[k].main <= at; ++k) {
      const bool has_next = k + 1 < revisions.size();
      if (has_next && revisions[k + 1].main <= at) continue;
      if (has_next || is_last(i) || revisions[k].main == at) kept.push_back(revisions[k]);
    }
  }
}

}  // namespace orrery::mvcc
