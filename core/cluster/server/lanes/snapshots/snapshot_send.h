// The snapshot send lane sends the backend file to a follower that needs compacted entries, and reports the outcome
// to Raft.
//   differs: sending a snapshot prevents reuse of backend pages in etcd, but not in Orrery.
//   from: etcd server/etcdserver/snapshot_merge.go, server.go (sendMergedSnap), api/rafthttp/snapshot_sender.go,
//         peer.go (ReportUnreachable)
#pragma once

#include <cstdint>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "proto/raftpb.h"
#include "server/lane.h"
#include "server/packet.h"

namespace orrery::server {

// A merged snapshot, Raft's own and the store's file, on its way to a follower.
struct SnapshotTransfer {
  NodeId to;
  std::uint32_t to_no = 0;
  Index index;
  bool arrived = false;  // delivered, but still counted as in flight for a while
  Nanos due;             // given up then; once arrived: no longer counted

  ORRERY_FIELDS(to, to_no, index, arrived, due);
  friend bool operator==(const SnapshotTransfer&, const SnapshotTransfer&) = default;
};

// While a transfer is counted, raft's log is not compacted. The lane's one phase takes the transfer that is due: it is
// given up, or no longer counted.
struct SnapSendLane {
  // MsgSnap of raft's, each to be merged with the backend by apply
  Sequence<raftpb::Message> asked;
  OrderedMap<std::uint64_t, SnapshotTransfer> transfers;
  std::uint64_t next = 1;

  ORRERY_FIELDS(asked, transfers, next);
  friend bool operator==(const SnapSendLane&, const SnapSendLane&) = default;
};

Readiness snap_send_readiness(const ConstContext& look);
void run_snap_send(Context& context);

// Answers the oldest MsgSnap with what is applied now. requires: the batch is committed
void send_merged_snapshot(Context& context);
void receive_snapshot_reply(Context& context, const SnapshotReply& reply);
// Handles the loss of a message to a member in another process.
void receive_loss(Context& context, const Address& from);
// `who`: as ConnectionMade has it.
void receive_connection(Context& context, const Address& from, NodeId who);

}  // namespace orrery::server
