#include "mvcc/tree_index.h"

#include <utility>

namespace orrery::mvcc {
namespace {

// Calls visit(key, history) for each key of the interval, in order.
template <class Visit>
void visit_keys(const TreeIndex::Map& keys, const KeyInterval& interval, Visit&& visit) {
  for (auto it = keys.lower_bound(KeyQuery(interval.key)); it != keys.end(); ++it) {
    if (interval.is_beyond(it->first)) return;
    visit(it->first, it->second);
    if (interval.kind == KeyInterval::Kind::Single) return;
  }
}

}  // namespace

TreeIndex TreeIndex::from_sorted(std::vector<Map::value_type> keys) {
  TreeIndex index;
  index.keys_ = Map::from_sorted(std::move(keys));
  return index;
}

// ---- One key

void TreeIndex::put(const Blob& key, Revision revision) {
  keys_.at_or_new(IndexKey(key)).put(revision);
}

bool TreeIndex::tombstone(const Blob& key, Revision revision) {
  KeyIndex* history = keys_.edit(KeyQuery(key));
  return history != nullptr && history->tombstone(revision);
}

std::optional<KeyIndex::Found> TreeIndex::latest(BytesView key) const {
  const KeyIndex* history = find_key(key);
  return history == nullptr ? std::nullopt : history->latest();
}

std::optional<KeyIndex::Found> TreeIndex::find(BytesView key, std::int64_t at) const {
  const KeyIndex* history = find_key(key);
  /// Go on only if the key is in the key index.
  if (history == nullptr) return std::nullopt;
  return history->find(at);
}

// ---- A range of keys

// The walk goes on beyond the limit, because the client is also told how many keys the whole range has.
TreeIndex::Hits TreeIndex::range(const KeyInterval& interval, std::int64_t at,
                                 std::int64_t limit) const {
  Hits out;
  visit_keys(keys_, interval, [&](const IndexKey& key, const KeyIndex& history) {
    const std::optional<KeyIndex::Found> found = history.find(at);
    if (!found) return;
    ++out.total;
    if (limit <= 0 || out.total <= limit) out.hits.push_back({key.blob(), found->modified});
  });
  return out;
}

std::int64_t TreeIndex::count(const KeyInterval& interval, std::int64_t at) const {
  std::int64_t total = 0;
  visit_keys(keys_, interval, [&](const IndexKey& /*key*/, const KeyIndex& history) {
    if (history.find(at)) ++total;
  });
  return total;
}

// ---- All keys

// The first pass only reads. The second edits just the keys that may have something to drop, because an edited key can
// no longer be shared with the simulator's earlier copies of the store.
KeepSet TreeIndex::compact(std::int64_t at) {
  std::vector<Revision> kept;
  std::vector<std::size_t> to_compact;  // positions in the map
  std::size_t position = 0;
  for (const auto& [key, history] : keys_) {
    history.survivors(at, kept);
    if (!history.is_single_put()) to_compact.push_back(position);
    ++position;
  }
  std::vector<IndexKey> forgotten;
  keys_.edit_each(to_compact, [&](const IndexKey& key, KeyIndex& history) {
    history.compact(at);
    if (history.is_empty()) forgotten.push_back(key);
  });
  for (const IndexKey& key : forgotten) keys_.erase(key);
  return KeepSet(std::move(kept));
}

KeepSet TreeIndex::keep(std::int64_t at) const {
  std::vector<Revision> visible;
  for (const auto& [key, history] : keys_) {
    if (const auto found = history.find(at)) visible.push_back(found->modified);
  }
  return KeepSet(std::move(visible));
}

}  // namespace orrery::mvcc
