// Handles the calls of the Cluster service: adding, removing, updating, promoting and listing members.
//   differs: etcd refuses a membership change until its peers have been connected for five seconds. A simulated
//            follower requires this only of a peer that has restarted or was paused, so that scripts need not wait.
//            It also does not notice a cut link, which etcd does after five seconds, and a simulated leader at its
//            next heartbeat.
//   from: etcd server/etcdserver/server.go (AddMember, PromoteMember, RemoveMember), api/v3rpc/member.go
#include "server/membership/cluster_calls.h"

#include <algorithm>

#include "base/overloaded.h"
#include "compat/legacy/old_behavior.h"
#include "server/calls/handler_parts.h"
#include "server/membership/peer_urls.h"

namespace orrery::server {

namespace {

using raftpb::ConfChangeType;

// -- Preparing a change

// Unlike a write, a change is proposed however many committed entries wait to be applied.
ClusterPhase propose_change(const Context& context, HandlerLane& handler) {
  if (!context.has_correction(Correction::MembershipIgnoresApplyGap) && !apply_keeps_up(context))
    return refuse(handler, Errc::TooManyRequests);
  return ClusterPhase::Propose;
}

std::optional<std::vector<std::string>> checked_urls(const Context& context,
                                                     const std::vector<std::string>& urls) {
  if (!context.has_correction(Correction::PeerUrlsAreParsed)) return old_peer_urls(urls);
  if (context.release_does(Change::SocketUrlsHavePaths)) return parse_peer_urls(urls, true);
  return parse_peer_urls(urls, false);
}

ClusterPhase prepare_change(const Context& context, HandlerLane& handler, ConfChangeType type,
                            const rpc::Member& member, bool is_promote = false) {
  raftpb::ConfChange change;
  change.type = type;
  change.node_id = member.id;
  if (type != ConfChangeType::RemoveNode) {
    change.context = Blob(to_json(ChangeContext{.member = member, .is_promote = is_promote}));
  }
  get<ClusterCall>(handler.kind).change = change;
  return propose_change(context, handler);
}

// -- Would the cluster keep its majority?

// Returns the stream to a simulated member. It is not open if the member has never started.
PeerStream stream_to(const Context& context, const rpc::Member& member) {
  if (member.name.empty()) return {.open_since = std::nullopt};
  return context.effects.stream_between(context.member.no(), number_of(context.member, member.id));
}

bool has_open_stream(const Context& context, const rpc::Member& member) {
  if (!context.has_correction(Correction::HealthComesFromStreams)) return true;
  return stream_to(context, member).open_since.has_value();
}

bool has_healthy_stream(const Context& context, const rpc::Member& member, Nanos since) {
  if (!context.has_correction(Correction::HealthComesFromStreams)) return true;
  const PeerStream stream = stream_to(context, member);
  const bool is_exempt = !is_leader(context.memory) && !stream.was_broken;
  return stream.open_since && (is_exempt || *stream.open_since <= since);
}

// A newly elected leader cannot have heard from every member for a whole HealthInterval, even if all connections work.
bool replied_after_election(const Context& context, NodeId id) {
  if (!context.has_correction(Correction::ElectionKeepsConnections)) return false;
  const Nanos first_replies =
      context.memory.leader_since + context.settings().raft.election_timeout().value();
  return active_before(context.memory, id, first_replies);
}

// Whether the connection to a peer has been up for etcd's HealthInterval. Peers in other processes report their
// connections.
bool is_connected(const Context& context, const rpc::Member& member) {
  if (member.id == context.member.id()) return true;
  const VolatileState& memory = context.memory;
  const bool has_external_peers = context.settings().members.others_outside;
  const Nanos since = context.now() - seconds(5).value();
  if (!has_external_peers && !has_healthy_stream(context, member, since)) return false;
  if (!has_external_peers && !is_leader(memory)) return !member.name.empty();
  if (active_before(memory, member.id, since)) return true;
  if (has_external_peers) return false;
  if (replied_after_election(context, member.id)) return true;
  const bool is_new = memory.leader_since > since &&
                      std::ranges::any_of(memory.active_since,
                                          [&](const auto& peer) { return peer.second < since; });
  return is_new && memory.active_since.contains(member.id);
}

// Counts the connected voters, including this member.
std::size_t connected_voters(const Context& context) {
  return static_cast<std::size_t>(
      std::ranges::count_if(context.memory.membership.members(), [&](const auto& row) {
        return !row.second.is_learner && is_connected(context, row.second);
      }));
}

// Older releases require every voter to be connected. Newer ones require a majority of the voters plus the new
// member, which counts as down. A single member may always add a second.
bool may_add(const Context& context) {
  const std::size_t voters = context.memory.membership.voters();
  std::size_t needed = voters;
  if (context.release_does(Change::MemberAddNeedsOnlyQuorum) && voters != 1) {
    needed = (voters + 1) / 2 + 1;
  }
  const std::size_t connected = connected_voters(context);
  /// True if enough voters have been connected for 5 seconds.
  return connected >= needed;
}

// A member that was never connected may be removed, because no quorum depends on it.
bool may_remove(const Context& context, NodeId id) {
  const rpc::Member* member = context.memory.membership.find(id);
  const bool has_external_peers = context.settings().members.others_outside;
  bool is_met = has_external_peers || is_leader(context.memory)
                    ? context.memory.active_since.contains(id)
                    : member == nullptr || !member->name.empty();
  if (is_met && !has_external_peers && member != nullptr)
    is_met = has_open_stream(context, *member);
  const bool is_self = id == context.member.id();
  /// True if the member to remove is not connected.
  if (!is_self && !is_met) return true;
  const std::size_t connected = connected_voters(context);
  const std::size_t needed = 1 + (context.memory.membership.voters() - 1) / 2;
  /// True if a majority stays connected after the member is removed.
  return connected >= needed + 1;
}

// -- Admit and Serve, for each request

ClusterPhase add(Context& context, HandlerLane& handler, const rpc::MemberAddRequest& request) {
  const auto urls = checked_urls(context, request.peer_urls);
  if (!urls) return refuse(handler, Errc::MemberUrlsInvalid);
  rpc::Member member;
  member.peer_urls = *urls;
  member.is_learner = request.is_learner;
  // The time is at least one second, so that the ID differs from that of an initial member with the same URLs.
  member.id = member_id(member.peer_urls, context.wall_clock().value() / 1'000'000'000 + 1,
                        context.member.plan().token);
  const Membership& members = context.memory.membership;
  if (context.settings().members.strict_reconfig && !request.is_learner) {
    const auto ready = members.ready_to_add_voter();
    if (!ready) return refuse(handler, ready.error());
  }
  if (context.settings().members.strict_reconfig && !may_add(context)) {
    return refuse(handler, Errc::UnhealthyCluster);
  }
  return prepare_change(
      context, handler,
      request.is_learner ? ConfChangeType::AddLearnerNode : ConfChangeType::AddNode, member);
}

ClusterPhase remove(Context& context, HandlerLane& handler,
                    const rpc::MemberRemoveRequest& request) {
  const Membership& members = context.memory.membership;
  const bool known = members.find(request.id) != nullptr;
  if (known && context.settings().members.strict_reconfig && !members.is_learner(request.id)) {
    const auto ready = members.ready_to_remove(request.id);
    if (!ready) return refuse(handler, ready.error());
    if (!may_remove(context, request.id)) {
      return refuse(handler, Errc::UnhealthyCluster);
    }
  }
  rpc::Member member;
  member.id = request.id;
  return prepare_change(context, handler, ConfChangeType::RemoveNode, member);
}

ClusterPhase update(Context& context, HandlerLane& handler,
                    const rpc::MemberUpdateRequest& request) {
  if (!context.release_does(Change::UpdateAcceptsAnyUrl) &&
      !checked_urls(context, request.peer_urls)) {
    return refuse(handler, Errc::MemberUrlsInvalid);
  }
  rpc::Member member;
  member.id = request.id;
  member.peer_urls = request.peer_urls;
  member.is_learner = context.memory.membership.is_learner(request.id);
  /// Bug #21694: the change does not say that the member is a learner.
  if (context.has_bug(Bug::MemberUpdateClearsLearner)) member.is_learner = false;
  if (context.release_does(Change::UpdateClearsLearner)) member.is_learner = false;
  return prepare_change(context, handler, ConfChangeType::UpdateNode, member);
}

// Only the leader knows how far a learner has caught up.
ClusterPhase promote(Context& context, std::uint64_t no, HandlerLane& handler,
                     const rpc::MemberPromoteRequest& request) {
  VolatileState& memory = context.memory;
  LeaderWait& wait = get<ClusterCall>(handler.kind).wait;
  // A follower may have acknowledged the learner's addition before this member has applied it (etcd #15096).
  if (context.release_does(Change::PromotionWaitsForApply) &&
      must_catch_up(context, wait, memory.raft.log().committed())) {
    begin_catch_up(context, no, wait, memory.raft.log().committed());
    return ClusterPhase::CatchUp;
  }
  if (!is_leader(memory)) {
    // Without the token the leader refuses, and the follower retries until the call times out.
    if (!context.release_does(Change::FollowersForwardTokens) && memory.auth.enabled()) {
      wait.retry_at = handler.deadline;
      return ClusterPhase::WaitPeer;
    }
    return ClusterPhase::Forward;
  }
  const raft::ProgressMap* progress = memory.raft.progress();
  const auto* learner = progress == nullptr ? nullptr : progress->find(request.id);
  if (context.release_does(Change::PromotionWaitsForApply) && progress != nullptr &&
      learner == nullptr) {
    return refuse(handler, Errc::MemberNotFound);
  }
  const std::uint64_t match = learner == nullptr ? 0 : learner->match.value();
  const std::uint64_t own = memory.raft.log().last_index().value();
  /// True if the learner's matchIndex is at least 90% of the leader's last index. Without fractions, that compares ten
  /// times `match` with nine times `own`.
  const bool in_sync = learner == nullptr || match * 10 >= own * 9;
  if (!in_sync) return refuse(handler, Errc::LearnerNotReady);
  const rpc::Member* member = memory.membership.find(request.id);
  if (!context.has_correction(Correction::PromotionIsValidatedWhenApplied) && old_refusal(member))
    return refuse(handler, *old_refusal(member));
  const auto ready = memory.membership.ready_to_promote(request.id);
  if (context.settings().members.strict_reconfig && !ready) return refuse(handler, ready.error());
  rpc::Member change = member == nullptr ? rpc::Member{} : *member;
  change.id = request.id;
  return prepare_change(context, handler, ConfChangeType::AddNode, change, true);
}

ClusterPhase admit_cluster(Context& context, std::uint64_t no, HandlerLane& handler,
                           const rpc::ClusterRequest& request) {
  return visit(
      Overloaded{
          [&](const rpc::MemberAddRequest& r) { return add(context, handler, r); },
          [&](const rpc::MemberRemoveRequest& r) { return remove(context, handler, r); },
          [&](const rpc::MemberUpdateRequest& r) { return update(context, handler, r); },
          [&](const rpc::MemberPromoteRequest& r) { return promote(context, no, handler, r); },
          [&](const rpc::MemberListRequest& r) {
            if (context.release_does(Change::MemberListIsLocal)) return ClusterPhase::Serve;
            if (!r.linearizable) return ClusterPhase::Serve;
            join_next_read_round(context, no);
            return ClusterPhase::WaitRead;
          },
          [&](const auto&) {
            return apply_keeps_up(context) ? ClusterPhase::Propose
                                           : refuse(handler, Errc::TooManyRequests);
          },
      },
      request);
}

rpc::ClusterResponse serve_cluster(const Context& context, const ClusterCall& call,
                                   const rpc::ClusterRequest& request) {
  const Membership& members = context.memory.membership;
  const rpc::ResponseHeader top = header(context, 0);
  if (!call.change) return rpc::MemberListResponse{top, members.list()};
  if (holds_alternative<rpc::MemberAddRequest>(request)) {
    const rpc::Member* added = members.find(call.change->node_id);
    return rpc::MemberAddResponse{top, added == nullptr ? rpc::Member{} : *added, members.list()};
  }
  if (holds_alternative<rpc::MemberRemoveRequest>(request))
    return rpc::MemberRemoveResponse{top, members.list()};
  if (holds_alternative<rpc::MemberUpdateRequest>(request))
    return rpc::MemberUpdateResponse{top, members.list()};
  return rpc::MemberPromoteResponse{top, members.list()};
}

ProposedEntry entry_to_propose(const ClusterCall& call, const HandlerLane& handler) {
  return call.change ? ProposedEntry(*call.change) : ProposedEntry(handler.request);
}

}  // namespace

// -- The call

std::optional<ClusterPhase> cluster_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  const auto& request = get<rpc::ClusterRequest>(handler.request);
  auto& call = get<ClusterCall>(handler.kind);
  switch (call.phase) {
    case ClusterPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return ClusterPhase::Answer;
      return admit_cluster(context, no, handler, request);

    // Only for a promotion
    case ClusterPhase::CatchUp:  // waits for the apply loop, or for a second
      if (!end_catch_up(context, no, call.wait)) return refuse(handler, Errc::TimeoutWaitApplied);
      return ClusterPhase::Admit;
    case ClusterPhase::Forward: {  // waits for a leader, or the deadline
      const Forwarding forwarding = forward(context, no, handler, call.wait);
      if (forwarding == Forwarding::NotNeeded) return ClusterPhase::Admit;
      return forwarding == Forwarding::Waits ? ClusterPhase::WaitPeer : ClusterPhase::Answer;
    }
    case ClusterPhase::WaitPeer:  // waits for the leader's answer, or the time to ask again
      return call.wait.is_answered ? ClusterPhase::Answer : ClusterPhase::Forward;

    case ClusterPhase::Propose: {  // waits for a leader, or the deadline
      const ProposedEntry proposal = entry_to_propose(call, handler);
      if (!propose(context, no, handler, proposal)) return ClusterPhase::Answer;
      return ClusterPhase::WaitApply;
    }

    case ClusterPhase::WaitApply:  // waits for wake_handler, or the deadline
      if (!has_outcome(context, handler)) return refuse(handler, stop_waiting(context, handler));
      return call.change && !handler.error ? ClusterPhase::Serve : ClusterPhase::Answer;

    // Only for a linearizable list
    case ClusterPhase::WaitRead:  // waits until read_loop releases its round, perhaps with an error
      return handler.error ? ClusterPhase::Answer : ClusterPhase::Serve;

    case ClusterPhase::Serve: return answer(handler, serve_cluster(context, call, request));

    case ClusterPhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

}  // namespace orrery::server
