// A call of the Maintenance service. These have little in common, so each takes its own way from Admit to Answer:
//
//   Status, Hash, HashKV  Serve
//   Alarm                 Propose -> WaitApply, like a write
//   Downgrade             WaitRead -> Serve, and for a change Propose -> WaitApply -> Serve
//   MoveLeader            WaitLeader, which looks at every tick whether the target leads
//   Defragment            Defrag (backend_defrag.h)
//   Snapshot              SnapshotCommit -> SnapshotSend, once for each message
//
//   also in: snapshots/snapshot_call.cc
#pragma once

#include <cstdint>
#include <optional>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/maintenance/backend_defrag.h"
#include "server/simulator/lane.h"
#include "server/writes/backend_commit.h"

namespace orrery::server {

// The committed backend file on its way to a client, which gets it in messages of 32 KiB, and then its SHA-256.
struct SnapshotStream {
  std::optional<CommitFrame> commit;
  Sequence<Blob> blocks;
  std::uint64_t sent = 0;  // blocks sent so far

  ORRERY_FIELDS(commit, blocks, sent);
  friend bool operator==(const SnapshotStream&, const SnapshotStream&) = default;
};

struct MaintenanceCall {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Admit,
    WaitRead,
    Serve,
    Propose,
    WaitApply,
    WaitLeader,
    Defrag,
    SnapshotCommit,
    SnapshotSend,
    Answer
  };
  Phase phase = Phase::Admit;
  // For a NOSPACE alarm, the ID of the request that is refused once the alarm is raised, or 0.
  std::uint64_t over_quota_request = 0;
  std::optional<rpc::DowngradeInfoSetRequest> downgrade;  // what a Downgrade call proposes
  Nanos next_look;                                        // for MoveLeader
  std::optional<DefragFrame> defrag;
  std::optional<SnapshotStream> snapshot;

  ORRERY_FIELDS(phase, over_quota_request, downgrade, next_look, defrag, snapshot);
  friend bool operator==(const MaintenanceCall&, const MaintenanceCall&) = default;
};
using MaintenancePhase = MaintenanceCall::Phase;

// Runs one phase of the handler numbered `no`, and returns the next.
std::optional<MaintenancePhase> maintenance_call(Context& context, std::uint64_t no,
                                                 HandlerLane& handler);

// -- snapshots/snapshot_call.cc

MaintenancePhase snapshot_commit(Context& context, std::uint64_t no, MaintenanceCall& call);
MaintenancePhase snapshot_send(Context& context, HandlerLane& handler, SnapshotStream& stream);
Readiness snapshot_commit_readiness(const ConstContext& context, const MaintenanceCall& call);

}  // namespace orrery::server
