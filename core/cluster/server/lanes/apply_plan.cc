// What an entry of the log asks for: decided when its turn comes, before the batch tx lock is taken.
// from: etcd server/etcdserver/server.go (applyEntryNormal, applyConfChange), apply/uber_apply.go
#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/digest.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using ApplyPhase = ApplyLane::Phase;

raftpb::ConfChangeV2 as_v2(const raftpb::ConfChange& change) {
  raftpb::ConfChangeV2 out;
  out.changes.push_back({change.type, change.node_id});
  return out;
}

// etcd #19557: a member that has a row gets no other, so that a learner's promotion is written nowhere.
bool keeps_old_row(const Context& context, const raftpb::ConfChange& change) {
  return context.has(Bug::MemberUpdateNotOverwritten) &&
         change.type != raftpb::ConfChangeType::RemoveNode &&
         context.run.membership.find(change.node_id) != nullptr;
}

void write_members(Context& context, const raftpb::ConfChange& change) {
  VolatileState& run = context.run;
  const bool keeps_row = keeps_old_row(context, change);
  take_batch_tx_inside_apply(context);
  run.membership.apply(change, forgets_learners(context));
  meet_members(context);
  if (!keeps_row) write_member_row(context, change.node_id);
  if (!end_batch_tx(context)) return;
  run.apply.commit = CommitFrame{};
  run.apply.phase = ApplyPhase::Commit;
}

// A change of the cluster's members: decided anew here, for others may have come before it, and by the log alone,
// so that a replay decides alike. One that is refused still goes to raft, with no member in it.
raftpb::ConfChangeV2 apply_to_members(Context& context, raftpb::ConfChange change, bool is_new) {
  VolatileState& run = context.run;
  // Who is there from the beginning stands in the rows already; but not in those of a member that joins a cluster
  // whose log still begins with it.
  const bool is_unknown = context.settings().members.others_outside && is_new &&
                          run.membership.find(change.node_id) == nullptr;
  const bool of_bootstrap = change.id == 0 && !is_unknown;
  // A directory from elsewhere may have had founders that the plan does not know.
  if (of_bootstrap && run.logged.find(change.node_id) != nullptr) return as_v2(change);
  const auto valid =
      run.logged.validate(change, context.settings().members.max_learners, context.step.guards());
  if (of_bootstrap) {
    if (valid) run.logged.apply(change, forgets_learners(context));
    return as_v2(change);
  }
  if (is_new) run.apply.request_id = change.id;
  if (!valid) {
    if (is_new) run.apply.error = valid.error();
    change.node_id = NodeId(0);
    return as_v2(change);
  }
  run.logged.apply(change, forgets_learners(context));
  // Also when it is gone through again: who died before it could end itself does so now.
  if (change.type == raftpb::ConfChangeType::RemoveNode && change.node_id == context.member.id()) {
    run.node.stop_at = context.step.now() + seconds(1).value();
  }
  if (!is_new && trusts_log(context.step, context.member.plan())) {
    run.membership.apply(change, forgets_learners(context));
  }
  if (!is_new) return as_v2(change);
  write_members(context, change);
  context.note("now knows {} members", run.membership.members().size());
  return as_v2(change);
}

}  // namespace

// 3.4 has always done so.
bool forgets_learners(const Context& context) {
  return context.member.plan().version == Version::V3_4 ||
         context.has(Bug::MemberUpdateClearsLearner);
}

bool trusts_log(const Effects& step, const ClusterPlan& plan) {
  const bool looks =
      step.settings().later.believes_log || plan.bugs.has(Bug::MemberUpdateNotOverwritten);
  return plan.version < Version::V3_6 && looks;
}

void refuse(ApplyLane& lane, Error error) {
  lane.error = std::move(error);
  lane.phase = ApplyPhase::Applied;
}

void apply_conf_change(Context& context, const raftpb::Entry& entry, bool is_new) {
  VolatileState& run = context.run;
  raftpb::ConfChangeV2 change;
  if (entry.type == raftpb::EntryType::ConfChange) {
    const auto one = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (!one) context.step.panic("unmarshal conf change: " + one.error().detail);
    change = apply_to_members(context, *one, is_new);
  } else {
    const auto many = raftpb::decode<raftpb::ConfChangeV2>(entry.data);
    if (!many) context.step.panic("unmarshal conf change: " + many.error().detail);
    change = *many;
  }
  // What a snapshot has overtaken changes nothing.
  run.conf_state = run.raft.apply_conf_change(raft_io(context), entry.index, change);
  after_raft(context);
}

namespace {

// Nothing is changed by these: they are carried out only where somebody waits for the answer.
bool only_reads(const rpc::Request& request) {
  if (holds_alternative<rpc::RangeRequest>(request)) return true;
  const auto* auth = get_if<rpc::AuthRequest>(&request);
  if (auth == nullptr) return false;
  return holds_alternative<rpc::AuthUserGetRequest>(*auth) ||
         holds_alternative<rpc::AuthUserListRequest>(*auth) ||
         holds_alternative<rpc::AuthRoleGetRequest>(*auth) ||
         holds_alternative<rpc::AuthRoleListRequest>(*auth) ||
         holds_alternative<rpc::AuthStatusRequest>(*auth);
}

bool lists_alarms(const rpc::Request& request) {
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  const auto* alarm = maintenance == nullptr ? nullptr : get_if<rpc::AlarmRequest>(maintenance);
  return alarm != nullptr && alarm->action == rpc::AlarmAction::Get;
}

// Its reads, whatever they are, in inner transactions too.
void strip_ranges(rpc::TxnRequest& txn) {
  for (auto* branch : {&txn.success, &txn.failure}) {
    std::erase_if(*branch, [](const rpc::RequestOp& op) {
      return holds_alternative<rpc::RangeRequest>(op.request);
    });
    for (rpc::RequestOp& op : *branch) {
      if (auto* inner = get_if<rpc::TxnRequest>(&op.request)) strip_ranges(*inner);
    }
  }
}

void plan_operations(Context& context, const rpc::Request& request) {
  VolatileState& run = context.run;
  const auto lease_known = [&](LeaseId id) { return run.lessor.find(id) != nullptr; };
  auto plan = run.store.plan(run.backend, request, lease_known, context.step.guards());
  if (!plan) {
    if (plan.error().code == Errc::Corrupt) context.step.panic(plan.error().detail);
    refuse(run.apply, plan.error());
    return;
  }
  run.apply.work = ApplyLane::Work::Operations;
  run.apply.txn = run.store.begin(std::move(*plan));
  run.apply.phase = ApplyPhase::TakeTx;
}

// etcd #6558: as Go walks through a map, each time and on each member in another order.
std::vector<Blob> shuffled(const Context& context, std::vector<Blob> keys) {
  const auto place = [&](const Blob& key) {
    return combine(context.member.no(), digest_bytes(key.view()));
  };
  std::ranges::sort(keys, {}, place);
  return keys;
}

// The lease's keys go in one transaction, in their order, so that every member writes the same rows.
void plan_revocation(Context& context, const rpc::LeaseRevokeRequest& request) {
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  if (!context.step.guards()(run.lessor.find(request.id) != nullptr, "the lease is there",
                             {{"lease", request.id}})) {
    return refuse(lane, fail(Errc::LeaseNotFound).value());
  }
  lane.work = ApplyLane::Work::Revocation;
  lane.keys = {};
  std::vector<Blob> keys = run.lessor.keys_of(request.id);
  if (context.has(Bug::LeaseRevokeUnsorted)) keys = shuffled(context, std::move(keys));
  for (const Blob& key : keys) lane.keys.push_back(key);
  lane.txn = {};
  lane.txn.txn = run.store.begin_write();
  lane.phase = ApplyPhase::TakeTx;
}

void plan_service(Context& context, const rpc::InternalRequest& request) {
  ApplyLane& lane = context.run.apply;
  if (const auto* revoke = lease_request<rpc::LeaseRevokeRequest>(request.request)) {
    return plan_revocation(context, *revoke);
  }
  const auto* auth = get_if<rpc::AuthRequest>(&request.request);
  const bool makes_token =
      auth != nullptr && holds_alternative<rpc::InternalAuthenticateRequest>(*auth);
  // A list of alarms counts by its lock, which etcd 3.5 does not take for it.
  const bool takes_no_lock =
      context.has(Bug::CiNotMovedOnTxlessApply) && lists_alarms(request.request);
  if (makes_token || takes_no_lock || only_reads(request.request)) {
    apply_service(context, request);  // and takes no transaction
    return;
  }
  lane.work = ApplyLane::Work::Whole;
  lane.phase = ApplyPhase::TakeTx;
}

void plan_checked(Context& context, const rpc::InternalRequest& request) {
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const auto allowed = may_apply(context, request);
  if (!allowed) return refuse(lane, allowed.error());
  lane.over_quota = !fits_quota(context, request.request);
  const bool compacts = holds_alternative<rpc::CompactionRequest>(request.request);
  if (!compacts && request.request.index() < 4) return plan_operations(context, request.request);
  lane.request = request;
  if (!compacts) return plan_service(context, request);
  lane.work = ApplyLane::Work::Operations;
  lane.schedules_compaction = true;
  lane.phase = ApplyPhase::TakeTx;
}

}  // namespace

// What the entry asks for, decided on the state before it; an error means that nothing will change.
void plan_request(Context& context, const rpc::InternalRequest& request) {
  const bool is_awaited = context.run.waiters.contains(request.id);
  context.run.apply.request_id = request.id;
  if (only_reads(request.request) && !is_awaited) return;
  const bool is_txn = holds_alternative<rpc::TxnRequest>(request.request);
  if (!is_txn || is_awaited || !context.has(Bug::TxnStripRangesOnNonproposer)) {
    return plan_checked(context, request);
  }
  // etcd #18667: where nobody waits for the answer its reads are left out, and with them the reasons to refuse it.
  rpc::InternalRequest stripped = request;
  strip_ranges(get<rpc::TxnRequest>(stripped.request));
  plan_checked(context, stripped);
}

// The first entry of a leader's term: from here on it counts the leases' time.
void promote_lessor(Context& context) {
  VolatileState& run = context.run;
  if (!context.step.guards()(is_leader(run), "this member leads")) return;
  run.lessor.promote(context.step.now(), context.settings().raft.election_timeout());
}

}  // namespace orrery::server
