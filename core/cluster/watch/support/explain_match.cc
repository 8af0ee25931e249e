//   from: etcd server/storage/mvcc/watcher_group.go (newWatcherBatch), whose tests it repeats with their reasons
#include "watch/support/explain_match.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::watch {
namespace {

// At most this many matching or non-matching watchers are listed.
constexpr std::size_t kMaxNotifiedShown = 24;
constexpr std::size_t kLeftAloneShown = 8;

void count_rest(std::vector<std::string>& out, std::size_t all, std::size_t shown,
                std::string_view what) {
  if (all > shown) out.push_back(text("{} more that were {}", all - shown, what));
}

}  // namespace

Match explain_match(const Watcher& watcher, const Event& event) {
  const std::int64_t revision = event.kv.mod_revision;
  /// Go on only if the event's key is in the watcher's range.
  if (!watcher.covers(event.kv.key)) {
    return {Admission::OtherKey,
            text("{} is not in {}", quoted(event.kv.key), range_text(watcher))};
  }
  /// Go on only if the watcher has not seen the revision yet.
  if (watcher.min_revision > revision) {
    return {Admission::BelowMinRevision, text("minRev {} > {}", watcher.min_revision, revision)};
  }
  /// Go on only if no filter of the watcher drops the event.
  if (watcher.filters_out(event)) {
    return {Admission::Filtered, event.type == EventType::Put
                                     ? "the watch has the filter NOPUT"
                                     : "the watch has the filter NODELETE"};
  }
  return {Admission::Accepted, text("{} is in {} and minRev {} <= {}", quoted(event.kv.key),
                                    range_text(watcher), watcher.min_revision, revision)};
}

EventVerdicts verdicts_of(const WatchStore& store, const Event& event) {
  EventVerdicts out;
  std::vector<WatcherKey> candidates;
  const MatchCost cost = store.synced().watchers_for(
      event.kv.key, [&](WatcherKey watcher_key) { candidates.push_back(watcher_key); });
  std::ranges::sort(candidates);
  out.tree_nodes =
      store.synced().ranges().stab(event.kv.key, [](const Interval&, const WatcherKeySet&) {});
  out.map_entries = cost.looked_at - out.tree_nodes;
  out.naive = cost.naive_scanned;
  for (const auto& [watcher_key, watcher] : store.watchers()) {
    out.verdicts.push_back({.watcher_key = watcher_key,
                            .place = watcher.place,
                            .match = explain_match(watcher, event),
                            .is_candidate = std::ranges::binary_search(candidates, watcher_key)});
  }
  return out;
}

std::vector<std::string> lines_of(const EventVerdicts& verdicts, const WatchStore& store) {
  std::vector<std::string> out;
  std::size_t notified = 0;
  std::size_t left_alone = 0;
  for (const WatcherVerdict& one : verdicts.verdicts) {
    const bool concerned = one.is_candidate || one.match.accepted();
    if (concerned ? ++notified > kMaxNotifiedShown : ++left_alone > kLeftAloneShown) continue;
    const Watcher* watcher = store.find(one.watcher_key);
    out.push_back(text("{} {} {}: {}, {}{}", to_text(one.watcher_key),
                       watcher == nullptr ? "" : range_text(*watcher), to_text(one.place),
                       one.match.accepted() ? "accepted" : "rejected", one.match.reason,
                       one.is_candidate ? "" : " (not asked)"));
  }
  count_rest(out, notified, kMaxNotifiedShown, "asked");
  count_rest(out, left_alone, kLeftAloneShown, "not asked");
  out.push_back(text("looked at {} node(s) of the tree and {} of the map; a scan asks {}",
                     verdicts.tree_nodes, count_text(verdicts.map_entries, "entry", "entries"),
                     verdicts.naive));
  return out;
}

}  // namespace orrery::watch
