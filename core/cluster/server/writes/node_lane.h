// How time and messages get into Raft.
//
// Raft is passive: it has no clock and no socket, and does something only when it is called. Three kinds of call drive
// it. Handlers propose entries, receive_raft() passes on what peers send, and the node lane ticks its clock once per
// heartbeat interval, which is how elections and heartbeats come about. None of these calls writes or sends anything.
// Each leaves its results in the next Ready, for the Raft lane (raft_lane.h).
//
// The tick also has two chores. It publishes the member's name and URLs if the cluster lacks them, and stops a member
// that was removed.
//
//   from: etcd raft node.go (run), server/etcdserver/raft.go (tick)
#pragma once

#include <cstdint>
#include <optional>

#include "base/containers/sequence.h"
#include "proto/raftpb.h"
#include "raft/ready.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

struct NodeLane {
  Nanos next_tick;
  bool publishing = false;       // a proposal of its name and client URLs is in flight
  bool republishes = false;      // publish them even though the cluster knows them
  std::optional<Nanos> stop_at;  // set once this member is removed from the cluster
  // Raft's role, term and leader after the last call into it, for noticing changes.
  raft::RoleName role = raft::RoleName::Follower;
  Term term;
  NodeId leader;
  Sequence<raftpb::Message> proposals;  // from peers, waiting until this member has a leader

  template <class F>
  void fields(F&& f) const {
    f("next_tick", next_tick), f("publishing", publishing), f("stop_at", stop_at);
    f("role", role), f("term", term), f("leader", leader);
    if (republishes) f("republishes", republishes);
    if (!proposals.empty()) f("proposals", proposals);
  }
  friend bool operator==(const NodeLane&, const NodeLane&) = default;
};

Readiness node_readiness(const ConstContext& context);
void tick_loop(Context& context);

// Returns what every call into Raft needs: a random number for its next election timeout.
raft::Io raft_io(Context& context);
// Must follow every call into Raft. If the leader has changed, it resumes the proposals that wait for one.
void after_raft(Context& context);
// Updates the server's view of the leader from a Ready.
void see_leadership(Context& context, const raft::SoftState& soft);
// Passes a peer's message to Raft. `sender` is the address that it came from, which differs from message.from if a
// follower has forwarded it.
void receive_raft(Context& context, std::uint32_t sender, const raftpb::Message& message);
// Returns false, and notifies the sender, if the sender was removed from the cluster.
bool accepts_sender(Context& context, std::uint32_t sender, NodeId sender_id);
// Handles a peer's notice that this member was removed. The member stops at its next tick.
void receive_removed(Context& context, const RemovedNotice& notice);

}  // namespace orrery::server
