#include "gui/scene/debugger/single_key_map.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/debugger/watcher_list.h"

namespace orrery::scene {
namespace {

struct SingleKey {
  watch::WatcherKey watcher_key;
  const watch::Watcher* watcher = nullptr;
  bool matches = false;
  Highlight highlight = {};

  int rank() const {
    if (matches) return 0;
    if (highlight.touched) return 1;
    if (highlight.related) return 2;
    return 3;
  }
};

// The first `max_count` single-key watchers of the group by rank.
std::vector<SingleKey> single_keys(const Scene& scene, const TreeLookup& lookup,
                                   const SelectionLinks& links, std::size_t max_count) {
  const watch::WatcherMap& watchers = scene.running(scene.member)->watches.watchers();
  const server::VolatileState* before = scene.running_before(scene.member);
  const watch::Place place = lookup.is_unsynced ? watch::Place::Unsynced : watch::Place::Synced;
  const bool has_lookup = lookup.source != TreeLookup::Source::None;
  std::vector<SingleKey> out;
  const auto offer = [&](watch::WatcherKey watcher_key, const watch::Watcher* old,
                         const watch::Watcher* now) {
    if (now == nullptr || now->place != place || !now->is_single()) return;
    if (std::ranges::find(out, watcher_key, &SingleKey::watcher_key) != out.end()) return;
    const SingleKey one{watcher_key,
                        now,
                        has_lookup && now->key == lookup.key,
                        {.touched = old == nullptr || old->place != place,
                         .related = links.has_watcher(watcher_key, *now)}};
    out.insert(std::ranges::upper_bound(out, one.rank(), {}, &SingleKey::rank), one);
    if (out.size() > max_count) out.pop_back();
  };
  const auto offer_unchanged = [&](watch::WatcherKey watcher_key) {
    offer(watcher_key, watchers.find(watcher_key), watchers.find(watcher_key));
  };
  const watch::WatcherMap none;
  difference(before == nullptr ? none : before->watches.watchers(), watchers, offer);
  if (has_lookup) lookup.group->watchers_for(lookup.key, offer_unchanged);
  if (links.watcher) offer_unchanged(*links.watcher);
  for (const Blob& key : links.keys) lookup.group->watchers_for(key, offer_unchanged);
  for (const auto& [watcher_key, watcher] : watchers) {
    if (out.size() == max_count) break;
    offer(watcher_key, &watcher, &watcher);
  }
  return out;
}

}  // namespace

void draw_single_key_map(Canvas& canvas, const Scene& scene, const Rect& area,
                         const TreeLookup& lookup, const SelectionLinks& links,
                         BytesView tree_prefix) {
  const double pitch = canvas.px(16);
  const auto max_count = static_cast<std::size_t>(std::max(1.0, area.height() / pitch - 1));
  std::uint64_t total = lookup.group->size();
  for (const RangeTree::Entry& entry : *lookup.tree) total -= entry.value.size();
  const std::vector<SingleKey> singles =
      single_keys(scene, lookup, links, std::min<std::uint64_t>(max_count, total));
  Rect line(area.left(), area.top(), area.width(), pitch);
  const std::string title = text("single-key map: {}", with_commas(total));
  canvas.write(line, title, Color::Muted, Face::SmallStrong);
  canvas.picture().item(
      {.area = line, .name = title + ". Watchers of one key are in a hash map, not in the tree."});
  std::vector<BytesView> keys;
  keys.reserve(singles.size());
  for (const SingleKey& one : singles) keys.push_back(one.watcher->key.view());
  // The footer names the tree's prefix, so no other may be left out without a sign.
  const bool is_under = std::ranges::all_of(keys, [&](BytesView key) {
    return key.size() > tree_prefix.size() && key.starts_with(tree_prefix);
  });
  const BytesView prefix = is_under ? tree_prefix : BytesView();
  std::vector<std::string> texts;
  texts.reserve(keys.size());
  for (const BytesView key : keys) texts.push_back(key_text(key.substr(prefix.size())));
  WatcherOwners owners(scene.now, scene.member);
  double names = 0;
  for (const SingleKey& one : singles) {
    names =
        std::max(names, canvas.text_width(owners.find(one.watcher_key).name, Face::SmallStrong));
  }
  names = std::min(names + canvas.px(4), area.width() / 2);
  texts = distinct_labels(
      texts, {*scene.metrics.measurer, Face::MonoSmall, area.width() - names - canvas.px(6)});
  for (std::size_t i = 0; i < singles.size(); ++i) {
    const SingleKey& one = singles[i];
    const std::string name = owners.find(one.watcher_key).name;
    line.translate(0, pitch);
    canvas.picture().round(line.adjusted(-canvas.px(3), 0, 0, -1),
                           one.matches ? kTouchedTint : one.highlight.tint());
    canvas.write(line.adjusted(0, 0, -names, 0), texts[i], Color::Text, Face::MonoSmall);
    canvas.write(Rect(line.right() - names, line.top(), names - canvas.px(2), pitch), name,
                 one.matches ? Color::Accent : Color::Muted, Face::SmallStrong, Align::Right);
    canvas.picture().item(
        {.area = line.adjusted(-canvas.px(3), 1, 0, -1),
         .name = text("{} watches the single key {}{}{}", name, key_text(one.watcher->key),
                      one.matches ? "; it matches" : "", one.highlight.suffix()),
         .ref = {.kind = Ref::Kind::Watcher,
                 .member = scene.member,
                 .text = watch::to_text(one.watcher_key)}});
  }
}

}  // namespace orrery::scene
