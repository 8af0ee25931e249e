// The snapshot lane takes a Raft snapshot at the applied index and saves it, after which the log can be compacted.
// The Raft snapshot holds only the position and membership; the keys travel in the backend file (snapshot_send.h). A
// receiver keeps that file as INDEX.snap.db (snapshot_receive.h) and installs it (snapshot_install.h) only after
// the WAL records the snapshot, so a crash leaves either the old state or the complete new one.
//
//   Create -> WriteFile -> SyncFile -> Record -> SyncRecord -> Release -> Compact
//      |                                                                     ^
//      +-------------------- a snapshot in memory only ----------------------+
//
//   Create      put the snapshot in Raft's storage; the job ends if a newer one is there
//   WriteFile   write TERM-INDEX.snap
//   SyncFile    fsync it
//   Record      record in the WAL that the file is complete
//   SyncRecord  fsync the WAL
//   Release     allow older segments and received files to be deleted
//   Compact     drop entries from Raft's storage, but keep some for slow followers
//
//   from: etcd server/etcdserver/server.go (snapshot, compactRaftLog), storage/storage.go (SaveSnap,
//         Release)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "compat/version.h"
#include "proto/raftpb.h"
#include "server/membership/membership.h"
#include "server/settings.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct Behavior;

struct SnapshotJob {
  raftpb::Snapshot snapshot;
  bool to_disk = true;

  ORRERY_FIELDS(snapshot, to_disk);
  friend bool operator==(const SnapshotJob&, const SnapshotJob&) = default;
};

struct SnapshotLane {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Create,
    WriteFile,
    SyncFile,
    Record,
    SyncRecord,
    Release,
    Compact
  };
  Phase phase = Phase::Create;
  Sequence<CopyOnWrite<SnapshotJob>> jobs;  // the first one is running
  std::string path;                         // of the running job's .snap file
  Nanos due;                                // when the running fsync ends

  ORRERY_FIELDS(phase, jobs, path, due);
  friend bool operator==(const SnapshotLane&, const SnapshotLane&) = default;
};
using SnapshotPhase = SnapshotLane::Phase;
std::string_view to_text(SnapshotLane::Phase phase);

// Runs one phase, and returns the next.
SnapshotPhase snapshot_loop(Context& context, SnapshotLane& lane);
Readiness snapshot_readiness(const ConstContext& context);

// Reports whether a snapshot is due, on disk or, from 3.6 on, only in memory.
bool wants_snapshot(const VolatileState& memory, const Settings& settings,
                    const Behavior& behavior);
bool wants_snapshot_on_disk(const VolatileState& memory, const Settings& settings,
                            const Behavior& behavior);
void begin_snapshot(Context& context);
// Compares the members' IDs and which of them are learners.
bool are_same_members(const Membership& one, const Membership& other);
// Returns a Raft snapshot at the applied index. Its data is the member list, encoded as etcd's v2 store.
raftpb::Snapshot applied_snapshot(const Context& context);
// Allows the WAL segments before the index to be purged, and deletes older received files.
void release_snapshot(Context& context, Index index);
// Returns where the backend file of a received snapshot is kept: "member/snap/%016x.snap.db".
std::string received_db_path(Index index);

}  // namespace orrery::server
