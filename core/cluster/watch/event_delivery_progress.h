// Holds the progress of the three loops that send events to watchers: notify, sync and victims (store.h). Each round is
// a value that lists the remaining sends. A step makes one send, so a client can read, or the member can crash, between
// any two.
//
// A watcher's place assigns it to exactly one of the loops, which keeps its events in order.
//
//   in: store.cc
//   note: etcd holds the watch store's mutex throughout a NotifyPlan and a SyncRound, but in a VictimRound only
//            during take_victims, settle and put_back. The lanes own that lock.
//   from: etcd server/storage/mvcc/watchable_store.go (notify, syncWatchers, moveVictims), watcher_group.go
//            (watcherBatch, eventBatch)
#pragma once

#include <cstdint>
#include <limits>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "watch/channel.h"
#include "watch/group.h"

namespace orrery::watch {

// The outcome of one send.
enum class SendKind : std::uint8_t {
  Delivered,       // in the event channel
  AllFiltered,     // the watcher's filters left nothing, which counts as delivered
  NothingToSend,   // no event in its range: it has caught up
  ChannelFull,     // it became, or stays, a victim
  NoticeSent,      // told that its revision is compacted
  NoticeDeferred,  // that error did not fit the channel; retried next round
  Gone,            // cancelled since the round began
};

std::string_view to_text(SendKind kind);

struct Sent {
  WatcherKey watcher_key{};
  SendKind kind = SendKind::Gone;

  ORRERY_FIELDS(watcher_key, kind);

  friend bool operator==(const Sent&, const Sent&) = default;
};

struct PendingSend {
  WatcherKey who{};  // the watcher
  Events events{};
  std::int64_t more_revision = 0;  // the first revision left out of `events`; 0 = none left out

  ORRERY_FIELDS(who, events, more_revision);

  friend bool operator==(const PendingSend&, const PendingSend&) = default;
};

// The sends that one finished write owes to the synced watchers.
struct NotifyPlan {
  std::int64_t revision = 0;
  Sequence<PendingSend> sends{};  // sorted by WatcherKey; the first is next
  bool has_victims = false;       // this plan has opened a victim batch (the last one of the store)

  bool done() const { return sends.empty(); }

  ORRERY_FIELDS(revision, sends, has_victims);

  friend bool operator==(const NotifyPlan&, const NotifyPlan&) = default;
};

// One round of catching up at most 512 unsynced watchers: choose them, read their events, then send.
struct SyncRound {
  static constexpr std::int64_t kNothing = std::numeric_limits<std::int64_t>::max();

  std::int64_t current_revision = 0;     // the store's revision when the round began
  std::int64_t compact_revision = 0;     // as of the same moment; -1 = never compacted
  std::int64_t min_revision = kNothing;  // the scan begins here and ends with current_revision
  WatcherGroup group{};                  // the watchers whose keys the scan reads
  Sequence<WatcherKey> notices{};        // the watchers that get a compaction error, first
  Sequence<WatcherKey> chosen{};         // the other watchers, until give_events
  Sequence<PendingSend> sends{};         // the other watchers and their events, after give_events
  bool has_victims = false;              // this round has opened a victim batch

  // Reports whether the round must read any history.
  bool wants_scan() const { return min_revision <= current_revision; }

  bool done() const { return notices.empty() && chosen.empty() && sends.empty(); }

  ORRERY_FIELDS(current_revision, compact_revision, min_revision, group, notices, chosen, sends,
                has_victims);

  friend bool operator==(const SyncRound&, const SyncRound&) = default;
};

struct VictimEntry {
  Events events{};
  std::int64_t more_revision = 0;  // as in PendingSend

  ORRERY_FIELDS(events, more_revision);

  friend bool operator==(const VictimEntry&, const VictimEntry&) = default;
};

// The watchers whose send failed in one round, each with its undelivered events.
using VictimBatch = OrderedMap<WatcherKey, VictimEntry>;

// The whole list of victims, taken away to be retried batch by batch.
struct VictimRound {
  Sequence<VictimBatch> later{};  // batches not begun
  VictimBatch to_try{};           // current batch: not tried yet
  VictimBatch delivered{};        // current batch: sent, to be put in a group
  VictimBatch failed{};           // of all batches so far
  std::uint64_t moved = 0;        // successful sends; if any, the lane retries at once

  // These three say which phase the lane runs next.
  bool has_retry() const { return !to_try.empty(); }

  bool has_settle() const { return to_try.empty() && !delivered.empty(); }

  bool has_put_back() const { return to_try.empty() && delivered.empty() && !failed.empty(); }

  bool done() const { return to_try.empty() && delivered.empty() && failed.empty(); }

  ORRERY_FIELDS(later, to_try, delivered, failed, moved);

  friend bool operator==(const VictimRound&, const VictimRound&) = default;
};

}  // namespace orrery::watch
