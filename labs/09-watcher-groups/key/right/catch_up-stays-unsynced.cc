// Another design: leaves a watcher with a full channel unsynced, for a later round.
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
  SendKind kind = SendKind::NothingToSend;
  if (!next.events->empty())
    kind = deliver(next.who, *watcher, next.events, round.current_revision);
  if (kind == SendKind::ChannelFull) return {next.who, kind};
  const bool is_partial = next.more_revision != 0;
  const std::int64_t needs = is_partial ? next.more_revision : round.current_revision + 1;
  watcher->min_revision = std::max(watcher->min_revision, needs);
  if (!is_partial) move(next.who, *watcher, Place::Synced);
  return {next.who, kind};
}

}  // namespace orrery::watch
