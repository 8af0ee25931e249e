// The Raft lane processes one Ready (raft/ready.h) at a time: it writes and syncs the WAL and sends messages. New
// entries start in Raft's unstable log. This lane writes them to the WAL on disk and then appends them to the in-memory
// storage (raft/storage.h) that Raft reads from.
//
// A crash can fall between any two phases, so their order is what makes Raft's promises durable:
// - A follower sends only after its fsync, because the receiver counts its vote or acknowledgment (Figure 2).
// - A leader sends before its fsync, so that all disks write in parallel. That is safe because it counts its own copy
//   only after Advance (thesis 10.2.1).
// - A snapshot is saved before the commit index that refers to it, and older segments are released last. In any other
//   order, a restart could find a gap in the log (etcd #10219).
// - Only committed entries go to the apply lane, because applying cannot be undone.
//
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

// The phases, in order. A put runs those with a star.
// * TakeReady   take the Ready, pass on committed entries and read states, update the server's view of the leader
//   Demote      (only after losing leadership) stop expiring leases
// * LeaderSend  (only a leader with messages) send in parallel with the write
//   SaveSnap    (only with a snapshot, like the next three) write its .snap file
//   SyncSnap    fdatasync
//   RecordSnap  record in the WAL that the file is complete
//   SyncRecord  fdatasync
// * WalWrite    write the entries and HardState to the WAL, if there are any
// * WalSync     fdatasync (only if entries, term or vote changed)
//   WalCut      (only when the segment is full) roll over to a new segment
//   SyncState   (only with a snapshot, like the next two) sync the hard state; apply may then install the snapshot
//   StoreSnap   put the snapshot in Raft's storage
//   Release     allow older segments and received files to be deleted
// * Append      add the entries to Raft's storage; a follower sends its messages
// * Advance     tell Raft that the Ready is processed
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
  CopyOnWrite<raft::Ready> ready;
  bool leader = false;    // this member led when the Ready was taken
  Nanos taken_at;         // when the Ready was taken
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
