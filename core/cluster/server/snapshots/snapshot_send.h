// The snapshot send lane sends the backend file to a follower that needs compacted entries, and reports the outcome
// to Raft.
//
//   MsgSnap in `asked` --apply lane's Merge--> in flight --reply--> arrived --Settle--> forgotten
//                                                  +--error, or Settle at the timeout--> failed
//
// Its one phase, Settle, takes the transfer whose time is up. While any transfer is remembered, Raft's log is not
// compacted, so that the follower can continue from the snapshot.
//
//   differs: sending a snapshot to a peer prevents reuse of backend pages and delays a defragmentation in etcd, but not
//            in Orrery.
//   from: etcd server/etcdserver/snapshot_merge.go, server.go (sendMergedSnap), api/rafthttp/snapshot_sender.go,
//         peer.go (ReportUnreachable)
#pragma once

#include <cstdint>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "proto/raftpb.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

// A snapshot that was sent to a follower, together with the backend's file.
struct SnapshotTransfer {
  NodeId to;
  std::uint32_t to_no = 0;
  Index index;
  bool arrived = false;  // delivered, but still counted as in flight for a while
  Nanos due;             // when it times out or, once it has arrived, is forgotten

  ORRERY_FIELDS(to, to_no, index, arrived, due);
  friend bool operator==(const SnapshotTransfer&, const SnapshotTransfer&) = default;
};

struct SnapSendLane {
  // Raft's MsgSnap messages that wait for the apply lane to attach the backend's file.
  Sequence<raftpb::Message> asked;
  OrderedMap<std::uint64_t, SnapshotTransfer> transfers;
  std::uint64_t next = 1;

  ORRERY_FIELDS(asked, transfers, next);
  friend bool operator==(const SnapSendLane&, const SnapSendLane&) = default;
};

Readiness snap_send_readiness(const ConstContext& context);
void snapshot_send_loop(Context& context);

// Sends the oldest waiting MsgSnap, updated to the applied index, with the backend's file.
// requires: the batch is committed
void send_merged_snapshot(Context& context);
void receive_snapshot_reply(Context& context, const SnapshotReply& reply);
// Handles the loss of a message to a member in another process.
void receive_loss(Context& context, const Address& from);
// Marks a peer as connected. `sender_id` is its ID, or 0 if it runs in another process.
void receive_connection(Context& context, const Address& from, NodeId sender_id);

}  // namespace orrery::server
