#include "mvcc/bugs.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/switches/bugs.h"

namespace orrery::mvcc {

// Lets the bugs do to the index what none of its own functions would.
struct IndexInternals {
  static TreeIndex::Map& keys(TreeIndex& index) { return index.keys_; }
  static Sequence<Generation>& generations(KeyIndex& history) { return history.generations_; }
};

namespace {

// Returns the keys that have a tombstone at exactly `at`. Both bugs concern only those.
std::vector<IndexKey> keys_deleted_at(const TreeIndex& index, std::int64_t at) {
  std::vector<IndexKey> deleted;
  for (const auto& [key, history] : index.keys()) {
    const Sequence<Generation>& generations = history.generations();
    for (std::size_t i = 0; i + 1 < generations.size(); ++i) {
      if (generations[i].revisions.back().main != at) continue;
      deleted.push_back(key);
      break;
    }
  }
  return deleted;
}

void drop_generations_up_to(KeyIndex& history, std::int64_t at) {
  Sequence<Generation>& generations = IndexInternals::generations(history);
  while (generations.size() > 1 && generations.front().revisions.back().main <= at) {
    generations.drop_front(1);
  }
}

KeepSet without(const KeepSet& all, const KeepSet& overlooked) {
  std::vector<Revision> rest = all.sorted();
  std::erase_if(rest, [&](Revision revision) { return overlooked.contains(revision); });
  return KeepSet(std::move(rest));
}

bool drops_tombstones(const switches::BugSet& bugs) {
  return bugs.has(Bug::CompactDropsTombstoneAtRev);
}

}  // namespace

// etcd #18089. A compaction at 7 dropped all of [2, 5, 7t], since no read at 7 or later can find that key. But a watch
// may start at 7 too. It was accepted, found no record, and never told its client of the deletion.
void bug_drop_tombstones(TreeIndex& index, std::int64_t at) {
  for (const IndexKey& key : keys_deleted_at(index, at)) {
    drop_generations_up_to(*IndexInternals::keys(index).edit(key), at);
  }
}

// etcd #22376, which came with the fix for #18089. Compaction looked only at the first generation that it had to keep.
// In [[2, 4.0t][4.1]], a compaction at 4 now found the tombstone there, and never got to 4.1. So it deleted the record
// of the key's current value. The index still listed that record, and the next read made the member panic.
KeepSet bug_stop_at_first_survivor(TreeIndex& index, std::int64_t at) {
  std::vector<std::pair<IndexKey, KeyIndex>> recreated;
  std::vector<Revision> overlooked;
  for (const IndexKey& key : keys_deleted_at(index, at)) {
    const KeyIndex& history = *index.keys().find(key);
    std::vector<Revision> survivors;
    history.survivors(at, survivors);
    if (survivors.size() < 2) continue;
    overlooked.insert(overlooked.end(), survivors.begin() + 1, survivors.end());
    recreated.emplace_back(key, history);
  }
  const KeepSet kept = index.compact(at);
  // The generations that it never got to stay in the index as they were.
  for (const auto& [key, before] : recreated) {
    KeyIndex* history = IndexInternals::keys(index).edit(key);
    Sequence<Generation>& after = IndexInternals::generations(*history);
    const std::size_t dropped = before.generations().size() - after.size();
    for (std::size_t i = 1; i < after.size(); ++i)
      after.edit(i) = before.generations()[dropped + i];
  }
  return without(kept, KeepSet(std::move(overlooked)));
}

// The hash chose its records with the same code. With #18089 as well, no tombstone would be left to stop at.
KeepSet bug_overlook_recreated_keys(const Store& store, std::int64_t at) {
  const TreeIndex& index = store.index();
  if (drops_tombstones(store.rules().bugs)) return index.keep(at);
  std::vector<Revision> overlooked;
  for (const IndexKey& key : keys_deleted_at(index, at)) {
    if (const auto found = index.find(key, at)) overlooked.push_back(found->modified);
  }
  return without(index.keep(at), KeepSet(std::move(overlooked)));
}

}  // namespace orrery::mvcc
