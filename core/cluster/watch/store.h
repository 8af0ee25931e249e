// WatchStore holds a member's watchers and the bounded channels through which their streams receive events.
//
// A watch promises every event on its keys from its start revision on, once and in order, or else an error. A client
// cannot detect a gap, because revisions of other keys lie between its events anyway. Yet a write must never wait for a
// slow client. The store meets both demands by remembering each watcher's min_revision, the first revision that it
// still needs, and by keeping the watcher in one of three groups (Place adds two transitional states):
// - Synced: it has been sent everything. The end of each write sends it the new events directly.
// - Unsynced: it is behind. Writes skip it, and a lane reads its events from the MVCC history until it is synced.
// - Victim: its channel was full. The batch that did not fit is kept, and another lane retries it. Writes skip a victim
//   too, so afterward it becomes unsynced if it has missed any.
//
// Only a watcher that is owed nothing may be synced. That is why a watch of the past starts unsynced, why installing a
// snapshot makes every synced watcher unsynced, and why only a synced watcher gets progress notifications. If the
// history that a watcher needs has been compacted, the watch is canceled with an error rather than continued with a
// gap. The synced and unsynced groups each find watchers by key (group.h).
//
// The watch mutex (server/locks.h) makes the handover to synced safe. A write that ended between a round's scan and its
// move would be too late for the scan and would not find the watcher synced. So the lanes hold the mutex across both.
//
// Example: a has been put at revisions 2 and 3, and a client watches it from revision 2. Its channel has one slot.
//
//                                                place     min_revision  revisions in the channel
//   the watch is created                         unsynced  2             none
//   a catch-up round                             synced    4             2, 3
//   put 4 finds the channel full, and is kept    victim    5             2, 3
//   put 5 skips the victim                       victim    5             2, 3
//   the client reads, and the victim is retried  unsynced  5             4
//   the client reads, and a round catches up     synced    6             5
//   the client reads, and put 6 notifies it      synced    7             6
//
// Reading order: watcher.h; watch, deliver and move in store.cc; then one file for each group: store_notify.cc,
// store_sync.cc with catch_up.cc, and store_victims.cc. event_delivery_progress.h has the state of their rounds, and
// server/lanes/watch the lanes that run them. group.h finds a key's watchers, with base/containers/interval_tree.h.
// stream.h turns batches into responses. watcher_map.h, watcher_key_set.h and events_by_watcher.h are only containers.
//
//   invariant: every watcher is in exactly one place, and the groups and victim batches agree with it. An unsynced
//            watcher has min_revision <= the store's revision, unless a snapshot made it unsynced. Every watcher's
//            stream is open.
//   note: a synced watcher's min_revision follows its last event rather than the store's revision, so it stays low on
//            a quiet key.
//   from: etcd server/storage/mvcc/watchable_store.go, watcher.go
//   in: store.cc, store_notify.cc, store_sync.cc, catch_up.cc, store_victims.cc
//   differs: etcd serves watchers in Go's map order, Orrery by stream and ID (unsynced ones round-robin). With over 512
//            unsynced watchers, etcd may send a compaction error twice; Orrery removes the watcher from the unsynced
//            group at the first error.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "watch/bug_switches.h"
#include "watch/channel.h"
#include "watch/event_delivery_progress.h"
#include "watch/group.h"
#include "watch/watcher_map.h"

namespace orrery::watch {

struct WatchLimits {
  std::uint64_t event_slots = kEventSlots;    // the capacity of a stream's event channel
  std::uint64_t watchers_per_sync = 512;      // chosen in one round of catching up
  std::uint64_t revisions_per_batch = 1'000;  // in one catch-up response

  ORRERY_FIELDS(event_slots, watchers_per_sync, revisions_per_batch);

  friend bool operator==(const WatchLimits&, const WatchLimits&) = default;
};

// The store's part of a watch stream. The send and receive loops' part is Stream (stream.h).
struct WatchStream {
  EventChannel events{};
  WatchId next_id = 0;  // the next ID to try when the server assigns one
  bool closed = false;  // no new watchers; the last ones are being cancelled

  ORRERY_FIELDS(events, next_id, closed);

  friend bool operator==(const WatchStream&, const WatchStream&) = default;
};

enum class Canceled : std::uint8_t {
  Done,
  Unknown,  // no such watcher on the stream
  Busy,     // it is being retried as a victim; try again later
};

class WatchStore {
 public:
  WatchStore() = default;

  explicit WatchStore(WatchLimits limits, WatchBugs bugs = {}) : limits_(limits), bugs_(bugs) {}

  // -- streams: store.cc

  // requires: the stream's number was never used before
  void open_stream(StreamId stream);
  // Cancels all watchers of the stream and removes it. Returns false if one is being retried; call again later.
  bool close_stream(StreamId stream);
  // Takes the next batch for the send loop, if there is one.
  std::optional<WatchBatch> receive(StreamId stream);
  bool has_event(StreamId stream) const;

  // -- watchers: store.cc
  // requires: the watch mutex

  // Registers a watcher and returns its ID. The request must have been normalized (stream.h). Fails with etcd's message
  // for an empty range or a duplicate ID.
  Result<WatchId> watch(StreamId stream, const rpc::WatchCreateRequest& request,
                        std::int64_t current_revision);
  Canceled cancel(WatcherKey watcher_key);
  // Sends a progress notification to one watcher. Returns false if the watcher is not in sync. If the channel is full,
  // the notification is dropped, which loses no event, and the result is still true.
  bool progress(WatcherKey watcher_key, std::int64_t current_revision);
  // Sends one progress notification with ID -1, if the stream has watchers and all of them are in sync.
  bool progress_all(StreamId stream, std::int64_t current_revision);

  // -- notifying synced watchers at the end of a write: store_notify.cc
  // requires: the watch mutex, until the write is visible

  // Plans a send to each synced watcher of the events' keys whose min_revision is at most the event's revision.
  NotifyPlan begin_notify(std::int64_t revision, const std::vector<Event>& events);
  // Performs the next send.
  // requires: !plan.done()
  Sent notify_one(NotifyPlan& plan);

  // -- catching up: store_sync.cc and catch_up.cc
  // requires: the watch mutex, for the whole round

  // Begins a round. A watcher whose history is compacted gets a notice, and the scan must cover all the others.
  SyncRound choose_unsynced(std::int64_t current_revision, std::int64_t compact_revision);
  // Matches the round's watchers with the events of the revisions from round.min_revision to round.current_revision,
  // which the caller has read in order. Must be called once per round, with no events if !round.wants_scan().
  void give_events(SyncRound& round, const std::vector<Event>& events);
  // Serves the next watcher. requires: !round.done(), events given unless only notices are left
  Sent send_one(SyncRound& round);

  // -- victims: store_victims.cc
  // requires: the watch mutex, except in retry_one

  bool has_victims() const;

  // Takes the victim list. Until they are put back or settled, its watchers are Moving and no other lane can find
  // them.
  VictimRound take_victims();
  // requires: round.has_retry()
  Sent retry_one(VictimRound& round);
  // Moves the current batch's delivered watchers to the synced or unsynced group, and begins the next batch.
  // requires: round.has_settle()
  void settle(VictimRound& round, std::int64_t current_revision);
  // Makes the watchers whose retry failed victims again.
  // requires: round.has_put_back()
  void put_back(VictimRound& round);

  // -- a snapshot was installed: store.cc

  // Makes every synced watcher unsynced, so that it reads the writes that the snapshot contains.
  void restore();

  // -- inspection

  const WatcherMap& watchers() const { return watchers_; }

  const Watcher* find(WatcherKey watcher_key) const { return watchers_.find(watcher_key); }

  const OrderedMap<StreamId, WatchStream>& streams() const { return streams_; }

  const WatcherGroup& synced() const { return synced_; }

  const WatcherGroup& unsynced() const { return unsynced_; }

  // The unsynced watchers, in the order in which they are chosen for a round of catching up.
  const WatcherSet& turns() const { return turns_; }

  const Sequence<VictimBatch>& victims() const { return victims_; }

  const WatchLimits& limits() const { return limits_; }

  void switch_bugs(const switches::BugSet& bugs) { bugs_.set = bugs; }
  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return bugs_.set.has_bug(bug, where);
  }

  // The cost of matching keys to watchers since the member started, compared with a linear scan.
  const MatchCost& match_cost() const { return match_cost_; }

  ORRERY_FIELDS(limits_, bugs_, streams_, watchers_, synced_, unsynced_, turns_, victims_,
                sync_cursor_, match_cost_);

  friend bool operator==(const WatchStore&, const WatchStore&) = default;

 private:
  friend struct CatchUpBridge;  // repeats here what a student's send_one did in its sandbox

  // Returns one send for each watcher of the group that needs some of the events, sorted by watcher.
  std::vector<PendingSend> unseen_events(const WatcherGroup& group,
                                         const std::vector<Event>& events);
  bool needs(WatcherKey watcher_key, std::int64_t revision) const;
  // Applies the watcher's filters and tries once to put the batch in its channel.
  SendKind deliver(WatcherKey watcher_key, const Watcher& watcher, const Events& events,
                   std::int64_t revision);
  bool is_in_sync(const Watcher& watcher, std::int64_t current_revision) const;
  // Moves a watcher out of a group into the store's last victim batch, opening one if needed.
  void make_victim(WatcherKey watcher_key, Watcher& watcher, VictimEntry entry, bool& has_victims);
  void move(WatcherKey watcher_key, Watcher& watcher, Place to);
  // Adds the watcher to, or removes it from, the group for its place. Only synced and unsynced watchers have a group.
  void join_group(WatcherKey watcher_key, const Watcher& watcher);
  void leave_group(WatcherKey watcher_key, const Watcher& watcher);
  Sequence<WatcherKey> pick_unsynced();
  Sent send_notice(SyncRound& round);
  void raise_min_revision(Watcher& watcher, std::int64_t current_revision) const;

  WatchLimits limits_;
  WatchBugs bugs_;
  OrderedMap<StreamId, WatchStream> streams_{};
  WatcherMap watchers_{};
  WatcherGroup synced_{};
  WatcherGroup unsynced_{};
  WatcherSet turns_{};
  Sequence<VictimBatch> victims_{};  // oldest first
  WatcherKey sync_cursor_{};         // the last one chosen; the next round begins after it
  MatchCost match_cost_;
};

}  // namespace orrery::watch
