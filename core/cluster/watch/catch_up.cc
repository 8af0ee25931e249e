// Brings one unsynced watcher up to date. It is a separate file so that a lab can link a student's version instead.
//   from: etcd server/storage/mvcc/watchable_store.go (syncWatchers)
#include "base/assert.h"
#include "watch/store.h"

namespace orrery::watch {

Sent WatchStore::send_one(SyncRound& round) {
  if (!round.notices.empty()) return send_notice(round);
  check(round.chosen.empty() && !round.sends.empty(), "the round has its events and a send left");
  const PendingSend next = round.sends.front();
  round.sends.drop_front(1);
  Watcher* watcher = watchers_.edit(next.who);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {next.who, SendKind::Gone};
  watcher->restore = false;
  // The scan covered everything up to the round's revision. Advancing past it keeps the next round from repeating it.
  raise_min_revision(*watcher, round.current_revision);
  /// Go on only if the history holds events for the watcher.
  if (next.events->empty()) {
    move(next.who, *watcher, Place::Synced);
    return {next.who, SendKind::NothingToSend};
  }
  /// True if the batch reached its limit, so more events remain to be read.
  const bool more = next.more_revision != 0;
  if (more) watcher->min_revision = next.more_revision;
  const SendKind kind = deliver(next.who, *watcher, next.events, round.current_revision);
  // The watcher becomes synced only if it is owed nothing: a full channel or a cut batch means that it still is.
  if (kind == SendKind::ChannelFull) {
    make_victim(next.who, *watcher, VictimEntry{next.events, next.more_revision},
                round.has_victims);
  } else if (!more) {
    move(next.who, *watcher, Place::Synced);
  }
  return {next.who, kind};
}

}  // namespace orrery::watch
