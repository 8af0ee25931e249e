#include "datadir/joining_member.h"

#include "backend/backend.h"
#include "datadir/dump.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "proto/walpb.h"
#include "wal/wal.h"

namespace orrery::datadir {

Result<disk::Disk> joining_member_disk(NodeId member, std::uint64_t cluster) {
  disk::Disk disk;
  backend::Backend store = backend::Backend::create();
  store.end_tx();
  (void)store.begin_commit();
  store.finish_commit();
  disk.install(kDbPath, joined_blocks(store.blocks()));
  const walpb::Metadata metadata{.node_id = member, .cluster_id = cluster};
  auto log = wal::Wal::create(disk, kWalDir, walpb::encode(metadata));
  if (!log) return fail(log.error());
  return disk;
}

}  // namespace orrery::datadir
