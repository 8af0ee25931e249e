// The solution in the form of Orrery 0.4.4's starter code, which must keep its points.
#include <algorithm>

#include "watch/store.h"

namespace orrery::watch {

Sent WatchStore::send_one(SyncRound& round, const Guards& guards) {
  // Watchers whose history was compacted are canceled first.
  if (!round.notices.empty()) return send_notice(round, guards);
  const PendingSend next = round.sends.front();
  round.sends.drop_front(1);
  Watcher* watcher = watchers_.edit(next.who);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {next.who, SendKind::Gone};
  watcher->min_revision = std::max(watcher->min_revision, round.current_revision + 1);
  if (next.events->empty()) {
    move(next.who, *watcher, Place::Synced);
    return {next.who, SendKind::NothingToSend};
  }
  if (next.more_revision != 0) watcher->min_revision = next.more_revision;
  const SendKind kind = deliver(next.who, *watcher, next.events, round.current_revision, guards);
  if (kind == SendKind::ChannelFull) {
    make_victim(next.who, *watcher, {next.events, next.more_revision}, round.has_victims);
    return {next.who, kind};
  }
  if (next.more_revision == 0) move(next.who, *watcher, Place::Synced);
  return {next.who, kind};
}

}  // namespace orrery::watch
