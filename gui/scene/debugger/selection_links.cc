#include "gui/scene/debugger/selection_links.h"

#include <algorithm>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kLinkedKeys = 16;  // of one revision

void link_entry(const server::VolatileState& memory, std::uint64_t index, SelectionLinks& out) {
  out.entry = index;
  out.revision = revision_of_entry(memory, index);
  if (out.revision != 0) {
    for (const auto& change : changes_of(memory.backend, out.revision, kLinkedKeys)) {
      out.keys.push_back(change.key);
    }
    return;
  }
  // An entry that has not been applied, or was refused, still names the keys that it is about.
  const raftpb::Entry* entry = entry_at(&memory, index);
  const auto request = entry == nullptr ? std::nullopt : request_in(*entry);
  if (!request) return;
  for (const Interval& range : written_ranges(request->request)) {
    if (out.keys.size() < kLinkedKeys) out.keys.push_back(range.begin);
  }
}

void link_watcher(const server::VolatileState& memory, const Ref& ref, SelectionLinks& out) {
  const auto watcher_key = parse_watcher_key(ref.text);
  const watch::Watcher* watcher = watcher_key ? memory.watches.find(*watcher_key) : nullptr;
  if (watcher == nullptr) return;
  if (ref.number != kWholeRange) out.watcher = watcher_key;
  const Interval range = interval_of(watcher->key, watcher->range_end);
  const mvcc::TreeIndex::Map& keys = memory.store.index().keys();
  auto at = keys.lower_bound(mvcc::KeyQuery(range.begin));
  for (; at != keys.end() && range.holds(at->first.view()); ++at) {
    if (at->second.modified().main <= out.revision) continue;
    out.revision = at->second.modified().main;
    out.keys = {at->first.blob()};
  }
  out.range = range;
  if (out.revision != 0) out.entry = entry_of_revision(memory, out.revision);
}

}  // namespace

bool SelectionLinks::has_key(BytesView key) const {
  if (range) return range->holds(key);
  return std::ranges::any_of(keys, [&](const Blob& one) { return one.view() == key; });
}

bool SelectionLinks::has_watcher(watch::WatcherKey watcher_key, const watch::Watcher& one) const {
  if (watcher) return watcher_key == *watcher;
  if (range) return one.key == range->begin && interval_of(one.key, one.range_end) == *range;
  return std::ranges::any_of(keys, [&](const Blob& key) { return one.covers(key); });
}

SelectionLinks link_selection(const Scene& scene) {
  SelectionLinks out;
  const Ref& ref = scene.selected;
  const server::VolatileState* owner = sim::find_running(scene.now, ref.member);
  const server::VolatileState* shown = sim::find_running(scene.now, scene.member);
  if (ref.kind == Ref::Kind::Entry || (ref.kind == Ref::Kind::Request && ref.number != 0)) {
    out.entry = ref.number;
    if (shown != nullptr) link_entry(*shown, ref.number, out);
    return out;
  }
  if (ref.kind == Ref::Kind::Revision) {
    out.revision = static_cast<std::int64_t>(ref.number);
    if (!ref.text.empty()) out.keys = {Blob(ref.text)};
    if (owner != nullptr) out.entry = entry_of_revision(*owner, out.revision);
  } else if (ref.kind == Ref::Kind::Lease && owner != nullptr) {
    const LeaseId id(static_cast<std::int64_t>(ref.number));
    if (owner->lessor.find(id) != nullptr) out.keys = owner->lessor.keys_of(id);
    out.keys.resize(std::min(out.keys.size(), kLinkedKeys));
  } else if (ref.kind == Ref::Kind::Watcher && owner != nullptr) {
    link_watcher(*owner, ref, out);
  }
  // Watcher ids belong to one member, and members that have diverged number their revisions differently.
  if (shown != owner) out.watcher.reset();
  if (shown != owner && shown != nullptr && out.entry != 0) {
    out.revision = revision_of_entry(*shown, out.entry);
  }
  return out;
}

std::optional<watch::WatcherKey> watcher_of_sentence(const Scene& scene) {
  if (scene.comparison != nullptr && scene.comparison->watcher) return scene.comparison->watcher;
  const narration::NamedItem* named = scene.evidence.find(narration::NamedItem::Kind::Watcher);
  const server::VolatileState* shown = scene.running(scene.member);
  if (named == nullptr || named->member != scene.member || shown == nullptr) return std::nullopt;
  const auto watcher_key = parse_watcher_key(named->text);
  return watcher_key && shown->watches.find(*watcher_key) != nullptr ? watcher_key : std::nullopt;
}

}  // namespace orrery::scene
