#include "trace/stored_log.h"

#include <utility>

#include "base/text.h"
#include "datadir/paths.h"
#include "wal/snap.h"
#include "wal/wal.h"

namespace orrery::trace {

Result<raft::Storage> stored_log(const server::Member& member) {
  const auto unreadable = [&](std::string_view why) {
    return fail(Errc::InvalidState,
                text("n{} is down, and its log cannot be read: {}", member.no(), why));
  };
  if (member.program() != nullptr) return unreadable("only its program knows the format");
  disk::Disk disk = member.disk();  // opening repairs a torn end, so it gets a copy
  const auto known = wal::valid_snapshots(disk, datadir::kWalDir);
  if (!known) return unreadable(known.error().detail);
  auto snapshot = wal::load_newest_snap(disk, datadir::kSnapDir, *known).snapshot;
  walpb::Snapshot start;
  if (snapshot) start = {snapshot->index, snapshot->term, {}};
  const auto opened = wal::open_repairing(disk, datadir::kWalDir, start);
  if (!opened) return unreadable(opened.error().detail);
  raft::Storage out;
  if (snapshot) (void)out.apply_snapshot(std::move(*snapshot));
  if (!opened->entries.empty() && opened->entries.front().index > out.last_index() + 1) {
    return unreadable("entries are missing after its snapshot");
  }
  out.append(opened->entries);
  return out;
}

}  // namespace orrery::trace
