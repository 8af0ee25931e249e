// Answers the debugger's questions about the index. The store itself needs none of this.
#include "base/text.h"
#include "mvcc/store.h"

namespace orrery::mvcc {

std::vector<Revision> KeyIndex::since(std::int64_t from) const {
  std::vector<Revision> out;
  for (const Generation& generation : generations_) {
    for (const Revision revision : generation.revisions) {
      if (revision.main < from) continue;
      if (!out.empty() && out.back().main == revision.main) out.pop_back();
      out.push_back(revision);
    }
  }
  return out;
}

std::size_t KeyIndex::revision_count() const {
  std::size_t count = 0;
  for (const Generation& generation : generations_) count += generation.revisions.size();
  return count;
}

std::string to_text(const KeyIndex& index) {
  const auto number = [](Revision revision) {
    return revision.sub == 0 ? text("{}", revision.main) : to_text(revision);
  };
  std::string out = "[";
  const auto& generations = index.generations();
  for (std::size_t g = 0; g < generations.size(); ++g) {
    out += '[';
    const auto& revisions = generations[g].revisions;
    for (std::size_t i = 0; i < revisions.size(); ++i) {
      const bool closes = g + 1 < generations.size() && i + 1 == revisions.size();
      out += (i == 0 ? "" : ", ") + number(revisions[i]) + (closes ? "t" : "");
    }
    out += ']';
  }
  return out + "]";
}

KeepSet Store::preview_compaction(const Blob& key, std::int64_t at) const {
  const KeyIndex* history = index_.find_key(key);
  if (history == nullptr) return {};
  Store only_this_key(rules_);
  only_this_key.index_ = TreeIndex::from_sorted({{IndexKey(key), *history}});
  CompactionJob job;
  job.revision = at;
  only_this_key.compact_index(job);
  return job.keep;
}

}  // namespace orrery::mvcc
