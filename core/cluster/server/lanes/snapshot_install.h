// InstallFrame installs a snapshot received from the leader, replacing the member's backend and all state derived
// from it.
//   from: etcd server/etcdserver/server.go (applySnapshot), storage/backend.go (OpenSnapshotBackend),
//         storage/mvcc/watchable_store.go (Restore)
#pragma once

#include <cstdint>
#include <string_view>

#include "backend/backend.h"
#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

// The phases; the batch tx lock is held from Rename to Store.
//   Rename   (waits until the raft lane has persisted the snapshot) INDEX.snap.db takes the db's place
//   Open     the new file becomes a backend
//   Index    the consistent index is the new file's
//   Lessor   leases, without their keys
//   Store    rebuilds the key index, leases get their keys; every watcher has to look again (takes the watch mutex)
//   Alarms   ·  Auth  ·  Members   from the rows of each
//   Finish   applied index and term are the snapshot's
struct InstallFrame {
  enum class Phase : std::uint8_t {
    Rename,
    Open,
    Index,
    Lessor,
    Store,
    Alarms,
    Auth,
    Members,
    Finish
  };
  Phase phase = Phase::Rename;
  backend::Backend backend;  // from Open to Store

  ORRERY_FIELDS(phase, backend);
  friend bool operator==(const InstallFrame&, const InstallFrame&) = default;
};
std::string_view to_text(InstallFrame::Phase phase);

Readiness readiness(const ConstContext& look, const InstallFrame& frame);
// Runs one phase. Returns true when the installation is done.
bool run_frame(Context& context, InstallFrame& frame);

}  // namespace orrery::server
