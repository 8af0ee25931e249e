// The snapshot receive lane saves a snapshot from the leader to a file, and only then passes its message to Raft.
//
//   Write -> Sync -> Rename -> Process -> Reply      (a disk error skips to Reply)
//
//   Write    write the leader's backend file under a temporary name
//   Sync     fsync it
//   Rename   rename it to INDEX.snap.db
//   Process  pass the MsgSnap to Raft
//   Reply    tell the sender whether it worked
//
//   differs: an etcd member can receive several Raft snapshots at once, an Orrery member only one.
//   from: etcd server/etcdserver/api/rafthttp/http.go (snapshotHandler), api/snap/db.go (SaveDBFrom)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

struct ReceivedSnapshot {
  Address from;
  CopyOnWrite<SnapshotPost> post;

  ORRERY_FIELDS(from, post);
  friend bool operator==(const ReceivedSnapshot&, const ReceivedSnapshot&) = default;
};

struct SnapReceiveLane {
  enum class [[nodiscard]] Phase : std::uint8_t { Write, Sync, Rename, Process, Reply };
  Phase phase = Phase::Write;
  Sequence<CopyOnWrite<ReceivedSnapshot>> queue;  // the front is being received
  bool ok = true;                                 // what Reply will say
  Nanos due;                                      // when the running fsync ends

  ORRERY_FIELDS(phase, queue, ok, due);
  friend bool operator==(const SnapReceiveLane&, const SnapReceiveLane&) = default;
};
using SnapReceivePhase = SnapReceiveLane::Phase;
std::string_view to_text(SnapReceiveLane::Phase phase);

// Runs one phase, and returns the next.
SnapReceivePhase snapshot_receive_loop(Context& context, SnapReceiveLane& lane);
Readiness snap_receive_readiness(const ConstContext& context);
void receive_snapshot(Context& context, const Address& from, const CopyOnWrite<SnapshotPost>& post);

}  // namespace orrery::server
