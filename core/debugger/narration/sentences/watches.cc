// Sentences for watchers as they move between synced, unsynced and victims, and for the end of a ReadIndex round.
#include "base/strings/plural.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "narration/state_change.h"
#include "narration/watcher_owners.h"

namespace orrery::narration {
namespace {

using server::LaneKind;
using watch::Place;
using watch::Watcher;
using watch::WatcherKey;

// Returns the watcher that the step tried to send to, if any.
std::optional<WatcherKey> served(const StepScene& s) {
  if (!s.runs() || s.lane == nullptr) return std::nullopt;
  if (s.on_lane(LaneKind::Apply) && s.was->apply.phase == server::ApplyLane::Phase::SendWatch) {
    return s.was->apply.notify.sends.front().who;
  }
  if (s.on_lane(LaneKind::SyncWatchers) && s.was->sync.phase == server::SyncLane::Phase::Send) {
    const watch::SyncRound& round = s.was->sync.round;
    return round.notices.empty() ? round.sends.front().who : round.notices.front();
  }
  const bool retries =
      s.on_lane(LaneKind::SyncVictims) && s.was->victims.phase == server::VictimLane::Phase::Retry;
  return retries ? std::optional(s.was->victims.round.to_try.begin()->first) : std::nullopt;
}

// Sets {c} to the watcher's client, {w} to its name, and {watcher} for the evidence. Returns false if there is no
// watcher.
bool names_owner(const StepScene& s, const std::optional<WatcherKey>& watcher_key,
                 SentenceValues& v) {
  if (!watcher_key) return false;
  const server::StreamLane* stream = s.is->streams.find(watcher_key->stream.value());
  const std::string client = stream == nullptr ? "a client" : server::to_text(stream->client);
  const WatcherOwner owner = WatcherOwners(s.after, s.member).find(*watcher_key);
  v.set("c", client);
  v.set("w", client + "'s watcher" + (owner.is_named ? " " + cut(owner.name) : ""));
  v.set("watcher", watch::to_text(*watcher_key));
  if (stream != nullptr) v.about().client = stream->client.no;
  return true;
}

// Returns the batch that the step put into the watcher's channel, or null.
const watch::WatchBatch* batch_put(const StepScene& s, WatcherKey watcher_key) {
  const auto* was = s.was->watches.streams().find(watcher_key.stream);
  const auto* is = s.is->watches.streams().find(watcher_key.stream);
  if (was == nullptr || is == nullptr || is->events.used() <= was->events.used()) return nullptr;
  return &is->events.queue().back();
}

bool moved(const StepScene& s, WatcherKey watcher_key, Place to) {
  const Watcher* was = s.was->watches.find(watcher_key);
  const Watcher* is = s.is->watches.find(watcher_key);
  return is != nullptr && is->place == to && (was == nullptr || was->place != to);
}

// Sets {group} to the group that the watcher was in before the step.
bool names_old_group(const StepScene& s, WatcherKey watcher_key, SentenceValues& v) {
  const Watcher* was = s.was->watches.find(watcher_key);
  if (was == nullptr) return false;
  v.set("group", std::string(group_name(was->place)));
  return true;
}

// Returns the watcher that the step created, or null.
const Watcher* begun(const StepScene& s, SentenceValues& v) {
  if (!s.runs_on(LaneKind::StreamRecv)) return nullptr;
  if (s.is->watches.watchers().size() <= s.was->watches.watchers().size()) return nullptr;
  const server::StreamLane* stream = s.is->streams.find(s.lane->no);
  if (stream == nullptr || !stream->stream.unsent) return nullptr;
  const WatcherKey watcher_key{watch::StreamId(s.lane->no), stream->stream.unsent->watch_id};
  const Watcher* watcher = s.is->watches.find(watcher_key);
  if (watcher == nullptr) return nullptr;
  names_owner(s, watcher_key, v);
  v.set("keys", describe_range(watcher->key, watcher->range_end));
  v.set("rev", watcher->start_revision);
  return watcher;
}

// Returns a victim that the step moved into this group, if any.
std::optional<WatcherKey> settled(const StepScene& s, Place place) {
  const bool settles =
      s.runs_on(LaneKind::SyncVictims) && s.was->victims.phase == server::VictimLane::Phase::Settle;
  if (!settles) return std::nullopt;
  for (const auto& [watcher_key, entry] : s.was->victims.round.delivered) {
    if (moved(s, watcher_key, place)) return watcher_key;
  }
  return std::nullopt;
}

bool watcher_behind(const StepScene& s, SentenceValues& v) {
  const Watcher* one = begun(s, v);
  return one != nullptr && one->place == Place::Unsynced;
}

bool watcher_from_revision(const StepScene& s, SentenceValues& v) {
  const Watcher* one = begun(s, v);
  return one != nullptr && one->start_revision != 0;
}

bool watcher_from_now(const StepScene& s, SentenceValues& v) {
  return begun(s, v) != nullptr;
}

bool events_ready(const StepScene& s, SentenceValues& v) {
  const auto watcher_key = served(s);
  const watch::WatchBatch* batch = watcher_key ? batch_put(s, *watcher_key) : nullptr;
  if (batch == nullptr || batch->events->empty()) return false;
  v.set("rev", batch->events->back().kv.mod_revision);
  return names_owner(s, watcher_key, v);
}

// A write notifies synced watchers before it publishes its revision to readers.
bool events_ready_first(const StepScene& s, SentenceValues& v) {
  if (!events_ready(s, v)) return false;
  return batch_put(s, *served(s))->events->back().kv.mod_revision > s.is->store.current_revision();
}

bool becomes_victim(const StepScene& s, SentenceValues& v) {
  const auto watcher_key = served(s);
  return names_owner(s, watcher_key, v) && moved(s, *watcher_key, Place::Victim) &&
         names_old_group(s, *watcher_key, v);
}

bool caught_up(const StepScene& s, SentenceValues& v) {
  const auto sent = served(s);
  const auto watcher_key =
      sent && moved(s, *sent, Place::Synced) ? sent : settled(s, Place::Synced);
  return names_owner(s, watcher_key, v) && names_old_group(s, *watcher_key, v);
}

bool missed_meanwhile(const StepScene& s, SentenceValues& v) {
  return names_owner(s, settled(s, Place::Unsynced), v);
}

bool wants_compacted(const StepScene& s, SentenceValues& v) {
  const auto watcher_key = served(s);
  if (!names_owner(s, watcher_key, v) || !moved(s, *watcher_key, Place::Compacted)) return false;
  v.set("rev", s.is->watches.find(*watcher_key)->min_revision);
  return true;
}

// -- reads

std::string readers(const StepScene& s) {
  const auto& round = s.was->read.round;
  if (round.size() != 1) return count_text(round.size(), "reader");
  const server::HandlerLane* handler = s.was->handlers.find(round.front());
  const bool own = handler == nullptr || handler->client.no == 0;
  return own ? "its own read" : server::to_text(handler->client);
}

bool ends_round(const StepScene& s, SentenceValues& v) {
  if (!s.runs_on(LaneKind::Read) || s.was->read.phase != server::ReadLane::Phase::Release) {
    return false;
  }
  v.set("who", readers(s));
  v.set("last", s.was->read.index);
  if (s.was->read.error) v.set("reason", describe_error(*s.was->read.error));
  return true;
}

bool releases_readers(const StepScene& s, SentenceValues& v) {
  return ends_round(s, v) && !s.was->read.error && s.was->applied >= s.was->read.index;
}

// Only a member whose safety rule is switched off does this.
bool releases_readers_early(const StepScene& s, SentenceValues& v) {
  return ends_round(s, v) && !s.was->read.error && s.was->applied < s.was->read.index;
}

bool refuses_readers(const StepScene& s, SentenceValues& v) {
  return ends_round(s, v) && s.was->read.error;
}

}  // namespace

constexpr auto kWatchOutcomeRows = std::to_array<SentenceTemplate>({
    {"watcher-behind", kStory, kNeutral, watcher_behind,
     "{n} creates an unsynced watcher on {keys} for {c}, from revision {rev}.",
     "{c} asked to start at revision {rev}, which is already in the store's history.",
     "An unsynced watcher is behind: it catches up from the store's history."},
    otherwise({"watcher-from", kStory, kNeutral, watcher_from_revision,
               "{n} creates a synced watcher on {keys} for {c}, from revision {rev}.",
               "{c} asked to start at a revision that has not been written yet.",
               "A synced watcher is up to date: it is notified as part of each write."}),
    otherwise({"watcher-from-now", kStory, kNeutral, watcher_from_now,
               "{n} creates a synced watcher on {keys} for {c}.",
               "{c} gave no start revision, so the watch starts with the next write.",
               "A synced watcher is up to date: it is notified as part of each write."}),
    {"waits-aside", kStory, kLost, becomes_victim,
     "{w} moves from {group} to victims (blocked): its channel is full.",
     "{c} reads too slowly, so the channel of its watch stream has no room for more events.",
     "A victim is a watcher whose channel is full. etcd retries it later instead of making writes "
     "wait."},
    {"wants-compacted", kStory, kLost, wants_compacted,
     "{w} needs revision {rev}, which has been compacted.",
     "Compaction discarded that history before the watcher had caught up.",
     "A watcher cannot catch up across a compaction, so it is canceled."},
    {"events-ready-first", kStory, kNeutral, events_ready_first,
     "{n} queues the event of revision {rev} for {w}, which is synced.",
     "{c} watches a key that revision {rev} changes. Synced watchers are notified inside the write "
     "transaction, before readers see the revision.",
     "Synced watchers are notified during the write, before readers can see the new revision."},
    otherwise(
        {"events-ready", kStory, kNeutral, events_ready,
         "{n} queues events up to revision {rev} for {w}.",
         "{c} watches a key that revision {rev} changed, and has not received that event yet."}),
    {"caught-up", kStory, kSafe, caught_up, "{w} moves from {group} to synced.",
     "The watcher's catch-up has reached the current revision.",
     "A synced watcher is notified as part of each write, without a history scan."},
    {"missed-meanwhile", kStory, kNeutral, missed_meanwhile,
     "{w} moves from victims to unsynced: it missed writes while blocked.",
     "The watcher's pending events are now in its channel, but the store has newer revisions.",
     "An unsynced watcher is behind: it catches up from the store's history."},
    {"releases-readers", kStory, kSafe, releases_readers,
     "{n} has applied entry {last} (the read index), so it can serve {who}.",
     "The leader confirmed its leadership with a quorum, and {n} has applied everything that was "
     "committed when the read arrived.",
     "A linearizable read sees every write that completed before the read began."},
    {"releases-readers-early", kStory, kLost, releases_readers_early,
     "{n} serves {who} before applying entry {last} (the read index).",
     "The safety rule read_waits_for_apply is switched off, so {n} does not wait, and its store "
     "may lack committed writes.",
     "A linearizable read sees every write that completed before the read began."},
    {"refuses-readers", kStory, kLost, refuses_readers, "{n} cannot serve {who}: {reason}.",
     "ReadIndex failed, so {n} cannot be sure that its store is up to date.",
     "A linearizable read fails rather than return stale data."},
});
constexpr RowTable kWatchOutcomes = kWatchOutcomeRows;

}  // namespace orrery::narration
