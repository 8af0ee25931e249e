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

}  // namespace

WatcherEvents::WatcherEvents(const Scene& scene, const WatcherLine& line, const WatcherOwner& owner,
                             std::span<const AcknowledgedWriteStatus> lost)
    : memory_(*scene.running(scene.member)),
      watcher_(*line.watcher),
      is_removed_(line.relevance == WatcherRelevance::Removed),
      watch_(is_removed_ ? nullptr : owner.watch) {
  const std::int64_t newest = newest_revision(memory_);
  // A synced watcher's minRev stays behind on a quiet key. It can be owed only the write that is being applied.
  const std::int64_t first =
      watcher_.place == watch::Place::Synced ? newest : newest - kScannedForOwed + 1;
  const std::optional<EventProgress> unsent = progress_of_unsent();
  for (std::int64_t at = std::max({first, watcher_.min_revision, std::int64_t{1}});
       unsent && at <= newest; ++at) {
    if (wants(at)) recent_[at] = *unsent;
  }
  for (const std::int64_t revision : held_revisions(memory_, line.watcher_key))
    recent_[revision] = EventProgress::Held;
  if (watch_ == nullptr) return;
  add_client_events(scene, owner.client);
  for (const AcknowledgedWriteStatus& write : lost) {
    const std::int64_t revision = write.event.kv.mod_revision;
    const bool is_due = knowledge_.began > 0 && revision >= knowledge_.began &&
                        revision <= newest &&
                        wants(write.event.kv, write.event.type == mvccpb::EventType::Delete);
    if (is_due && !has_received(*watch_, revision) &&
        recent_.try_emplace(revision, EventProgress::Missed).second)
      lost_revision_ = revision;
  }
}

std::optional<EventProgress> WatcherEvents::at(std::int64_t revision) const {
  if (const auto found = recent_.find(revision); found != recent_.end()) return found->second;
  if (watch_ != nullptr && has_received(*watch_, revision)) return EventProgress::Received;
  const bool is_read = revision <= knowledge_.read && revision < knowledge_.began;
  // Events arrive in order, so one that a later one has overtaken is lost.
  const bool is_passed =
      knowledge_.began > 0 && revision >= knowledge_.began && revision < last_received_;
  const bool is_unsent = revision >= watcher_.min_revision;
  if ((!is_read && !is_passed && !is_unsent) || !wants(revision)) return std::nullopt;
  if (is_unsent) return progress_of_unsent();
  return is_read ? EventProgress::Read : EventProgress::Missed;
}

// A watcher that its client has canceled is owed nothing.
std::optional<EventProgress> WatcherEvents::progress_of_unsent() const {
  if (is_removed_) return std::nullopt;
  return watcher_.place == watch::Place::Compacted ? EventProgress::Missed : EventProgress::Owed;
}

bool WatcherEvents::wants(const mvccpb::KeyValue& kv, bool is_deletion) const {
  return !(is_deletion ? watcher_.no_delete : watcher_.no_put) && watcher_.covers(kv.key);
}

bool WatcherEvents::wants(std::int64_t revision) const {
  return std::ranges::any_of(
      changes_of(memory_.backend, revision, kChangesOfARevision),
      [&](const mvccpb::KeyValue& kv) { return wants(kv, mvcc::is_tombstone(kv)); });
}

void WatcherEvents::add_client_events(const Scene& scene, std::uint32_t client) {
  for (const std::int64_t revision : revisions_under_way(scene.now, client, *watch_))
    recent_[revision] = EventProgress::UnderWay;
  const auto add = [&](const Sequence<rpc::WatchResponse>& responses, EventProgress progress) {
    const std::size_t count = responses.size();
    for (std::size_t i = count - std::min(count, kRecentResponses); i < count; ++i) {
      for (const mvccpb::Event& event : responses[i].events) {
        recent_.try_emplace(event.kv.mod_revision, progress);
        if (progress == EventProgress::Received) last_received_ = event.kv.mod_revision;
      }
    }
  };
  add(watch_->unread, EventProgress::UnderWay);
  add(watch_->buffered, EventProgress::UnderWay);
  add(watch_->responses, EventProgress::Received);
  knowledge_ = knowledge_of(scene.now, client, *watch_);
  for (const std::int64_t revision : knowledge_.missed) recent_[revision] = EventProgress::Missed;
}

}  // namespace orrery::scene
