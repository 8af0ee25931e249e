// Handles the calls of the Cluster and Maintenance services.
//   differs: before a membership change, etcd checks which peers are connected. A simulated follower receives
//            messages only from the leader, so it treats every member that has ever started as connected.
// from: etcd server/etcdserver/server.go (AddMember, PromoteMember, RemoveMember, MoveLeader), api/v3rpc/member.go,
//       api/v3rpc/maintenance.go
#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using HandlerPhase = HandlerLane::Phase;
using raftpb::ConfChangeType;

void propose(HandlerLane& handler, ConfChangeType type, const rpc::Member& member,
             bool is_promote = false) {
  raftpb::ConfChange change;
  change.type = type;
  change.node_id = member.id;
  if (type != ConfChangeType::RemoveNode) {
    change.context = Blob(to_json(ChangeContext{.member = member, .is_promote = is_promote}));
  }
  handler.change = change;
  handler.after_apply = HandlerPhase::Serve;
  handler.phase = HandlerPhase::Propose;
}

// Whether the connection to a peer has been up for etcd's HealthInterval. Peers in other processes report their
// connections. In the simulator only the leader hears from every peer, so a follower counts as connected any member
// that has started at least once.
bool is_connected(const Context& context, const rpc::Member& member) {
  if (member.id == context.member.id()) return true;
  const VolatileState& run = context.run;
  const bool is_told = context.settings().members.others_outside;
  if (!is_told && !is_leader(run)) return !member.name.empty();
  const Nanos since = context.step.now() - seconds(5).value();
  if (active_before(run, member.id, since)) return true;
  if (is_told) return false;
  // A newly elected leader cannot have heard from every member for that long, even if all connections work.
  const bool is_new =
      run.leader_since > since &&
      std::ranges::any_of(run.active_since, [&](const auto& peer) { return peer.second < since; });
  return is_new && run.active_since.contains(member.id);
}

// Oneself counts.
std::size_t connected_voters(const Context& context) {
  return static_cast<std::size_t>(
      std::ranges::count_if(context.run.membership.members(), [&](const auto& row) {
        return !row.second.is_learner && is_connected(context, row.second);
      }));
}

// Older releases require every voter to be connected. Newer ones require a majority of the voters plus the new
// member, which counts as down. A single member may always add a second.
bool may_add(const Context& context) {
  const std::size_t voters = context.run.membership.voters();
  const bool old = !context.follows(PatchChange::MemberAddNeedsOnlyQuorum);
  const std::size_t needed = old || voters == 1 ? voters : (voters + 1) / 2 + 1;
  const std::size_t connected = connected_voters(context);
  return context.step.guards()(connected >= needed,
                               "enough voters have been connected for 5 seconds",
                               {{"connected", connected}, {"needed", needed}});
}

// A member that was never connected may be removed, because no quorum depends on it.
bool may_remove(const Context& context, NodeId id) {
  const Guards& guards = context.step.guards();
  const rpc::Member* member = context.run.membership.find(id);
  const bool is_told = context.settings().members.others_outside;
  const bool is_met = is_told || is_leader(context.run)
                          ? context.run.active_since.contains(id)
                          : member == nullptr || !member->name.empty();
  const bool is_self = id == context.member.id();
  if (guards(!is_self && !is_met, "the member to remove is not connected")) return true;
  const std::size_t connected = connected_voters(context);
  const std::size_t needed = 1 + (context.run.membership.voters() - 1) / 2;
  return guards(connected >= needed + 1, "a majority stays connected after the member is removed",
                {{"connected", connected}, {"needed without it", needed}});
}

void add(Context& context, HandlerLane& handler, const rpc::MemberAddRequest& request) {
  rpc::Member member;
  member.peer_urls = tidy_urls(request.peer_urls);
  member.is_learner = request.is_learner;
  if (!are_urls(member.peer_urls)) return refuse(handler, Errc::MemberUrlsInvalid);
  // Always later than the world's beginning, so that the id differs from a founder's with the same URLs.
  member.id = member_id(member.peer_urls, context.wall_clock().value() / 1'000'000'000 + 1,
                        context.member.plan().token);
  const Membership& members = context.run.membership;
  if (context.settings().members.strict_reconfig && !request.is_learner) {
    const auto ready = members.ready_to_add_voter(context.step.guards());
    if (!ready) return refuse(handler, ready.error());
  }
  if (context.settings().members.strict_reconfig && !may_add(context)) {
    return refuse(handler, Errc::UnhealthyCluster);
  }
  handler.changed = member.id;
  propose(handler, request.is_learner ? ConfChangeType::AddLearnerNode : ConfChangeType::AddNode,
          member);
}

void remove(Context& context, HandlerLane& handler, const rpc::MemberRemoveRequest& request) {
  const Membership& members = context.run.membership;
  const bool known = members.find(request.id) != nullptr;
  if (known && context.settings().members.strict_reconfig && !members.is_learner(request.id)) {
    const auto ready = members.ready_to_remove(request.id, context.step.guards());
    if (!ready) return refuse(handler, ready.error());
    if (!may_remove(context, request.id)) {
      return refuse(handler, Errc::UnhealthyCluster);
    }
  }
  rpc::Member member;
  member.id = request.id;
  propose(handler, ConfChangeType::RemoveNode, member);
}

void update(Context& context, HandlerLane& handler, const rpc::MemberUpdateRequest& request) {
  if (!are_urls(tidy_urls(request.peer_urls))) {
    return refuse(handler, Errc::MemberUrlsInvalid);
  }
  rpc::Member member;
  member.id = request.id;
  member.peer_urls = request.peer_urls;
  member.is_learner = !context.behavior().cluster.update_clears_learner &&
                      context.run.membership.is_learner(request.id);
  propose(handler, ConfChangeType::UpdateNode, member);
}

// Only the leader knows how far a learner has come.
void promote(Context& context, HandlerLane& handler, const rpc::MemberPromoteRequest& request) {
  VolatileState& run = context.run;
  if (!is_leader(run)) {
    // Asked without a name, the leader refuses; the follower tries again until the time is over.
    const bool is_refused =
        run.auth.enabled() && !context.follows(PatchChange::FollowersForwardTokens);
    handler.phase = is_refused ? HandlerPhase::WaitPeer : HandlerPhase::Forward;
    if (is_refused) handler.retry_at = handler.deadline;
    return;
  }
  const raft::ProgressMap* progress = run.raft.progress();
  const auto* learner = progress == nullptr ? nullptr : progress->find(request.id);
  const std::uint64_t match = learner == nullptr ? 0 : learner->match.value();
  const std::uint64_t own = run.raft.log().last_index().value();
  const bool in_sync =
      context.step.guards()(learner == nullptr || match * 10 >= own * 9,
                            "the learner's matchIndex is at least 90% of the leader's last index",
                            {{"learner", match}, {"leader", own}});
  if (!in_sync) return refuse(handler, Errc::LearnerNotReady);
  const rpc::Member* member = run.membership.find(request.id);
  if (member == nullptr) return refuse(handler, Errc::MemberNotFound);
  if (!member->is_learner) return refuse(handler, Errc::MemberNotLearner);
  const auto ready = run.membership.ready_to_promote(request.id, context.step.guards());
  if (context.settings().members.strict_reconfig && !ready) return refuse(handler, ready.error());
  rpc::Member change = *member;
  propose(handler, ConfChangeType::AddNode, change, true);
}

void admit(Context& context, std::uint64_t no, HandlerLane& handler,
           const rpc::ClusterRequest& request) {
  visit(Overloaded{
            [&](const rpc::MemberAddRequest& r) { add(context, handler, r); },
            [&](const rpc::MemberRemoveRequest& r) { remove(context, handler, r); },
            [&](const rpc::MemberUpdateRequest& r) { update(context, handler, r); },
            [&](const rpc::MemberPromoteRequest& r) { promote(context, handler, r); },
            [&](const rpc::MemberListRequest& r) {
              if (r.linearizable) return await_read(context, no, handler);
              handler.phase = HandlerPhase::Serve;
            },
            [&](const auto&) { handler.phase = HandlerPhase::Propose; },
        },
        request);
}

void move_leader(Context& context, HandlerLane& handler, const rpc::MoveLeaderRequest& request) {
  VolatileState& run = context.run;
  if (!context.step.guards()(is_leader(run), "this member leads")) {
    return refuse(handler, Errc::NotLeader);
  }
  const rpc::Member* target = run.membership.find(request.target_id);
  if (!context.step.guards()(target != nullptr && !target->is_learner,
                             "the target of the leadership transfer is a voter")) {
    return refuse(handler, Errc::BadLeaderTransferee);
  }
  run.raft.transfer_leader(raft_io(context), request.target_id);
  after_raft(context);
  handler.deadline = context.step.now() + context.settings().calls.client_timeout.value();
  handler.retry_at = context.step.now();
  handler.phase = HandlerPhase::WaitLeader;
}

rpc::StatusResponse status(const Context& context) {
  const VolatileState& run = context.run;
  rpc::StatusResponse out;
  out.header = header(context, run.store.current_revision());
  out.version = release_of(context.member.plan().release());
  out.db_size = static_cast<std::int64_t>(run.backend.size());
  out.db_size_in_use = static_cast<std::int64_t>(run.backend.size_in_use());
  out.leader = run.raft.leader();
  out.raft_index = run.raft.log().committed().value();
  out.raft_term = header(context, 0).raft_term;
  out.raft_applied_index = run.applied_before_snapshot.value_or(run.applied).value();
  out.is_learner = run.membership.is_learner(context.member.id());
  if (out.leader == NodeId(0)) out.errors.emplace_back(wire_text(Errc::NoLeader));
  for (const rpc::AlarmMember& alarm : run.alarms.list(rpc::AlarmType::None)) {
    out.errors.push_back(to_text(alarm));
  }
  if (context.behavior().responses.status_has_storage_details) {
    // The schema moves with the cluster's version, never before it.
    const std::string& version = run.membership.version();
    out.storage_version = is_older(version, "3.6.0") ? "3.5.0" : version;
    out.downgrade_info = run.membership.downgrade();
    // Early patch releases report a quota only if one was configured.
    const Settings& settings = context.settings();
    const bool tells_usual = context.follows(PatchChange::StatusReportsDefaultQuota);
    const bool is_told = tells_usual || settings.store.quota_bytes != Settings().store.quota_bytes;
    if (is_told) out.db_size_quota = settings.store.quota_bytes;
  }
  return out;
}

Result<rpc::HashKVResponse> hash_kv(const Context& context, std::int64_t revision) {
  const VolatileState& run = context.run;
  const bool is_old = !context.behavior().responses.hashes_compacted_revision;
  if (!context.step.guards()(
          !is_old || revision <= 0 || revision > run.store.compact_revision(),
          "the revision is above the compaction revision (required only by etcd 3.4)",
          {{"asked", revision}})) {
    return fail(Errc::Compacted);
  }
  const auto hash = run.store.hash_kv(run.backend, revision, context.step.guards());
  if (!hash) return fail(hash.error());
  rpc::HashKVResponse out;
  out.header = header(context, run.store.current_revision());
  out.hash = hash->hash;
  out.compact_revision = hash->compact_revision;
  if (context.behavior().responses.hash_has_revision) out.hash_revision = hash->revision;
  return out;
}

// May the cluster go to this version? Only one minor version down, one way at a time.
Result<std::string> downgrade_target(const Context& context, const std::string& version) {
  const Membership& members = context.run.membership;
  const Guards& guards = context.step.guards();
  const auto target = as_cluster_version(version);
  if (!guards(target.has_value(), "the downgrade target is a valid version number")) {
    return fail(Errc::DowngradeTargetFormat);
  }
  if (!guards(!members.version().empty(), "the cluster's version is decided")) {
    return fail(Errc::Unmapped, "etcdserver: cluster version not found during downgrade");
  }
  const auto [major, minor] = version_numbers(members.version());
  if (!guards(version_numbers(*target) == std::pair(major, minor - 1),
              "the downgrade target is one minor version below the cluster's version")) {
    return fail(Errc::DowngradeTargetInvalid);
  }
  if (!guards(!members.downgrade().enabled, "no downgrade is under way")) {
    return fail(Errc::DowngradeInProcess);
  }
  return *target;
}

void answer_downgrade(Context& context, HandlerLane& handler) {
  rpc::DowngradeResponse out;
  out.header = header(context, context.run.store.current_revision());
  out.version = context.run.membership.version();
  const bool is_short = context.behavior().responses.downgrade_omits_patch;
  if (is_short) out.version.resize(std::min(out.version.rfind('.'), out.version.size()));
  answer(handler, rpc::MaintenanceResponse(out));
}

void propose_downgrade(HandlerLane& handler, rpc::DowngradeInfoSetRequest change) {
  handler.proposal = rpc::ClusterRequest(std::move(change));
  handler.after_apply = HandlerPhase::Serve;
  handler.phase = HandlerPhase::Propose;
}

void downgrade(Context& context, HandlerLane& handler, const rpc::DowngradeRequest& request) {
  if (handler.proposal) return answer_downgrade(context, handler);
  if (request.action == rpc::DowngradeAction::Cancel) {
    const bool under_way = context.step.guards()(context.run.membership.downgrade().enabled,
                                                 "a downgrade is under way");
    // from: etcd server/etcdserver/v3_server.go (downgradeCancel): since 3.6 only its log says that there was none.
    const bool only_logs = context.behavior().cluster.ignores_needless_downgrade_cancel;
    if (!under_way && only_logs) return answer_downgrade(context, handler);
    if (!under_way) return refuse(handler, Errc::NoInflightDowngrade);
    return propose_downgrade(handler, {.enabled = false, .version = {}});
  }
  auto target = downgrade_target(context, request.version);
  if (!target) return refuse(handler, target.error());
  if (request.action == rpc::DowngradeAction::Validate) return answer_downgrade(context, handler);
  propose_downgrade(handler, {.enabled = true, .version = std::move(*target)});
}

void serve(Context& context, HandlerLane& handler, const rpc::MaintenanceRequest& request) {
  if (const auto* change = get_if<rpc::DowngradeRequest>(&request)) {
    return downgrade(context, handler, *change);
  }
  if (holds_alternative<rpc::StatusRequest>(request)) {
    return answer(handler, rpc::MaintenanceResponse(status(context)));
  }
  if (const auto* hash = get_if<rpc::HashKVRequest>(&request)) {
    const auto response = hash_kv(context, hash->revision);
    if (!response) return refuse(handler, response.error());
    return answer(handler, rpc::MaintenanceResponse(*response));
  }
  rpc::HashResponse out;
  out.header = header(context, context.run.store.current_revision());
  out.hash = context.run.backend.hash(false);
  answer(handler, rpc::MaintenanceResponse(out));
}

void admit(Context& context, std::uint64_t no, HandlerLane& handler,
           const rpc::MaintenanceRequest& request) {
  visit(Overloaded{
            [&](const rpc::AlarmRequest&) { handler.phase = HandlerPhase::Propose; },
            [&](const rpc::MoveLeaderRequest& r) { move_leader(context, handler, r); },
            [&](const rpc::StatusRequest&) { handler.phase = HandlerPhase::Serve; },
            [&](const rpc::HashRequest&) { handler.phase = HandlerPhase::Serve; },
            [&](const rpc::HashKVRequest&) { handler.phase = HandlerPhase::Serve; },
            [&](const rpc::DefragmentRequest&) {
              handler.phase = HandlerPhase::Defrag;
              handler.defrag = DefragFrame{};
              context.run.waiting_defrags.push_back(no);
            },
            [&](const rpc::SnapshotRequest&) {
              handler.phase = HandlerPhase::SnapshotCommit;
              context.run.waiting_defrags.push_back(no);
            },
            [&](const rpc::DowngradeRequest&) {
              if (!context.behavior().cluster.supports_downgrade) {
                return refuse(handler, {Errc::Unmapped,
                                        "unknown method Downgrade for service "
                                        "etcdserverpb.Maintenance"});
              }
              await_read(context, no, handler);
            },
        },
        request);
}

}  // namespace

void admit_cluster(Context& context, std::uint64_t no, HandlerLane& handler) {
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&handler.request)) {
    return admit(context, no, handler, *cluster);
  }
  admit(context, no, handler, get<rpc::MaintenanceRequest>(handler.request));
}

void serve_cluster(Context& context, HandlerLane& handler) {
  context.trace_call();
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&handler.request)) {
    return serve(context, handler, *maintenance);
  }
  const Membership& members = context.run.membership;
  const rpc::ResponseHeader top = header(context, 0);
  const auto& request = get<rpc::ClusterRequest>(handler.request);
  answer(handler, visit(Overloaded{
                            [&](const rpc::MemberAddRequest&) -> rpc::ClusterResponse {
                              const rpc::Member* added = members.find(handler.changed);
                              return rpc::MemberAddResponse{
                                  top, added == nullptr ? rpc::Member{} : *added, members.list()};
                            },
                            [&](const rpc::MemberRemoveRequest&) -> rpc::ClusterResponse {
                              return rpc::MemberRemoveResponse{top, members.list()};
                            },
                            [&](const rpc::MemberUpdateRequest&) -> rpc::ClusterResponse {
                              return rpc::MemberUpdateResponse{top, members.list()};
                            },
                            [&](const rpc::MemberPromoteRequest&) -> rpc::ClusterResponse {
                              return rpc::MemberPromoteResponse{top, members.list()};
                            },
                            [&](const auto&) -> rpc::ClusterResponse {
                              return rpc::MemberListResponse{top, members.list()};
                            },
                        },
                        request));
}

void wait_leader(Context& context, HandlerLane& handler) {
  context.trace_call();
  const auto& request = get<rpc::MoveLeaderRequest>(get<rpc::MaintenanceRequest>(handler.request));
  if (context.step.guards()(context.run.seen_leader == request.target_id,
                            "the leadership has moved to the target")) {
    return answer(handler, rpc::MaintenanceResponse(rpc::MoveLeaderResponse{}));
  }
  if (context.step.now() >= handler.deadline) {
    return refuse(handler, Errc::LeaderTransferTimeout);
  }
  handler.retry_at = context.step.now() + context.settings().raft.tick.value();
}

}  // namespace orrery::server
