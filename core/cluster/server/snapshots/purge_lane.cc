#include "server/snapshots/purge_lane.h"

#include "server/context.h"
#include "wal/snap.h"

namespace orrery::server {

Readiness purge_readiness(const ConstContext& context) {
  /// Go on only if files were released.
  if (!context.memory.purge.armed) return kBlocked;
  return ready_at(context.memory.purge.next);
}

void purge_loop(Context& context) {
  disk::Disk& disk = context.member.edit_disk();
  const Settings& settings = context.settings();
  std::vector<std::string> gone;
  if (settings.disk.max_wals != 0) gone = context.memory.wal.purge(disk, settings.disk.max_wals);
  for (const std::string_view suffix : {".snap", ".snap.db"}) {
    if (settings.disk.max_snapshots == 0) break;
    for (std::string& name :
         wal::purge_snaps(disk, kSnapDir, suffix, settings.disk.max_snapshots)) {
      gone.push_back(name);
    }
  }
  context.memory.purge.armed = false;
  for (const std::string& name : gone) context.note("removes {}", name);
}

}  // namespace orrery::server
