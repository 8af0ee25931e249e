// The Raft lane processes one Ready (raft/ready.h) at a time: it writes and syncs the WAL and sends messages. New
// entries start in Raft's unstable log. This lane writes them to the WAL on disk and then appends them to the
// in-memory storage (raft/storage.h) that Raft reads from.
//   from: etcd server/etcdserver/raft.go (raftNode.start)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/containers/copy_on_write.h"
#include "base/field_reflection.h"
#include "raft/ready.h"
#include "server/lane.h"
#include "wal/wal.h"

namespace orrery::server {

// The phases, in their order. A put takes those with a star.
// * TakeReady   take it; committed entries and read states are handed on; the server's view of who leads
//   Demote      (only when a member that counted the leases' time leads no more) it counts no longer
// * LeaderSend  a leader sends in parallel with its own write (only a leader with messages)
//   SaveSnap    (only with a snapshot, as the next three) its .snap file
//   SyncSnap    fdatasync
//   RecordSnap  the WAL says that the file is complete
//   SyncRecord  fdatasync
// * WalWrite    entries and HardState to the WAL (only if there are any)
// * WalSync     fdatasync (only if entries, term or vote changed)
//   WalCut      (only when the segment is full) the phases of going to a new one
//   SyncState   (only with a snapshot, as the next two) the hard state too, before older segments may go; apply may
//               install
//   StoreSnap   raft's storage begins with the snapshot
//   Release     segments and received files that are older need not be kept
// * Append      entries to raft's storage; a follower sends now
// * Advance     raft learns that the Ready is dealt with
struct RaftLane {
  enum class Phase : std::uint8_t {
    TakeReady,
    Demote,
    LeaderSend,
    SaveSnap,
    SyncSnap,
    RecordSnap,
    SyncRecord,
    WalWrite,
    WalSync,
    WalCut,
    SyncState,
    StoreSnap,
    Release,
    Append,
    Advance
  };
  Phase phase = Phase::TakeReady;
  wal::CutPhase cut = wal::CutPhase::Done;
  Shared<raft::Ready> ready;
  bool leader = false;    // when the Ready was taken
  Nanos taken_at;         // and when that was
  Nanos due;              // when the running fsync ends
  std::string snap_path;  // of the .snap file being saved
  // Append waits until apply has finished this job (a conf change); 0 = none
  std::uint64_t wait_conf_job = 0;
  std::uint64_t persisted_job = 0;  // the newest job whose snapshot is on disk

  ORRERY_FIELDS(phase, cut, ready, leader, due, taken_at, snap_path, wait_conf_job, persisted_job);
  friend bool operator==(const RaftLane&, const RaftLane&) = default;
};
std::string_view to_text(RaftLane::Phase phase);

Readiness raft_readiness(const ConstContext& look);
void run_raft(Context& context);

}  // namespace orrery::server
