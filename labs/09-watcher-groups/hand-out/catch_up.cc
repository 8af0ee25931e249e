// Implement the step that sends past events to one unsynced watcher (part of syncWatchers in etcd).
//
// The member syncs watchers in rounds. It reads the missed events of many watchers from the store at once, and then
// calls your function once for each watcher. Your function can use:
//
//   round.sends.front()            the next watcher, as a PendingSend with three fields:
//     .who                         a WatcherKey that identifies the watcher
//     .events                      its missed events, possibly none. The type, Events, acts as a pointer to a
//                                  std::vector<Event>, as in events->empty()
//     .more_revision               the first revision that did not fit in this batch, or 0 if all did
//   round.sends.drop_front(1)      removes that watcher from the round. Copy what you need of it first
//   round.current_revision         the store's revision when the events were read
//   watchers_.edit(who)            a Watcher*, or nullptr if its client has canceled it
//   watcher->place                 its group, such as Place::Unsynced
//   watcher->min_revision          the next revision that it needs (minRev), a std::int64_t like every revision.
//                                  deliver() and move() do not change it
//   deliver(who, *watcher, events, round.current_revision)
//                                  puts the events on the watch channel, and returns a SendKind. If the channel is
//                                  full, it sends nothing and returns SendKind::ChannelFull
//   make_victim(who, *watcher, {events, more_revision}, round.has_victims)
//                                  moves the watcher to the victims with these pending events, for a later retry.
//                                  After that retry, the watcher continues from more_revision or, if that is 0, from
//                                  its min_revision, which you must have advanced as if the events were delivered
//   move(who, *watcher, Place::Synced)
//                                  moves the watcher to the synced group
//
// Requirements:
//   1. If the watcher no longer exists or is no longer unsynced, return {who, SendKind::Gone}.
//   2. Deliver its events, if there are any.
//   3. The watcher is then synced up to and including round.current_revision: set its min_revision and its group. After
//      a partial batch it has only the revisions before more_revision, and stays unsynced for the next round.
//   4. A watcher that starts at a future revision keeps its min_revision.
//   5. If the channel is full, no event may be lost or repeated.
//   6. Return {who, kind}, where kind is the result of deliver() or SendKind::NothingToSend.
//
// Grade it with: orrery grade 9 catch_up.cc
#include <algorithm>

#include "watch/store.h"

namespace orrery::watch {

Sent WatchStore::send_one(SyncRound& round) {
  // Watchers whose history was compacted are canceled first.
  if (!round.notices.empty()) return send_notice(round);
  const WatcherKey who = round.sends.front().who;
  round.sends.drop_front(1);
  // Your code. This placeholder never sends a past event.
  return {who, SendKind::Gone};
}

}  // namespace orrery::watch
