// Orders the messages that have waited for a member during a pause or a silent partition.
//
// A proposal passes through one more goroutine on its way to Raft than a peer's other messages do. So a leader that was
// deposed meanwhile usually learns of its successor first, and forwards the proposal instead of appending it in vain.
//
//   differs: after a pause or a silent partition, Go's scheduler decides whether a waiting proposal or the news of a
//            new leader reaches Raft first. In Orrery the news always does.
//   in: inject_faults.cc
//   from: etcd server/etcdserver/api/rafthttp peer.go (startPeer)
#pragma once

#include "server/member.h"
#include "sim/network.h"

namespace orrery::sim {

// Makes the channel's first proposal, and the messages behind it, due no earlier than now.
// requires: the channel exists, and its head is not in the event queue
void put_proposals_last(const server::Member& reader, const ChannelId& id, Nanos now,
                        Network& network);

}  // namespace orrery::sim
