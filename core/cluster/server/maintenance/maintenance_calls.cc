// The steps of each call of the Maintenance service, except Snapshot, and then their main function.
//   from: etcd server/etcdserver/api/v3rpc/maintenance.go, server.go (MoveLeader), v3_server.go (Downgrade)
#include "server/maintenance/maintenance_calls.h"

#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "server/calls/handler_parts.h"

namespace orrery::server {

namespace {

MaintenancePhase move_leader(Context& context, HandlerLane& handler,
                             const rpc::MoveLeaderRequest& request) {
  VolatileState& memory = context.memory;
  /// Go on only if this member leads.
  if (!is_leader(memory)) {
    return refuse(handler, Errc::NotLeader);
  }
  const rpc::Member* target = memory.membership.find(request.target_id);
  /// Go on only if the target of the leadership transfer is a voter.
  if (target == nullptr || target->is_learner) {
    return refuse(handler, Errc::BadLeaderTransferee);
  }
  memory.raft.transfer_leader(raft_io(context), request.target_id);
  after_raft(context);
  handler.deadline = handler.client_deadline.value_or(
      context.now() + context.settings().calls.client_timeout.value());
  get<MaintenanceCall>(handler.kind).next_look = context.now();
  return MaintenancePhase::WaitLeader;
}

void add_storage_details(const Context& context, rpc::StatusResponse& out) {
  const Membership& members = context.memory.membership;
  // The storage version follows the cluster version, and never gets ahead of it.
  out.storage_version = is_older(members.version(), "3.6.0") ? "3.5.0" : members.version();
  out.downgrade_info = members.downgrade();
  const std::int64_t quota = context.settings().store.quota_bytes;
  if (!context.release_does(Change::StatusReportsDefaultQuota) &&
      quota == StoreSettings().quota_bytes) {
    return;
  }
  out.db_size_quota = quota;
}

// The last index that the Raft loop has handed to the apply loop. It stands still while the loop waits for an fsync.
Index handed_over(const Context& context) {
  const VolatileState& memory = context.memory;
  const raft::Log& log = memory.raft.log();
  if (!context.has_correction(Correction::StatusHasHandedOverIndex)) return log.committed();
  const Index entries = std::max(log.applying(), memory.applied);
  if (memory.apply.jobs.empty()) return entries;
  return std::max(entries, memory.apply.jobs.back()->snapshot.index);
}

rpc::StatusResponse status(const Context& context) {
  const VolatileState& memory = context.memory;
  rpc::StatusResponse out;
  out.header = header(context, memory.store.current_revision());
  out.version = release_of(context.member.plan().release());
  out.db_size = static_cast<std::int64_t>(memory.backend.size());
  out.db_size_in_use = static_cast<std::int64_t>(memory.backend.size_in_use());
  out.leader = memory.seen_leader;
  if (!context.has_correction(Correction::StatusHasSeenLeader)) out.leader = memory.raft.leader();
  out.raft_index = handed_over(context).value();
  out.raft_term = header(context, 0).raft_term;
  out.raft_applied_index = memory.applied_before_snapshot.value_or(memory.applied).value();
  out.is_learner = memory.membership.is_learner(context.member.id());
  if (out.leader == NodeId(0)) out.errors.emplace_back(wire_text(Errc::NoLeader));
  for (const rpc::AlarmMember& alarm : memory.alarms.list(rpc::AlarmType::None)) {
    out.errors.push_back(to_text(alarm));
  }
  if (context.release_does(Change::StatusHasStorageDetails)) add_storage_details(context, out);
  return out;
}

Result<rpc::HashKVResponse> hash_kv(const Context& context, std::int64_t revision) {
  const VolatileState& memory = context.memory;
  if (!context.release_does(Change::HashesCompactedRevision)) {
    /// Go on only if the revision is above the compaction revision (required only by etcd 3.4).
    if (revision > 0 && revision <= memory.store.compact_revision()) return fail(Errc::Compacted);
  }
  const auto hash = memory.store.hash_kv(memory.backend, revision);
  if (!hash) return fail(hash.error());
  rpc::HashKVResponse out;
  out.header = header(context, memory.store.current_revision());
  out.hash = hash->hash;
  out.compact_revision = hash->compact_revision;
  if (context.release_does(Change::HashHasRevision)) out.hash_revision = hash->revision;
  return out;
}

// -- Downgrades

// Returns the target as a cluster version. A cluster can go down one minor version, and only one downgrade runs at a
// time.
Result<std::string> downgrade_target(const Context& context, const std::string& version) {
  const Membership& members = context.memory.membership;
  const auto target = as_cluster_version(context, version);
  /// Go on only if the downgrade target is a valid version number.
  if (!target.has_value()) {
    return fail(Errc::DowngradeTargetFormat);
  }
  /// Go on only if the cluster's version is decided.
  if (members.version().empty()) {
    return fail(Errc::Unmapped, "etcdserver: cluster version not found during downgrade");
  }
  const auto [major, minor] = version_numbers(members.version());
  /// Go on only if the downgrade target is one minor version below the cluster's version.
  if (version_numbers(*target) != std::pair(major, minor - 1)) {
    return fail(Errc::DowngradeTargetInvalid);
  }
  /// Go on only if no downgrade is under way.
  if (members.downgrade().enabled) {
    return fail(Errc::DowngradeInProcess);
  }
  return *target;
}

MaintenancePhase answer_downgrade(Context& context, HandlerLane& handler) {
  rpc::DowngradeResponse out;
  out.header = header(context, context.memory.store.current_revision());
  out.version = context.memory.membership.version();
  if (context.release_does(Change::DowngradeOmitsPatch)) {
    out.version.resize(std::min(out.version.rfind('.'), out.version.size()));
  }
  return answer(handler, rpc::MaintenanceResponse(out));
}

MaintenancePhase propose_downgrade(HandlerLane& handler, rpc::DowngradeInfoSetRequest change) {
  get<MaintenanceCall>(handler.kind).downgrade = std::move(change);
  return MaintenancePhase::Propose;
}

// Runs after the linearizable read, and again once its proposal has been applied.
MaintenancePhase downgrade(Context& context, HandlerLane& handler,
                           const rpc::DowngradeRequest& request) {
  if (get<MaintenanceCall>(handler.kind).downgrade) return answer_downgrade(context, handler);
  if (request.action == rpc::DowngradeAction::Cancel) {
    /// True if a downgrade is under way.
    const bool under_way = context.memory.membership.downgrade().enabled;
    if (context.release_does(Change::NeedlessDowngradeCancelSucceeds) && !under_way) {
      return answer_downgrade(context, handler);
    }
    if (!under_way) return refuse(handler, Errc::NoInflightDowngrade);
    return propose_downgrade(handler, {.enabled = false, .version = {}});
  }
  auto target = downgrade_target(context, request.version);
  if (!target) return refuse(handler, target.error());
  if (request.action == rpc::DowngradeAction::Validate) return answer_downgrade(context, handler);
  return propose_downgrade(handler, {.enabled = true, .version = std::move(*target)});
}

// -- The phases

MaintenancePhase admit_maintenance(Context& context, std::uint64_t no, HandlerLane& handler,
                                   const rpc::MaintenanceRequest& request) {
  return visit(
      Overloaded{
          [&](const rpc::AlarmRequest&) {
            return apply_keeps_up(context) ? MaintenancePhase::Propose
                                           : refuse(handler, Errc::TooManyRequests);
          },
          [&](const rpc::MoveLeaderRequest& r) { return move_leader(context, handler, r); },
          [&](const rpc::StatusRequest&) { return MaintenancePhase::Serve; },
          [&](const rpc::HashRequest&) { return MaintenancePhase::Serve; },
          [&](const rpc::HashKVRequest&) { return MaintenancePhase::Serve; },
          [&](const rpc::DefragmentRequest&) {
            get<MaintenanceCall>(handler.kind).defrag = DefragFrame{};
            context.memory.waiting_for_batch_tx.push_back(no);
            return MaintenancePhase::Defrag;
          },
          [&](const rpc::SnapshotRequest&) {
            context.memory.waiting_for_batch_tx.push_back(no);
            return MaintenancePhase::SnapshotCommit;
          },
          [&](const rpc::DowngradeRequest&) -> MaintenancePhase {
            if (!context.release_does(Change::DowngradeExists)) {
              return refuse(handler, {Errc::Unmapped,
                                      "unknown method Downgrade for service "
                                      "etcdserverpb.Maintenance"});
            }
            join_next_read_round(context, no);
            return MaintenancePhase::WaitRead;
          },
      },
      request);
}

MaintenancePhase serve_maintenance(Context& context, HandlerLane& handler,
                                   const rpc::MaintenanceRequest& request) {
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
  out.header = header(context, context.memory.store.current_revision());
  out.hash = context.memory.backend.hash(false);
  return answer(handler, rpc::MaintenanceResponse(out));
}

MaintenancePhase wait_leader(Context& context, HandlerLane& handler, MaintenanceCall& call) {
  const auto& request = get<rpc::MoveLeaderRequest>(get<rpc::MaintenanceRequest>(handler.request));
  /// True if the leadership has moved to the target.
  if (context.memory.seen_leader == request.target_id) {
    return answer(handler, rpc::MaintenanceResponse(rpc::MoveLeaderResponse{}));
  }
  if (context.now() >= handler.deadline) {
    return refuse(handler, Errc::LeaderTransferTimeout);
  }
  call.next_look = context.now() + context.settings().raft.tick.value();
  return MaintenancePhase::WaitLeader;
}

MaintenancePhase defragment(Context& context, std::uint64_t no, HandlerLane& handler,
                            MaintenanceCall& call) {
  if (call.defrag->phase == DefragFrame::Phase::Lock) {
    std::erase(context.memory.waiting_for_batch_tx, no);
  }
  const Result<bool> ended = run_frame(context, *call.defrag);
  if (ended && !*ended) return MaintenancePhase::Defrag;
  call.defrag.reset();
  if (!ended) return refuse(handler, ended.error());
  return answer(handler, rpc::MaintenanceResponse(rpc::DefragmentResponse{}));
}

}  // namespace

// -- The call

std::optional<MaintenancePhase> maintenance_call(Context& context, std::uint64_t no,
                                                 HandlerLane& handler) {
  const auto& request = get<rpc::MaintenanceRequest>(handler.request);
  auto& call = get<MaintenanceCall>(handler.kind);
  switch (call.phase) {
    case MaintenancePhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return MaintenancePhase::Answer;
      return admit_maintenance(context, no, handler, request);

    // Status, the hashes and Downgrade, of which only the last needs the current state
    case MaintenancePhase::WaitRead:  // waits until read_loop releases or fails its round
      return handler.error ? MaintenancePhase::Answer : MaintenancePhase::Serve;
    case MaintenancePhase::Serve:  // waits while the backend commits
      return serve_maintenance(context, handler, request);

    // Alarm and Downgrade
    case MaintenancePhase::Propose: {  // waits for a leader, or the deadline
      const rpc::Request proposal =
          call.downgrade ? rpc::Request(rpc::ClusterRequest(*call.downgrade)) : handler.request;
      if (!propose(context, no, handler, proposal)) return MaintenancePhase::Answer;
      return MaintenancePhase::WaitApply;
    }
    case MaintenancePhase::WaitApply:  // waits for wake_handler, or the deadline
      if (!has_outcome(context, handler)) return refuse(handler, stop_waiting(context, handler));
      return call.downgrade && !handler.error ? MaintenancePhase::Serve : MaintenancePhase::Answer;

    // MoveLeader, Defragment and Snapshot. Each of these phases repeats until its work is done.
    case MaintenancePhase::WaitLeader:  // waits for the next tick
      return wait_leader(context, handler, call);
    case MaintenancePhase::Defrag:  // waits for the batch tx lock, and then for the disk
      return defragment(context, no, handler, call);
    case MaintenancePhase::SnapshotCommit:  // waits for the same
      return snapshot_commit(context, no, call);
    case MaintenancePhase::SnapshotSend: return snapshot_send(context, handler, *call.snapshot);

    case MaintenancePhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

}  // namespace orrery::server
