// Watches and reads, at the member: when a watcher begins, hears, falls behind, catches up; what readers may see.
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using server::LaneKind;
using watch::Place;
using watch::Watcher;
using watch::WatcherKey;

// The watcher that the step served; none = it served none.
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

// Its client is {c}. False = there is no watcher.
bool names_owner(const StepScene& s, const std::optional<WatcherKey>& who, Values& v) {
  if (!who) return false;
  const server::StreamLane* stream = s.is->streams.find(who->stream.value());
  v.set("c", stream == nullptr ? "somebody" : server::to_text(stream->client));
  if (stream != nullptr) v.about().client = stream->client.no;
  return true;
}

// What the step has put into the watcher's channel; null = nothing.
const watch::WatchBatch* batch_put(const StepScene& s, WatcherKey who) {
  const auto* was = s.was->watches.streams().find(who.stream);
  const auto* is = s.is->watches.streams().find(who.stream);
  if (was == nullptr || is == nullptr || is->events.used() <= was->events.used()) return nullptr;
  return &is->events.queue().back();
}

bool moved(const StepScene& s, WatcherKey who, Place to) {
  const Watcher* was = s.was->watches.find(who);
  const Watcher* is = s.is->watches.find(who);
  return is != nullptr && is->place == to && (was == nullptr || was->place != to);
}

// The one that the step has made; null = none.
const Watcher* begun(const StepScene& s, Values& v) {
  if (!s.runs_on(LaneKind::StreamRecv)) return nullptr;
  if (s.is->watches.watchers().size() <= s.was->watches.watchers().size()) return nullptr;
  const server::StreamLane* stream = s.is->streams.find(s.lane->no);
  if (stream == nullptr || !stream->stream.unsent) return nullptr;
  const WatcherKey who{watch::StreamId(s.lane->no), stream->stream.unsent->watch_id};
  const Watcher* watcher = s.is->watches.find(who);
  if (watcher == nullptr) return nullptr;
  names_owner(s, who, v);
  v.set("keys", range_words(watcher->key, watcher->range_end));
  v.set("rev", watcher->start_revision);
  return watcher;
}

// Of the victims that the step has put back into a group, one that is there now.
std::optional<WatcherKey> settled(const StepScene& s, Place place) {
  const bool settles =
      s.runs_on(LaneKind::SyncVictims) && s.was->victims.phase == server::VictimLane::Phase::Settle;
  if (!settles) return std::nullopt;
  for (const auto& [who, entry] : s.was->victims.round.delivered) {
    if (moved(s, who, place)) return who;
  }
  return std::nullopt;
}

bool watcher_behind(const StepScene& s, Values& v) {
  const Watcher* one = begun(s, v);
  return one != nullptr && one->place == Place::Unsynced;
}

bool watcher_from_revision(const StepScene& s, Values& v) {
  const Watcher* one = begun(s, v);
  return one != nullptr && one->start_revision != 0;
}

bool watcher_from_now(const StepScene& s, Values& v) {
  return begun(s, v) != nullptr;
}

bool events_ready(const StepScene& s, Values& v) {
  const auto who = served(s);
  const watch::WatchBatch* batch = who ? batch_put(s, *who) : nullptr;
  if (batch == nullptr || batch->events->empty()) return false;
  v.set("rev", batch->events->back().kv.mod_revision);
  return names_owner(s, who, v);
}

// Who ends a write tells watchers first.
bool events_ready_first(const StepScene& s, Values& v) {
  if (!events_ready(s, v)) return false;
  return batch_put(s, *served(s))->events->back().kv.mod_revision > s.is->store.current_revision();
}

bool waits_aside(const StepScene& s, Values& v) {
  const auto who = served(s);
  return names_owner(s, who, v) && moved(s, *who, Place::Victim);
}

bool caught_up(const StepScene& s, Values& v) {
  const auto sent = served(s);
  const auto who = sent && moved(s, *sent, Place::Synced) ? sent : settled(s, Place::Synced);
  return names_owner(s, who, v);
}

bool missed_meanwhile(const StepScene& s, Values& v) {
  return names_owner(s, settled(s, Place::Unsynced), v);
}

bool wants_compacted(const StepScene& s, Values& v) {
  const auto who = served(s);
  if (!names_owner(s, who, v) || !moved(s, *who, Place::Compacted)) return false;
  v.set("rev", s.is->watches.find(*who)->min_revision);
  return true;
}

// -- reads

std::string readers(const StepScene& s) {
  const auto& round = s.was->read.round;
  if (round.size() != 1) return count_words(round.size(), "reader");
  const server::HandlerLane* handler = s.was->handlers.find(round.front());
  const bool own = handler == nullptr || handler->client.no == 0;
  return own ? "itself" : server::to_text(handler->client);
}

bool ends_round(const StepScene& s, Values& v) {
  if (!s.runs_on(LaneKind::Read) || s.was->read.phase != server::ReadLane::Phase::Release) {
    return false;
  }
  v.set("who", readers(s));
  v.set("last", s.was->read.index);
  if (s.was->read.error) v.set("reason", error_words(*s.was->read.error));
  return true;
}

bool releases_readers(const StepScene& s, Values& v) {
  return ends_round(s, v) && !s.was->read.error;
}

bool refuses_readers(const StepScene& s, Values& v) {
  return ends_round(s, v) && s.was->read.error;
}

}  // namespace

constexpr auto kWatchOutcomeRows = std::to_array<Row>({
    {"watcher-behind", kStory, kNeutral, watcher_behind,
     "{n} watches {keys} for {c}, and reads the past from revision {rev} first.",
     "{c} wants to hear what has happened since revision {rev}, too.",
     "So it misses nothing in between."},
    otherwise({"watcher-from", kStory, kNeutral, watcher_from_revision,
               "{n} watches {keys} for {c}, from revision {rev} on.",
               "{c} asked for it, and nothing of that has happened yet."}),
    otherwise({"watcher-from-now", kStory, kNeutral, watcher_from_now,
               "{n} watches {keys} for {c}, from now on.",
               "{c} asked for it, and named no revision to begin with."}),
    {"waits-aside", kStory, kLost, waits_aside, "{c} reads too slowly: its watcher waits aside.",
     "So much lies in {c}'s queue unread that nothing more fits in.",
     "So it holds up nobody else."},
    {"wants-compacted", kStory, kLost, wants_compacted,
     "{c}'s watcher wants revision {rev}, which is compacted away.",
     "The history before a compaction isn't kept, and the watcher hadn't read it yet."},
    {"events-ready-first", kStory, kNeutral, events_ready_first,
     "{n} has revision {rev} ready for {c}'s watcher, before readers see it.",
     "{c} watches a key that revision {rev} changes. Watchers are told while the change is carried "
     "out, and readers see it once that is done."},
    otherwise({"events-ready", kStory, kNeutral, events_ready,
               "{n} has revision {rev} ready for {c}'s watcher.",
               "{c} watches a key that was changed by revision {rev}."}),
    {"caught-up", kStory, kSafe, caught_up, "{c}'s watcher is up to date.",
     "All that it had missed is in its queue now.", "New events reach it without a search."},
    {"missed-meanwhile", kStory, kNeutral, missed_meanwhile,
     "{c}'s watcher has missed writes meanwhile: it is behind.",
     "It has got what was waiting for it, but meanwhile more was written."},
    {"releases-readers", kStory, kSafe, releases_readers,
     "{n} may answer {who}: its store holds all up to entry {last}.",
     "The leader made sure that it still leads, and {n} has applied all that was committed when "
     "the question came.",
     "A majority followed the leader after the question came, so nobody reads old data."},
    {"refuses-readers", kStory, kLost, refuses_readers, "{n} can't answer {who}: {reason}.",
     "{n} couldn't make sure that its store is new enough."},
});
constexpr RowTable kWatchOutcomes = kWatchOutcomeRows;

}  // namespace orrery::narration
