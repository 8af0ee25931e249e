// Bug: does not advance min_revision.
#include <algorithm>

#include "watch/store.h"

namespace orrery::watch {

Sent WatchStore::send_one(SyncRound& round) {
  // Watchers whose history was compacted are canceled first.
  if (!round.notices.empty()) return send_notice(round);
  const PendingSend next = round.sends.front();
  round.sends.drop_front(1);
  Watcher* watcher = watchers_.edit(next.who);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {next.who, SendKind::Gone};
  if (next.events->empty()) {
    move(next.who, *watcher, Place::Synced);
    return {next.who, SendKind::NothingToSend};
  }
  if (next.more_revision != 0) watcher->min_revision = next.more_revision;
  const SendKind kind = deliver(next.who, *watcher, next.events, round.current_revision);
  if (kind == SendKind::ChannelFull) {
    make_victim(next.who, *watcher, {next.events, next.more_revision}, round.has_victims);
    return {next.who, kind};
  }
  if (next.more_revision == 0) move(next.who, *watcher, Place::Synced);
  return {next.who, kind};
}

}  // namespace orrery::watch
