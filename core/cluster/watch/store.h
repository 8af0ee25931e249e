// WatchStore holds a member's watchers and their channels, and moves the watchers between their places (watcher.h).
//
// Three loops send events: one at the end of each write, one for the unsynced watchers, and one for the victims. A
// watcher's place assigns it to exactly one of them, which keeps its events in order. In etcd each loop is a single
// function. Here a client must be able to read, or the member to crash, between any two sends. So each loop is cut into
// phases, and keeps its local variables in a struct. A phase is atomic, and the rest of the member may run between two
// phases. store.cc gives each loop whole, as pseudocode, before its parts. You may want to read that first.
//
// The watch mutex (server/simulator/locks.h) makes it safe for a watcher to become synced. Suppose that a write ended
// after a round had read the history, but before the round had moved the watcher. The write would be too late for the
// round, and would not find the watcher synced either, so nobody would ever send its events. Under the mutex, each
// write comes either wholly before a round, or wholly after it. WatchStore's callers do the locking.
//
// "The store's revision" is always that of the key-value store. WatchStore has none, so its callers pass that in.
//
//   invariant: every watcher is in exactly one place, and the groups and victim batches agree with it. An unsynced
//            watcher has min_revision <= the store's revision, unless a snapshot made it unsynced. Every watcher's
//            stream is open.
//   from: etcd server/storage/mvcc/watchable_store.go, watcher.go, watcher_group.go (watcherBatch, eventBatch)
//   differs: etcd serves watchers in Go's map order, Orrery by stream and ID (unsynced ones round-robin). With over 512
//            unsynced watchers, etcd may send a compaction error twice; Orrery removes the watcher from the unsynced
//            group at the first error.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <source_location>
#include <string_view>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "watch/bugs.h"
#include "watch/channel.h"
#include "watch/group.h"
#include "watch/support/watcher_map.h"
#include "watch/watcher.h"

namespace orrery::watch {

// ---- One send

// The events that a loop is about to send to one watcher.
struct PendingSend {
  WatcherKey who{};
  Events events{};
  // If there were too many events for one batch, the first revision that was left out. Otherwise 0.
  std::int64_t more_revision = 0;

  ORRERY_FIELDS(who, events, more_revision);
  friend bool operator==(const PendingSend&, const PendingSend&) = default;
};

enum class SendKind : std::uint8_t {
  Delivered,       // the events are in the channel
  AllFiltered,     // the client wanted none of them, which counts as delivered
  NothingToSend,   // the history had no events for the watcher
  ChannelFull,     // it became a victim, or remains one
  NoticeSent,      // a notice, which is the compaction error, is in the channel
  NoticeDeferred,  // the notice did not fit
  Gone,            // it was canceled or moved meanwhile, which the mutex normally prevents
};
std::string_view to_text(SendKind kind);

// How a send ended.
struct Sent {
  WatcherKey watcher_key{};
  SendKind kind = SendKind::Gone;

  ORRERY_FIELDS(watcher_key, kind);
  friend bool operator==(const Sent&, const Sent&) = default;
};

// ---- The three loops' variables

// What one write owes to the synced watchers.
struct NotifyPlan {
  std::int64_t revision = 0;
  Sequence<PendingSend> sends{};
  bool has_victims = false;  // it has opened a VictimBatch, which its next victim will join

  bool done() const { return sends.empty(); }

  ORRERY_FIELDS(revision, sends, has_victims);
  friend bool operator==(const NotifyPlan&, const NotifyPlan&) = default;
};

// One round of catching up: choose some unsynced watchers, scan the history once for all of them, and serve each.
struct SyncRound {
  static constexpr std::int64_t kNothing = std::numeric_limits<std::int64_t>::max();

  std::int64_t current_revision = 0;     // the store's when the round began; the scan ends here
  std::int64_t compact_revision = 0;     // the oldest in the history, or -1 if all are there
  std::int64_t min_revision = kNothing;  // the lowest of the chosen watchers'; the scan begins here
  WatcherGroup group{};                  // all watchers of the round, by the keys that they watch
  Sequence<WatcherKey> notices{};        // those whose history is compacted
  Sequence<WatcherKey> chosen{};         // the others, before the scan
  Sequence<PendingSend> sends{};         // the others, after the scan
  bool has_victims = false;              // as in NotifyPlan

  bool wants_scan() const { return min_revision <= current_revision; }
  bool done() const { return notices.empty() && chosen.empty() && sends.empty(); }

  ORRERY_FIELDS(current_revision, compact_revision, min_revision, group, notices, chosen, sends,
                has_victims);
  friend bool operator==(const SyncRound&, const SyncRound&) = default;
};

// What a victim keeps of the PendingSend that did not fit.
struct VictimEntry {
  Events events{};
  std::int64_t more_revision = 0;

  ORRERY_FIELDS(events, more_revision);
  friend bool operator==(const VictimEntry&, const VictimEntry&) = default;
};

// The victims of one write or one round. Unlike a WatchBatch, this is a batch of watchers.
using VictimBatch = OrderedMap<WatcherKey, VictimEntry>;

// One round of retries, batch by batch. A victim goes from `later` to `to_try`, and on to `delivered` or `failed`.
struct VictimRound {
  Sequence<VictimBatch> later{};
  VictimBatch to_try{};     // of the current batch
  VictimBatch delivered{};  // of the current batch
  VictimBatch failed{};     // of all batches so far
  std::uint64_t moved = 0;  // how many retries have succeeded

  // Exactly one of these is true, and says what comes next.
  bool has_retry() const { return !to_try.empty(); }
  bool has_settle() const { return to_try.empty() && !delivered.empty(); }
  bool has_put_back() const { return to_try.empty() && delivered.empty() && !failed.empty(); }
  bool done() const { return to_try.empty() && delivered.empty() && failed.empty(); }

  ORRERY_FIELDS(later, to_try, delivered, failed, moved);
  friend bool operator==(const VictimRound&, const VictimRound&) = default;
};

// ---- The store

struct WatchLimits {
  std::uint64_t event_slots = kEventSlots;    // in each stream's channel
  std::uint64_t watchers_per_sync = 512;      // in one round of catching up
  std::uint64_t revisions_per_batch = 1'000;  // in one send

  ORRERY_FIELDS(event_slots, watchers_per_sync, revisions_per_batch);
  friend bool operator==(const WatchLimits&, const WatchLimits&) = default;
};

// The store's end of a stream. The end that faces the client is in stream.h.
struct WatchStream {
  EventChannel events{};
  WatchId next_id = 0;  // the next number to try when the server chooses one
  bool closed = false;  // the client has left, and its last watchers are being canceled

  ORRERY_FIELDS(events, next_id, closed);
  friend bool operator==(const WatchStream&, const WatchStream&) = default;
};

enum class Canceled : std::uint8_t {
  Done,
  Unknown,  // there is no such watcher
  Busy,     // its retry is under way, so ask again later
};

class WatchStore {
 public:
  WatchStore() = default;
  explicit WatchStore(WatchLimits limits, WatchBugs bugs = {}) : limits_(limits), bugs_(bugs) {}

  // Starting to watch. Hold the mutex for `watch`. `receive` takes the next batch out of a stream's channel.
  void open_stream(StreamId stream);
  Result<WatchId> watch(StreamId stream, const rpc::WatchCreateRequest& request,
                        std::int64_t current_revision);
  std::optional<WatchBatch> receive(StreamId stream);
  bool has_event(StreamId stream) const;

  // Notifying the synced watchers: begin, then send until the plan is done. Hold the mutex until the write is visible.
  NotifyPlan begin_notify(std::int64_t revision, const std::vector<Event>& events);
  Sent notify_one(NotifyPlan& plan);

  // Catching up: choose, scan the history and give its events (even if there are none), then send until the round is
  // done. Hold the mutex throughout.
  SyncRound choose_unsynced(std::int64_t current_revision, std::int64_t compact_revision);
  void give_events(SyncRound& round, const std::vector<Event>& events);
  Sent send_one(SyncRound& round);

  // Retrying the victims: take them, then call whichever of the other three the round has next. Hold the mutex for all
  // but retry_one.
  bool has_victims() const;
  VictimRound take_victims();
  Sent retry_one(VictimRound& round);
  void settle(VictimRound& round, std::int64_t current_revision);
  void put_back(VictimRound& round);

  // Progress notifications, for one watcher or a whole stream. They return false if there is no watcher to tell, or if
  // the notification would not be true. A full channel drops it, and they return true all the same.
  bool progress(WatcherKey who, std::int64_t current_revision);
  bool progress_all(StreamId stream, std::int64_t current_revision);

  // Ending a watch, or all of a stream's. Hold the mutex. If a watcher is busy, close_stream returns false: ask again.
  Canceled cancel(WatcherKey who);
  bool close_stream(StreamId stream);

  // Call this after installing a snapshot. Hold the mutex.
  void restore();

  const Watcher* find(WatcherKey who) const { return watchers_.find(who); }
  const WatcherMap& watchers() const { return watchers_; }
  const OrderedMap<StreamId, WatchStream>& streams() const { return streams_; }
  const WatcherGroup& synced() const { return synced_; }
  const WatcherGroup& unsynced() const { return unsynced_; }
  const WatcherSet& turns() const { return turns_; }
  const Sequence<VictimBatch>& victims() const { return victims_; }
  const WatchLimits& limits() const { return limits_; }
  const MatchCost& match_cost() const { return match_cost_; }

  // Not in etcd: gives a stream that has just been opened a channel that a few writes can fill.
  void shrink_channel(StreamId stream) { channel_of(stream) = EventChannel(kSmallEventSlots); }

  void switch_bugs(const switches::BugSet& bugs) { bugs_.set = bugs; }
  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return bugs_.set.has_bug(bug, where);
  }

  ORRERY_FIELDS(limits_, bugs_, streams_, watchers_, synced_, unsynced_, turns_, victims_,
                sync_cursor_, match_cost_);
  friend bool operator==(const WatchStore&, const WatchStore&) = default;

 private:
  friend struct CatchUpBridge;  // lets the debugger run a student's send_one

  std::vector<PendingSend> unseen_events(const WatcherGroup& group,
                                         const std::vector<Event>& events);
  bool needs(WatcherKey who, std::int64_t revision) const;
  SendKind deliver(WatcherKey who, const Watcher& watcher, const Events& events,
                   std::int64_t revision);
  void raise_min_revision(Watcher& watcher, std::int64_t current_revision) const;
  Sent send_notice(SyncRound& round);
  std::vector<WatcherKey> pick_unsynced();
  WatcherGroup group_of(const std::vector<WatcherKey>& picked) const;
  void make_victim(WatcherKey who, Watcher& watcher, VictimEntry entry, bool& has_victims);
  bool is_in_sync(const Watcher& watcher, std::int64_t current_revision) const;
  void move(WatcherKey who, Watcher& watcher, Place to);
  void join_group(WatcherKey who, const Watcher& watcher);
  void leave_group(WatcherKey who, const Watcher& watcher);
  EventChannel& channel_of(StreamId stream) { return streams_.edit(stream)->events; }
  void bug_mark_synced(WatcherKey who, const SyncRound& round);

  // A map's find() returns a pointer for reading and edit() one for changing. Both return null for an absent key.
  WatchLimits limits_;
  WatchBugs bugs_;
  OrderedMap<StreamId, WatchStream> streams_{};
  WatcherMap watchers_{};    // every watcher, in a sorted map by WatcherKey
  WatcherGroup synced_{};    // the synced ones, by the keys that they watch (group.h)
  WatcherGroup unsynced_{};  // the unsynced ones, likewise, so that a round can just copy it
  WatcherSet turns_{};       // the unsynced ones again, in the order in which they take turns
  Sequence<VictimBatch> victims_{};  // oldest first
  WatcherKey sync_cursor_{};         // the last watcher to have had a turn
  MatchCost match_cost_;             // a statistic for the debugger
};

}  // namespace orrery::watch
