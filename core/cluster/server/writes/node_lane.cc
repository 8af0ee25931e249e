#include "server/writes/node_lane.h"

#include <utility>

#include "base/text.h"
#include "server/context.h"

namespace orrery::server {

// -- Every call into Raft

namespace {

std::string_view role_text(raft::RoleName role) {
  switch (role) {
    case raft::RoleName::Follower: return "follower";
    case raft::RoleName::PreCandidate: return "pre-candidate";
    case raft::RoleName::Candidate: return "candidate";
    case raft::RoleName::Leader: return "leader";
  }
  return "";
}

void note_new_role(const Context& context) {
  const raft::Raft& raft = context.memory.raft;
  const NodeLane& node = context.memory.node;
  if (!context.effects.noting() || (node.role == raft.role() && node.term == raft.term())) return;
  context.effects.note(
      text("n{}@{} is {}", context.member.no(), raft.term().value(), role_text(raft.role())));
}

void touch_handlers(Context& context) {
  for (const auto& [no, handler] : context.memory.handlers) context.touch_handler(no);
}

}  // namespace

raft::Io raft_io(Context& context) {
  // The number depends on the term and the restart count, so the election timeout is constant within a term.
  const std::uint64_t entropy =
      context.effects.draw(Purpose::ElectionTimeout, context.member.no(),
                           combine(context.memory.raft.term().value(), context.member.restarts()));
  return {.entropy = entropy, .log = nullptr};
}

// Proposals that wait for a leader learn of one here. The rest of the server learns of it only when the Raft lane takes
// the next Ready, in see_leadership.
void after_raft(Context& context) {
  const raft::Raft& raft = context.memory.raft;
  NodeLane& node = context.memory.node;
  note_new_role(context);
  node.role = raft.role();
  node.term = raft.term();
  if (raft.leader() == node.leader) return;
  node.leader = raft.leader();
  touch_handlers(context);
  if (node.leader == NodeId(0)) return;
  for (const raftpb::Message& proposal : std::exchange(node.proposals, {}))
    (void)context.memory.raft.step(raft_io(context), proposal);
}

void see_leadership(Context& context, const raft::SoftState& soft) {
  VolatileState& memory = context.memory;
  const bool is_new = soft.leader != NodeId(0) && soft.leader != memory.seen_leader;
  memory.seen_role = soft.role;
  memory.seen_leader = soft.leader;
  touch_handlers(context);
  if (!is_new) return;
  memory.leader_since = context.now();
  reset_leaderless_ticks(context);
  notify_leader_changed(context);
}

// -- A peer's message

bool accepts_sender(Context& context, std::uint32_t sender, NodeId sender_id) {
  const bool removed = context.memory.membership.removed().contains(sender_id);
  /// True if the sender was never removed from the cluster.
  if (!removed) return true;
  context.send(member_address(sender), Channel::General, RemovedNotice{sender_id});
  return false;
}

namespace {

// Such a message names its original sender, but may come from the address of a follower that has passed it on.
bool is_forwarded(raftpb::MessageType type) {
  return type == raftpb::MessageType::Prop || type == raftpb::MessageType::ReadIndex ||
         type == raftpb::MessageType::TransferLeader;
}

// Raft would drop a proposal while it knows no leader, so etcd's Raft loop takes none until it does. A peer's proposal
// can thus outlive the term in which it was sent, and its client's timeout.
// from: etcd server/etcdserver/api/rafthttp peer.go (startPeer), raft node.go (run)
bool must_await_leader(const Context& context, const raftpb::Message& message) {
  if (!context.has_correction(Correction::ForwardedProposalsAwaitLeader)) return false;
  if (message.type != raftpb::MessageType::Prop) return false;
  /// True if this member knows no leader to take the proposal.
  return context.memory.raft.leader() == NodeId(0);
}

}  // namespace

// from: etcd server/etcdserver/api/rafthttp http.go (addRemoteFromRequest, streamHandler.ServeHTTP)
void receive_raft(Context& context, std::uint32_t sender, const raftpb::Message& message) {
  VolatileState& memory = context.memory;
  // A member that reuses another's address receives messages meant for that one, and must drop them.
  const bool is_for_another = message.to != context.member.id();
  /// Bug #17078: it accepts messages that are meant for another member.
  if (!context.has_bug(Bug::AcceptMsgForOtherId)) {
    /// Go on only if the message is for this member.
    if (is_for_another) return;
  }
  const NodeId from = message.from;
  if (!accepts_sender(context, sender, from)) return;
  if (from != NodeId(0) && !memory.active_since.contains(from))
    memory.active_since.put(from, context.now());
  if (!is_forwarded(message.type) && number_of(context.member, from) == 0)
    memory.remotes.put(from, sender);
  if (must_await_leader(context, message)) return memory.node.proposals.push_back(message);

  // A message that Raft refuses, such as a reply from an unknown peer, is dropped, as in etcd.
  (void)memory.raft.step(raft_io(context), message);
  after_raft(context);
}

void receive_removed(Context& context, const RemovedNotice& notice) {
  const bool is_meant = notice.member == context.member.id();
  /// Go on only if the removal notice names this member.
  if (!is_meant) return;
  if (!context.memory.node.stop_at) context.memory.node.stop_at = context.now();
}

// -- The tick

namespace {

// Publishes this member's name and client URLs. A joining member does so once it belongs to the cluster, and any member
// does when its address has changed.
void publish(Context& context) {
  VolatileState& memory = context.memory;
  const rpc::Member* self = memory.membership.find(context.member.id());
  if (self == nullptr || memory.node.publishing || memory.raft.leader() == NodeId(0)) return;
  const ClusterPlan::Peer& peer = context.member.plan().peers[context.member.no() - 1];
  const bool is_known = self->name == peer.name && self->client_urls == peer.client_urls();
  if (is_known && !memory.node.republishes) return;
  memory.node.publishing = true;
  begin_own_call(context, rpc::ClusterRequest(rpc::ClusterMemberAttrSetRequest{
                              context.member.id(), {peer.name, peer.client_urls()}}));
}

void stop_if_removed(const Context& context) {
  const std::optional<Nanos>& at = context.memory.node.stop_at;
  if (!at || context.now() < *at) return;
  const std::string why = "the member has been permanently removed from the cluster";
  // Only old saved runs take this branch.
  if (!context.has_correction(Correction::RemovedMemberClosesFiles))
    context.panic(why, StopReason::Removed);
  exit_cleanly(context.effects, context.member);
  context.panic(why, StopReason::Removed);
}

// A member that was removed while it was down or partitioned gets no messages. If it is not a voter, it sends none
// either, so only reconnecting tells it that it was removed.
// from: etcd server/etcdserver/api/rafthttp stream.go (streamReader.run)
void reopen_streams(Context& context) {
  if (!context.has_correction(Correction::ReopensSilentStreams)) return;
  if (context.settings().members.others_outside) return;  // a live server has real streams
  const raft::State& raft = context.memory.raft.state();
  if (raft.is_promotable() || raft.is_leader()) return;
  const int silence = raft.election_elapsed - raft.config.election_ticks;
  if (silence < 0 || silence % raft.config.election_ticks != 0) return;
  for (const auto& [id, other] : context.memory.membership.members()) {
    const std::uint32_t no = number_of(context.member, id);
    if (no == 0 || no == context.member.no()) continue;
    context.send(member_address(no), Channel::General, ConnectionMade{context.member.id()});
  }
}

}  // namespace

void tick_loop(Context& context) {
  stop_if_removed(context);
  publish(context);
  context.memory.raft.tick(raft_io(context));
  reopen_streams(context);
  end_leaderless_streams(context);
  // Like Go's ticker, this one drops the ticks that a stalled member has missed.
  const std::int64_t interval = context.settings().raft.tick.value();
  Nanos& next_tick = context.memory.node.next_tick;
  next_tick = next_tick + interval;
  if (next_tick <= context.now()) next_tick = context.now() + interval;
  after_raft(context);
}

Readiness node_readiness(const ConstContext& context) {
  return ready_at(context.memory.node.next_tick);
}

}  // namespace orrery::server
