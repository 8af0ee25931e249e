#include "mvcc/bugs.h"

#include <utility>
#include <vector>

#include "base/switches/bugs.h"

namespace orrery::mvcc {
namespace {

// With #18089 as well, no tombstone at `at` is left to stop at.
bool drops_tombstones(const switches::BugSet& bugs) {
  return bugs.has(Bug::CompactDropsTombstoneAtRev);
}

bool stops_at_tombstone(const Store& store, const KeyIndex& history, std::int64_t at) {
  const Sequence<Generation>& generations = history.generations();
  for (std::size_t i = 0; i + 1 < generations.size(); ++i) {
    if (generations[i].revisions.back().main == at) return !drops_tombstones(store.rules().bugs);
  }
  return false;
}

}  // namespace

// etcd #22376, which came with the fix for #18089. Compaction and the hash looked only at the first generation that
// they had to keep. In [[2, 4.0t][4.1]], they now found the tombstone at 4 there, and never got to 4.1.
KeepSet bug_overlook_recreated_keys(const Store& store, std::int64_t at) {
  std::vector<Revision> visible;
  for (const auto& [key, history] : store.index().keys()) {
    if (stops_at_tombstone(store, history, at)) continue;
    if (const auto found = history.find(at)) visible.push_back(found->modified);
  }
  return KeepSet(std::move(visible));
}

}  // namespace orrery::mvcc
