// Checks each WatchStore invariant against every watcher.
#include "watch/support/invariants.h"

#include "base/text.h"

namespace orrery::watch {

namespace {

std::uint64_t batches_with(const WatchStore& store, WatcherKey watcher_key) {
  std::uint64_t count = 0;
  for (const VictimBatch& batch : store.victims()) count += batch.contains(watcher_key) ? 1U : 0U;
  return count;
}

void check_place(const WatchStore& store, WatcherKey watcher_key, const Watcher& watcher,
                 Violations& out) {
  const bool synced = store.synced().has(watcher_key, watcher);
  const bool unsynced = store.unsynced().has(watcher_key, watcher);
  const std::uint64_t batches = batches_with(store, watcher_key);
  const bool holds = synced == (watcher.place == Place::Synced) &&
                     unsynced == (watcher.place == Place::Unsynced) &&
                     batches == (watcher.place == Place::Victim ? 1U : 0U);
  if (holds) return;
  out.push_back({"a watcher is in exactly one place",
                 text("{} is marked as {}, which does not match where it is listed (in the synced "
                      "group: {}, in the unsynced group: {}, victim batches: {})",
                      to_text(watcher_key), to_text(watcher.place), synced, unsynced, batches)});
}

void check_watcher(const WatchStore& store, WatcherKey watcher_key, const Watcher& watcher,
                   std::int64_t current, Violations& out) {
  check_place(store, watcher_key, watcher, out);
  if (watcher.place == Place::Unsynced && watcher.min_revision > current && !watcher.restore) {
    out.push_back({"an unsynced watcher has a past to read",
                   text("{} is unsynced with minRev {} at revision {}", to_text(watcher_key),
                        watcher.min_revision, current)});
  }
  if (watcher.min_revision < watcher.start_revision) {
    out.push_back({"minRev is never below the start revision",
                   text("{} has start revision {} and minRev {}", to_text(watcher_key),
                        watcher.start_revision, watcher.min_revision)});
  }
  if (watcher.restore && watcher.place != Place::Unsynced) {
    out.push_back({"only an unsynced watcher is marked as restored", to_text(watcher_key)});
  }
  if (!store.streams().contains(watcher_key.stream)) {
    out.push_back({"a watcher's stream is open", to_text(watcher_key)});
  }
  if (store.turns().contains(watcher_key) != (watcher.place == Place::Unsynced)) {
    out.push_back({"an unsynced watcher, and nobody else, has a turn", to_text(watcher_key)});
  }
}

std::uint64_t watchers_in(const WatchStore& store, Place place) {
  std::uint64_t count = 0;
  for (const auto& [watcher_key, watcher] : store.watchers())
    count += watcher.place == place ? 1U : 0U;
  return count;
}

// Every watcher in this state is in the group, and the counts match, so the group has no others.
void check_group(const WatcherGroup& group, std::uint64_t expected, const char* name,
                 Violations& out) {
  std::uint64_t indexed = 0;
  for (const auto& [key, watchers] : group.singles()) indexed += watchers.size();
  for (const auto& [range, watchers] : group.ranges()) indexed += watchers.size();
  if (group.size() != expected || indexed != expected) {
    out.push_back({"a group holds the watchers of its place",
                   text("{}: {} watchers are in this state, but the group counts {} and its key "
                        "map and interval tree hold {}",
                        name, expected, group.size(), indexed)});
  }
  for (const std::string& broken : violations(group.ranges())) {
    out.push_back({"the interval tree is a valid one", text("{}: {}", name, broken)});
  }
}

}  // namespace

Violations violations(const WatchStore& store, std::int64_t current_revision) {
  Violations out;
  for (const auto& [watcher_key, watcher] : store.watchers()) {
    check_watcher(store, watcher_key, watcher, current_revision, out);
  }
  check_group(store.synced(), watchers_in(store, Place::Synced), "synced", out);
  check_group(store.unsynced(), watchers_in(store, Place::Unsynced), "unsynced", out);
  if (store.turns().size() != store.unsynced().size()) {
    out.push_back({"an unsynced watcher, and nobody else, has a turn",
                   text("{} watchers are in the catch-up queue, but {} are unsynced",
                        store.turns().size(), store.unsynced().size())});
  }
  for (const VictimBatch& batch : store.victims()) {
    for (const auto& [watcher_key, entry] : batch) {
      if (store.find(watcher_key) == nullptr) {
        out.push_back({"a victim batch holds known watchers", to_text(watcher_key)});
      }
    }
  }
  for (const auto& [stream, half] : store.streams()) {
    if (half.events.used() > half.events.slots()) {
      out.push_back({"an event channel holds at most its slots",
                     text("the event channel of stream s{} uses {} slots, but has only {}",
                          stream.value(), half.events.used(), half.events.slots())});
    }
  }
  return out;
}

}  // namespace orrery::watch
