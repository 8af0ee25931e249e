// WatchStore holds a member's watchers and the bounded channels through which their streams receive events. A watcher
// is synced if it has been sent every event, unsynced if it is behind, and a victim if its channel was full. The end
// of a write notifies the synced watchers, one lane replays history for the unsynced ones, and another retries the
// victims. None of them blocks on a client or drops an event. The synced and unsynced groups each find watchers by
// key (group.h).
//   invariant: every watcher is in exactly one place, and the groups and victim batches agree with it. An unsynced
//            watcher has min_revision <= the store's revision, unless a snapshot made it unsynced. Every watcher's
//            stream is open.
//   note: a synced watcher's min_revision follows its last event rather than the store's revision, so it stays low on
//            a quiet key.
//   from: etcd server/storage/mvcc/watchable_store.go, watcher.go
//   in: store.cc, catch_up.cc
//   differs: watchers are served in name order, and unsynced ones round-robin, whereas etcd uses Go's map order.
//            A watcher leaves the unsynced group as soon as it gets its compaction error. With more than 512
//            unsynced watchers, etcd may send that error twice.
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
  std::uint64_t event_slots = kEventSlots;    // of a stream opened from now on
  std::uint64_t watchers_per_sync = 512;      // chosen in one round of catching up
  std::uint64_t revisions_per_batch = 1'000;  // in one catch-up response

  ORRERY_FIELDS(event_slots, watchers_per_sync, revisions_per_batch);

  friend bool operator==(const WatchLimits&, const WatchLimits&) = default;
};

// The store's half of a stream; the loops' half is stream.h's Stream.
struct WatchStream {
  EventChannel events{};
  WatchId next_id = 0;  // the next one to try when the server chooses; never goes back
  bool closed = false;  // no new watchers; the last ones are being cancelled

  ORRERY_FIELDS(events, next_id, closed);

  friend bool operator==(const WatchStream&, const WatchStream&) = default;
};

enum class Canceled : std::uint8_t {
  Done,
  Unknown,  // no such watcher on the stream
  Busy,     // the sync-victims lane holds it: try again later (etcd: after 1 ms)
};

class WatchStore {
 public:
  WatchStore() = default;

  explicit WatchStore(WatchLimits limits, WatchBugs bugs = {}) : limits_(limits), bugs_(bugs) {}

  // -- streams: store.cc

  // requires: the stream's number was never used before
  void open_stream(StreamId stream);
  // Cancels all watchers of the stream and forgets it. False = one is being retried: call again later.
  bool close_stream(StreamId stream, const Guards& guards);
  // What the send loop reads; nullopt = nothing there.
  std::optional<WatchBatch> receive(StreamId stream);
  bool has_event(StreamId stream) const;

  // -- watchers: store.cc

  // Registers a watcher and gives its id. The key and range_end are taken as they are on the wire, after
  // normalized() of stream.h. Fails with etcd's texts: empty range, duplicate id.
  Result<WatchId> watch(StreamId stream, const rpc::WatchCreateRequest& request,
                        std::int64_t current_revision, const Guards& guards);
  Canceled cancel(WatcherKey who, const Guards& guards);
  // A progress batch with the watcher's own id. False = it is not in sync, nothing was sent.
  // True also when the channel was full: a progress notification is not worth a victim.
  bool progress(WatcherKey who, std::int64_t current_revision, const Guards& guards);
  // One progress batch with id -1, if every watcher of the stream is in sync and there is one.
  bool progress_all(StreamId stream, std::int64_t current_revision, const Guards& guards);

  // -- a write ends

  // Who is to be told: synced watchers of the events' keys with min_revision <= the event's revision.
  NotifyPlan begin_notify(std::int64_t revision, const std::vector<Event>& events,
                          const Guards& guards);
  // Tells the next one. requires: !plan.done()
  Sent send_one(NotifyPlan& plan, const Guards& guards);

  // -- catching up

  SyncRound choose_unsynced(std::int64_t current_revision, std::int64_t compact_revision,
                            const Guards& guards);
  // The events of the revisions [round.min_revision, round.current_revision] in order, at least those
  // whose key round.group contains(); none if !wants_scan(). Call once per round.
  void give_events(SyncRound& round, const std::vector<Event>& events, const Guards& guards);
  // Serves the next watcher. requires: !round.done(), events given unless only notices are left
  Sent send_one(SyncRound& round, const Guards& guards);

  // -- victims

  bool has_victims() const;

  // Takes the victim list. Until they are put back or settled, its watchers are Moving and no other lane can find
  // them.
  VictimRound take_victims();
  // requires: round.has_retry()
  Sent retry_one(VictimRound& round, const Guards& guards);
  // Puts the delivered ones of the batch at hand in the group they belong to now, begins the next batch.
  // requires: round.has_settle()
  void settle(VictimRound& round, std::int64_t current_revision, const Guards& guards);
  // The failed ones become victims again. requires: round.has_put_back()
  void put_back(VictimRound& round);

  // -- a snapshot was installed: store.cc

  // Every synced watcher has to compare itself with the new history.
  void restore();

  // -- to look at

  const WatcherMap& watchers() const { return watchers_; }

  const Watcher* find(WatcherKey who) const { return watchers_.find(who); }

  const OrderedMap<StreamId, WatchStream>& streams() const { return streams_; }

  const WatcherGroup& synced() const { return synced_; }

  const WatcherGroup& unsynced() const { return unsynced_; }

  // The names of the unsynced, in the order in which they are chosen for a round of catching up.
  const WatcherSet& turns() const { return turns_; }

  const Sequence<VictimBatch>& victims() const { return victims_; }

  const WatchLimits& limits() const { return limits_; }

  const WatchBugs& bugs() const { return bugs_; }

  // What finding watchers has cost since the member started, beside the naive scan.
  const MatchCost& match_cost() const { return match_cost_; }

  ORRERY_FIELDS(limits_, bugs_, streams_, watchers_, synced_, unsynced_, turns_, victims_,
                sync_cursor_, match_cost_);

  friend bool operator==(const WatchStore&, const WatchStore&) = default;

 private:
  // One attempt to hand a batch to a watcher's channel, filters first.
  SendKind deliver(WatcherKey who, const Watcher& watcher, const Events& events,
                   std::int64_t revision, const Guards& guards);
  bool is_in_sync(const Watcher& watcher, std::int64_t current_revision,
                  const Guards& guards) const;
  // Moves a watcher out of a group into the store's last victim batch, opening one if needed.
  void make_victim(WatcherKey who, Watcher& watcher, VictimEntry entry, bool& has_victims);
  void move(WatcherKey who, Watcher& watcher, Place to);
  // Into, out of the group that the watcher's place names; the other places have none.
  void join_group(WatcherKey who, const Watcher& watcher);
  void leave_group(WatcherKey who, const Watcher& watcher);
  Sequence<WatcherKey> pick_unsynced();
  Sent send_notice(SyncRound& round, const Guards& guards);
  void raise_min_revision(Watcher& watcher, std::int64_t current_revision,
                          const Guards& guards) const;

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
