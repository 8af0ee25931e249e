// InstallFrame installs a snapshot received from the leader, replacing the member's backend and all state derived
// from it.
//
//   Rename -> Open -> Index -> Lessor -> Store -> Alarms -> Auth -> Members -> Finish
//
//   Rename   once the Raft lane has persisted the snapshot, take the batch tx lock and replace db with INDEX.snap.db
//   Open     open the new file as a backend
//   Index    read its consistent index
//   Lessor   read its leases
//   Store    rebuild the key index, attach keys to leases, make all watchers unsynced, and release the lock
//   Alarms   read its alarms
//   Auth     read its users and roles
//   Members  read its member list
//   Finish   set the applied index and term to the snapshot's
//
//   from: etcd server/etcdserver/server.go (applySnapshot), storage/backend.go (OpenSnapshotBackend),
//         storage/mvcc/watchable_store.go (Restore)
#pragma once

#include <cstdint>
#include <string_view>

#include "backend/backend.h"
#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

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
  backend::Backend backend;  // the new backend, from Open until Store

  ORRERY_FIELDS(phase, backend);
  friend bool operator==(const InstallFrame&, const InstallFrame&) = default;
};
std::string_view to_text(InstallFrame::Phase phase);

Readiness readiness(const ConstContext& context, const InstallFrame& frame);
// Runs one phase. Returns true when the installation is done.
bool run_frame(Context& context, InstallFrame& frame);

}  // namespace orrery::server
