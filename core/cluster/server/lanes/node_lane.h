// The node lane ticks Raft's clock. This header also declares the entry points into Raft that all lanes share,
// including the one for peer messages.
//   from: etcd raft node.go (run), server/etcdserver/raft.go (tick)
#pragma once

#include <cstdint>
#include <optional>

#include "proto/raftpb.h"
#include "raft/ready.h"
#include "server/lane.h"
#include "server/packet.h"

namespace orrery::server {

struct NodeLane {
  Nanos next_tick;
  bool publishing = false;       // the member's own name is proposed
  bool tells_again = false;      // publishes its name although the cluster has it already
  std::optional<Nanos> stop_at;  // set once this member is removed from the cluster
  // Raft as its last call left it, to notice changes.
  raft::RoleName role = raft::RoleName::Follower;
  Term term;
  NodeId leader;

  template <class F>
  void fields(F&& f) const {
    f("next_tick", next_tick), f("publishing", publishing), f("stop_at", stop_at);
    f("role", role), f("term", term), f("leader", leader);
    if (tells_again) f("tells_again", tells_again);
  }
  friend bool operator==(const NodeLane&, const NodeLane&) = default;
};

Readiness node_readiness(const ConstContext& look);
void run_node(Context& context);

// What raft gets with each call: guards and the number its next randomized timeout is made of.
raft::Io raft_io(Context& context);
// To be called after every call into raft: notices changes of role and leader.
void after_raft(Context& context);
// Updates the server's view of the leader from a Ready.
void see_leadership(Context& context, const raft::SoftState& soft);
// `sender`: the member that sent it; not message.from where a follower forwards what others asked.
void receive_raft(Context& context, std::uint32_t sender, const raftpb::Message& message);
// Returns false, and notifies the sender, if the sender was removed from the cluster.
bool still_belongs(Context& context, std::uint32_t sender, NodeId who);
// A peer says that this member was removed: it stops at its next tick.
void receive_removed(Context& context, const RemovedNotice& notice);

}  // namespace orrery::server
