#include "gui/scene/debugger/watcher_events.h"

#include <algorithm>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/queries/entry_effects.h"

namespace orrery::scene {
namespace {

// A frame must not take longer as the run grows.
constexpr std::int64_t kScannedForOwed = 48;      // revisions
constexpr std::size_t kRecentResponses = 48;      // of each of the client's lists
constexpr std::size_t kChangesOfARevision = 128;  // etcd's default limit on a transaction

std::int64_t revision_of_event(const mvccpb::Event& event) {
  return event.kv.mod_revision;
}

}  // namespace

WatcherEvents::WatcherEvents(const Scene& scene, const WatcherLine& line, const WatcherOwner& owner)
    : memory_(*scene.running(scene.member)),
      watcher_(*line.watcher),
      watch_(line.relevance == WatcherRelevance::Removed ? nullptr : owner.watch),
      first_needed_(std::max<std::int64_t>(1, line.watcher->min_revision)) {
  const std::int64_t newest = newest_revision(memory_);
  const bool is_synced = watcher_.place == watch::Place::Synced;
  // A synced watcher's minRev stays behind on a quiet key. It can be owed only the write that is being applied.
  const std::int64_t first =
      std::max(first_needed_, is_synced ? newest : newest - kScannedForOwed + 1);
  for (std::int64_t revision = first; revision <= newest; ++revision) {
    if (is_owed(revision)) recent_[revision] = EventProgress::Owed;
  }
  const bool is_all = is_synced || first == first_needed_;
  add_held_events(line.watcher_key);
  if (is_all) owed_count_ = recent_.size();
  if (watch_ == nullptr) return;
  for (const std::int64_t revision : revisions_under_way(scene.now, owner.client, *watch_))
    recent_[revision] = EventProgress::UnderWay;
  add_received_events();
}

std::optional<EventProgress> WatcherEvents::at(std::int64_t revision) const {
  if (const auto found = recent_.find(revision); found != recent_.end()) return found->second;
  if (is_owed(revision)) return EventProgress::Owed;
  return was_received(revision) ? std::optional(EventProgress::Received) : std::nullopt;
}

bool WatcherEvents::is_owed(std::int64_t revision) const {
  if (revision < watcher_.min_revision) return false;
  return std::ranges::any_of(
      changes_of(memory_.backend, revision, kChangesOfARevision), [&](const mvccpb::KeyValue& kv) {
        const bool is_unwanted = mvcc::is_tombstone(kv) ? watcher_.no_delete : watcher_.no_put;
        return !is_unwanted && watcher_.covers(kv.key);
      });
}

// Responses without events lie between the others, so the search steps back to one that has some.
bool WatcherEvents::was_received(std::int64_t revision) const {
  if (watch_ == nullptr) return false;
  const Sequence<rpc::WatchResponse>& all = watch_->responses;
  for (std::size_t low = 0, high = all.size(); low < high;) {
    const std::size_t middle = (low + high) / 2;
    std::size_t at = middle;
    while (at > low && all[at].events.empty()) --at;
    const auto& events = all[at].events;
    if (std::ranges::contains(events, revision, revision_of_event)) return true;
    if (!events.empty() && revision_of_event(events.back()) > revision) {
      high = at;
    } else {
      low = middle + 1;
    }
  }
  return false;
}

void WatcherEvents::add_held_events(watch::WatcherKey who) {
  const auto add = [&](const watch::VictimBatch& batch) {
    const watch::VictimEntry* held = batch.find(who);
    if (held == nullptr) return;
    for (const mvccpb::Event& event : *held->events) {
      recent_[revision_of_event(event)] = EventProgress::Owed;
      first_needed_ = std::min(first_needed_, revision_of_event(event));
    }
  };
  const watch::VictimRound& round = memory_.victims.round;
  for (const watch::VictimBatch& batch : memory_.watches.victims()) add(batch);
  for (const watch::VictimBatch& batch : round.later) add(batch);
  add(round.to_try);
  add(round.failed);
}

void WatcherEvents::add_received_events() {
  const auto add = [&](const Sequence<rpc::WatchResponse>& responses, EventProgress progress) {
    const std::size_t count = responses.size();
    for (std::size_t i = count - std::min(count, kRecentResponses); i < count; ++i) {
      for (const mvccpb::Event& event : responses[i].events)
        recent_.try_emplace(revision_of_event(event), progress);
    }
  };
  add(watch_->unread, EventProgress::UnderWay);
  add(watch_->buffered, EventProgress::UnderWay);
  add(watch_->responses, EventProgress::Received);
}

}  // namespace orrery::scene
