// Implements the phases of the apply lane, which carries out committed entries in order.
// from: etcd server/etcdserver/server.go (applyEntryNormal, applyConfChange), apply/uber_apply.go
// from: etcd server/etcdserver/server.go (applyAll, snapshotIfNeededAndCompactRaftLog)
#include "server/lanes/apply_lane.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/digest.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "server/context.h"
#include "server/zombie_members.h"

namespace orrery::server {
namespace {

using ApplyPhase = ApplyLane::Phase;

const raftpb::Entry& current_entry(const ApplyLane& lane) {
  return lane.jobs.front()->entries[lane.next_entry];
}

// Advances the consistent index in memory. The next backend commit makes it durable.
void count_entry(VolatileState& run, const raftpb::Entry& entry) {
  run.consistent = entry.index;
  run.consistent_term = entry.term;
}

// With these bugs, an entry that takes no batch tx lock does not advance the consistent index: a refused or empty entry
// (etcd #13937), or one that succeeds without a transaction (etcd #14382). A snapshot can then get ahead of the index,
// and the member cannot restart.
bool is_forgotten(const Context& context, const raftpb::Entry& entry) {
  const bool carried_out = !entry.data.empty() && !context.run.apply.error;
  return context.has(carried_out ? Bug::CiNotMovedOnTxlessApply : Bug::CiNotMovedOnFailedApply);
}

// A threshold of one nanosecond traces every entry, because most entries take no simulated time at all.
bool leaves_trace(const Context& context, Nanos took) {
  const Nanos threshold = context.settings().calls.apply_warning;
  return threshold <= Nanos(1) || took > threshold;
}

// Records the entry's duration, indexes and error, if it was slow enough.
void trace(Context& context, const raftpb::Entry& entry) {
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const Nanos took = context.step.now() - lane.began.value();
  if (!leaves_trace(context, took)) return;
  lane.traces.push_back({.index = entry.index,
                         .request = lane.what,
                         .began = lane.began,
                         .took = took,
                         .error = lane.error ? lane.error->detail : std::string(),
                         .committed = run.raft.log().committed(),
                         .applied = run.applied,
                         .consistent = run.consistent});
  if (lane.traces.size() > kTraces) lane.traces.drop_front(1);
  if (!context.step.noting()) return;
  context.step.note(
      text("n{}: apply of entry {} took {} us (committed {}, applied {}, consistent {})",
           context.member.no(), entry.index.value(), took.value() / 1000,
           run.raft.log().committed().value(), run.applied.value(), run.consistent.value()));
}

// etcd writes a member's replayed attributes to the v2 store (`logged`) even if that has no such member, which leaves
// half a record. Only etcd #20340 makes the v2 store lack a member that the backend has.
void replay_attributes(Context& context, const raftpb::Entry& entry) {
  if (!context.has(Bug::PromoteReplayChecksBackend)) return;
  const auto request = datadir::decode_payload(entry.data);
  const auto* cluster = request ? get_if<rpc::ClusterRequest>(&request->request) : nullptr;
  const auto* set =
      cluster == nullptr ? nullptr : get_if<rpc::ClusterMemberAttrSetRequest>(cluster);
  VolatileState& run = context.run;
  if (set == nullptr || run.membership.find(set->member_id) == nullptr) return;
  if (run.logged.find(set->member_id) != nullptr) return;
  rpc::Member half;
  half.id = set->member_id;
  run.logged.restore_member(half);
  context.note("has only the attributes of {:x} in its v2 store", half.id.value());
}

// -- the phases, in order, each after its helpers

// Starts the next entry. For a request, plan_request chooses the next phase.
void begin(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const raftpb::Entry entry = current_entry(lane);
  lane.began = context.step.now();
  lane.what.clear();
  lane.request_id = 0;
  lane.schedules_compaction = false;
  lane.over_quota = false;
  lane.force_commit = false;
  lane.request = {};
  lane.error.reset();
  lane.response = {};
  lane.phase = ApplyPhase::Applied;
  // A restart replays the log from the last snapshot. Applying an entry that the backend already has would create
  // revisions that no other member has (etcd #11651).
  const bool is_new = context.step.guards().rule(
      SafetyRule::SkipAppliedEntries, entry.index > run.consistent,
      "the entry is newer than the consistent index",
      {{"entry index", entry.index}, {"consistent index", run.consistent}});
  if (is_new) {
    run.applying = entry.index;
    run.applying_term = entry.term;
    // With the bug, a commit that runs before this entry takes the lock saves the entry's index without its changes,
    // and a restart skips the entry (etcd #13766).
    if (context.has(Bug::CiHookUsesApplyingEntry)) count_entry(run, entry);
  }
  if (entry.type != raftpb::EntryType::Normal) {
    // Raft rebuilds its configuration from the snapshot and the log, so it needs even the changes that the backend has.
    apply_conf_change(context, entry, is_new);
    return;
  }
  if (entry.data.empty()) promote_lessor(context);
  if (entry.data.empty()) return;
  if (!is_new) return replay_attributes(context, entry);
  const auto request = datadir::decode_payload(entry.data);
  if (!request) {
    // A user's v2 request in a 3.4 member's log: it changes nothing in this store.
    if (request.error().code == Errc::WrongUse) return refuse(lane, request.error());
    context.step.panic(text("entry {}: {}", entry.index.value(), request.error().detail));
  }
  if (leaves_trace(context, Nanos(0))) lane.what = name_of(request->request);
  plan_request(context, *request);
}

void take_tx(Context& context) {
  context.trace_call();
  take_batch_tx_inside_apply(context);
  context.run.apply.phase = ApplyPhase::Change;
}

void schedule_compaction(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const auto& request = get<rpc::CompactionRequest>(lane.request.request);
  const auto job =
      run.store.schedule_compaction(run.backend, request.revision, context.step.guards());
  if (!job) {
    lane.error = job.error();
  } else {
    run.compact.jobs.push_back({.revision = request.revision,
                                .waiter = request.physical ? lane.request_id : 0,
                                .job = *job});
  }
  rpc::CompactionResponse response;
  response.header.revision = run.store.current_revision();
  lane.response = response;
  lane.phase = ApplyPhase::End;
}

void note_change(const Context& context, const mvccpb::KeyValue& kv) {
  if (!context.step.noting()) return;
  context.note("{} {} at revision {}", mvcc::is_tombstone(kv) ? "deletes" : "writes",
               quoted(kv.key.view()), kv.mod_revision);
}

// A key belongs to the lease it was written with last.
void move_lease(Context& context, const mvccpb::KeyValue& kv) {
  lease::Lessor& lessor = context.run.lessor;
  if (kv.lease == LeaseId(0) && lessor.items().empty()) return;
  // A key that stayed attached after a put without a lease would be deleted when that lease ends (etcd's put).
  const bool drops_lease = kv.lease == LeaseId(0) && !mvcc::is_tombstone(kv);
  if (drops_lease && !context.keeps(SafetyRule::DetachOverwrittenKey)) return;
  lessor.attach(kv.key, mvcc::is_tombstone(kv) ? LeaseId(0) : kv.lease);
}

void revoke_next(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  if (!lane.keys.empty()) {
    const Blob key = lane.keys.front();
    lane.keys.drop_front(1);
    const bool deleted = run.store.delete_key(run.backend, lane.txn.txn, key);
    run.lessor.attach(key, LeaseId(0));
    if (deleted) note_change(context, lane.txn.txn.changes.back());
    return;
  }
  const auto& lease = get<rpc::LeaseRequest>(lane.request.request);
  run.lessor.erase(run.backend, get<rpc::LeaseRevokeRequest>(lease).id);
  touch_renewals(context);
  lane.phase = lane.txn.txn.changes.empty() ? ApplyPhase::End : ApplyPhase::Notify;
}

// With the bug, a transaction that cannot continue is ended before the panic, to release its locks. Half of it then
// reaches the disk, and a restart skips the rest (etcd #18749).
void end_half_done(Context& context) {
  context.run.store.end_write(context.run.apply.txn.txn);
  commit_at_once(context);
}

void change(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  if (lane.schedules_compaction) return schedule_compaction(context);
  if (lane.work == ApplyLane::Work::Revocation) return revoke_next(context);
  if (lane.work == ApplyLane::Work::Whole) {
    apply_service(context, lane.request);
    lane.phase = ApplyPhase::End;
    return;
  }
  // One operation: for a put, its row and its place in the key index (mvcc/store_txn.cc: step_put).
  const auto done = run.store.step(run.backend, lane.txn, context.step.guards());
  if (!done) {
    if (context.has(Bug::TxnEndBeforePanic)) end_half_done(context);
    context.step.panic(done.error().detail);
  }
  if (done->change) {
    note_change(context, *done->change);
    move_lease(context, *done->change);
  }
  if (!done->done) return;
  lane.phase = lane.txn.txn.changes.empty() ? ApplyPhase::End : ApplyPhase::Notify;
}

void end(Context& context);

void notify(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  acquire_watch_mutex(context, LaneKind::Apply);
  const std::vector<mvccpb::Event> events = mvcc::events_of(lane.txn.txn);
  lane.notify = run.watches.begin_notify(lane.txn.txn.revision(), events, context.step.guards());
  tell_old_watches(context, events);
  lane.phase = ApplyPhase::SendWatch;
  if (lane.notify.done()) end(context);
}

void send_watch(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const watch::Sent sent = run.watches.send_one(lane.notify, context.step.guards());
  touch_stream_of(context, sent.who.stream);
  if (context.step.noting()) {
    context.note("tells watcher {}: {}", watch::to_text(sent.who), watch::to_text(sent.kind));
  }
  if (lane.notify.done()) lane.phase = ApplyPhase::End;
}

// etcd 3.4 saves the consistent index with each transaction that changes a key or auth data. Other entries are applied
// again after a crash.
//   from: etcd 3.4 mvcc/kvstore_txn.go (End), auth/store.go
void save_index_with_it(Context& context, bool changes_keys) {
  if (context.behavior().storage.has_commit_hook) return;
  const bool changes_auth =
      context.run.apply.work == ApplyLane::Work::Whole &&
      holds_alternative<rpc::AuthRequest>(context.run.apply.request.request) &&
      !context.run.apply.error;
  // With the bug, an auth change reaches the disk without its index. A restart applies it again, which leaves this
  // member's auth revision ahead of the others' (etcd #11651).
  const bool forgets = context.has(Bug::AuthOpsSkipCiSave);
  if (changes_keys || (changes_auth && !forgets)) save_consistent_index(context);
}

void finish_transaction(Context& context) {
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  if (lane.work == ApplyLane::Work::Operations) {
    lane.response = run.store.finish(lane.txn).response;
  } else {
    run.store.end_write(lane.txn.txn);
    rpc::LeaseRevokeResponse response;
    response.header.revision = run.store.current_revision();
    lane.response = rpc::LeaseResponse(response);
  }
  lane.txn = {};
  lane.notify = {};
}

void end(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const bool wrote = lane.work != ApplyLane::Work::Whole && !lane.schedules_compaction;
  save_index_with_it(context, wrote && !lane.txn.txn.changes.empty());
  if (wrote) finish_transaction(context);
  const bool must_commit = end_batch_tx(context);
  if (!run.watch_mutex.free() && *run.watch_mutex.owner == LaneKind::Apply) {
    release_watch_mutex(context);
    arm_watch_loops(context);
  }
  if (must_commit || lane.force_commit || (lane.schedules_compaction && !lane.error)) {
    if (run.batch_tx.free()) acquire(run.batch_tx, LaneKind::Apply);
    lane.commit = CommitFrame{};
    lane.phase = ApplyPhase::Commit;
    return;
  }
  lane.phase = ApplyPhase::Applied;
}

void commit(Context& context) {
  ApplyLane& lane = context.run.apply;
  if (!run_and_unlock(context, lane.commit)) return;
  lane.phase = ApplyPhase::Applied;
}

void next_entry(Context& context) {
  ApplyLane& lane = context.run.apply;
  ++lane.next_entry;
  lane.phase = ApplyPhase::Begin;
  if (lane.next_entry >= lane.jobs.front()->entries.size()) end_job(context);
}

void applied(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  const raftpb::Entry& entry = current_entry(lane);
  run.applied = entry.index;
  run.applied_term = entry.term;
  run.applied_before_snapshot.reset();
  // An entry that took no transaction must count too, or the consistent index could fall behind a snapshot (etcd
  // #13937). It reaches the disk with the next commit.
  if (entry.index > run.consistent && !is_forgotten(context, entry)) count_entry(run, entry);
  trace(context, entry);
  for (const std::uint64_t no : run.waiting_tokens) context.touch_handler(no);
  if (context.step.noting()) {
    context.note("has applied entry {}{}", entry.index.value(),
                 lane.error ? ", refused: " + lane.error->detail : "");
  }
  if (lane.over_quota && !lane.error) {
    // The request is still applied, so that members stay consistent. The caller gets the error after the alarm is
    // raised.
    lane.error = fail(Errc::NoSpace).value();
    if (!run.alarms.any(rpc::AlarmType::NoSpace)) {
      raise_no_space(context, run.waiters.contains(lane.request_id) ? lane.request_id : 0);
      return next_entry(context);
    }
  }
  const bool answers_later = lane.schedules_compaction && !lane.error &&
                             get<rpc::CompactionRequest>(lane.request.request).physical;
  if (lane.request_id != 0 && !answers_later && run.waiters.contains(lane.request_id)) {
    lane.phase = ApplyPhase::Wake;
    return;
  }
  next_entry(context);
}

void wake(Context& context) {
  context.trace_call();
  ApplyLane& lane = context.run.apply;
  wake_handler(context, lane.request_id, lane.error, lane.response);
  next_entry(context);
}

}  // namespace

std::string_view to_text(ApplyLane::Phase phase) {
  switch (phase) {
    case ApplyPhase::Begin: return "begin";
    case ApplyPhase::TakeTx: return "take-tx";
    case ApplyPhase::Change: return "change";
    case ApplyPhase::Notify: return "notify";
    case ApplyPhase::SendWatch: return "send-watch";
    case ApplyPhase::End: return "end";
    case ApplyPhase::Commit: return "commit";
    case ApplyPhase::Applied: return "applied";
    case ApplyPhase::Wake: return "wake";
    case ApplyPhase::Install: return "install";
    case ApplyPhase::Decide: return "decide";
    case ApplyPhase::CommitFirst: return "commit-first";
    case ApplyPhase::AwaitSnapshot: return "await-snapshot";
    case ApplyPhase::CommitMerge: return "commit-merge";
    case ApplyPhase::Merge: return "merge";
  }
  return "";
}

Readiness apply_readiness(const ConstContext& look) {
  const ApplyLane& lane = look.run.apply;
  if (const auto around = readiness_around(look)) return *around;
  const bool begins = lane.phase == ApplyPhase::Begin;
  const bool writes_members = begins && current_entry(lane).type != raftpb::EntryType::Normal;
  if ((lane.phase == ApplyPhase::TakeTx || writes_members) && !batch_tx_is_free(look)) {
    return kBlocked;
  }
  if (lane.phase == ApplyPhase::Notify && !watch_mutex_is_free(look)) {
    return kBlocked;
  }
  if (lane.phase == ApplyPhase::Commit) return readiness(look, *lane.commit);
  return kReady;
}

void run_apply(Context& context) {
  if (run_around(context)) return;
  switch (context.run.apply.phase) {
    case ApplyPhase::Begin: return begin(context);
    case ApplyPhase::TakeTx: return take_tx(context);
    case ApplyPhase::Change: return change(context);
    case ApplyPhase::Notify: return notify(context);
    case ApplyPhase::SendWatch: return send_watch(context);
    case ApplyPhase::End: return end(context);
    case ApplyPhase::Commit: return commit(context);
    case ApplyPhase::Applied: return applied(context);
    case ApplyPhase::Wake: return wake(context);
    case ApplyPhase::Install:
    case ApplyPhase::Decide:
    case ApplyPhase::CommitFirst:
    case ApplyPhase::AwaitSnapshot:
    case ApplyPhase::CommitMerge:
    case ApplyPhase::Merge: return;  // run_around
  }
}

// -- Planning an entry: what it asks for, and which phase comes next

namespace {

raftpb::ConfChangeV2 as_v2(const raftpb::ConfChange& change) {
  raftpb::ConfChangeV2 out;
  out.changes.push_back({change.type, change.node_id});
  return out;
}

// With the bug, an existing member's record is never rewritten, so a learner's promotion is not stored (etcd #19557).
bool keeps_old_row(const Context& context, const raftpb::ConfChange& change) {
  return context.has(Bug::MemberUpdateNotOverwritten) &&
         change.type != raftpb::ConfChangeType::RemoveNode &&
         context.run.membership.find(change.node_id) != nullptr;
}

void write_members(Context& context, const raftpb::ConfChange& change) {
  VolatileState& run = context.run;
  const bool keeps_row = keeps_old_row(context, change);
  take_batch_tx_inside_apply(context);
  run.membership.apply(change, context.behavior().cluster.update_clears_learner);
  meet_members(context);
  // A restart reads the member list from the backend and skips this entry, so the change would be lost (etcd #19557).
  if (!keeps_row && context.keeps(SafetyRule::PersistMembership)) {
    write_member_row(context, change.node_id);
  }
  remove_zombie_members(context);
  if (!end_batch_tx(context)) return;
  run.apply.commit = CommitFrame{};
  run.apply.phase = ApplyPhase::Commit;
}

// With the bug, a promotion looks for its member in the backend's list, which during a replay is ahead of the log. A
// member that was removed later is not found, and stays a learner in the v2 store (etcd #20340).
bool skips_promotion(const Context& context, const raftpb::ConfChange& change) {
  if (!context.has(Bug::PromoteReplayChecksBackend)) return false;
  if (context.run.membership.find(change.node_id) != nullptr) return false;
  const auto details = parse_change_context(change.context.view());
  return details && details->is_promote;
}

// Returns the member list that a change is validated against. etcd 3.6 reads the v2 store for a replayed change and the
// backend for a new one. Without the bug, the two agree about a new change.
const Membership& members_to_validate(const Context& context, bool is_new) {
  const VolatileState& run = context.run;
  if (!context.has(Bug::PromoteReplayChecksBackend)) return run.logged;
  if (is_new) return run.membership;
  for (const auto& [id, member] : run.logged.members()) {
    if (!member.peer_urls.empty()) continue;
    context.step.panic("failed to nodeToMember: raftAttributes key doesn't exist");
  }
  return run.logged;
}

// Validates a membership change again at apply time, because other changes may have preceded it. Only the log is
// consulted, so a replay decides the same way. A rejected change still goes to Raft, with no member in it.
raftpb::ConfChangeV2 apply_to_members(Context& context, raftpb::ConfChange change, bool is_new) {
  VolatileState& run = context.run;
  // Initial members are already in the backend, except on a joining member that replays the log from its start.
  const bool is_unknown = context.settings().members.others_outside && is_new &&
                          run.membership.find(change.node_id) == nullptr;
  const bool of_bootstrap = change.id == 0 && !is_unknown;
  // An imported directory may have initial members that the plan does not list.
  if (of_bootstrap && run.logged.find(change.node_id) != nullptr) return as_v2(change);
  const Membership& known = members_to_validate(context, is_new && !of_bootstrap);
  const auto valid =
      known.validate(change, context.settings().members.max_learners, context.step.guards());
  if (of_bootstrap) {
    if (valid) run.logged.apply(change, context.behavior().cluster.update_clears_learner);
    return as_v2(change);
  }
  if (is_new) run.apply.request_id = change.id;
  if (!valid) {
    if (is_new) run.apply.error = valid.error();
    change.node_id = NodeId(0);
    return as_v2(change);
  }
  if (!skips_promotion(context, change)) {
    run.logged.apply(change, context.behavior().cluster.update_clears_learner);
  }
  // This also runs on replay, so that a removed member that crashed before stopping still stops.
  if (change.type == raftpb::ConfChangeType::RemoveNode && change.node_id == context.member.id()) {
    run.node.stop_at = context.step.now() + seconds(1).value();
  }
  if (!is_new && context.behavior().cluster.learners_come_from_log) {
    run.membership.apply(change, context.behavior().cluster.update_clears_learner);
  }
  if (!is_new) return as_v2(change);
  write_members(context, change);
  context.note("now knows {} members", run.membership.members().size());
  return as_v2(change);
}

}  // namespace

void refuse(ApplyLane& lane, Error error) {
  lane.error = std::move(error);
  lane.phase = ApplyPhase::Applied;
}

void apply_conf_change(Context& context, const raftpb::Entry& entry, bool is_new) {
  context.trace_call();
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
  // Raft ignores the change if a later snapshot has already replaced the configuration.
  run.conf_state = run.raft.apply_conf_change(raft_io(context), entry.index, change);
  after_raft(context);
}

namespace {

// These requests change nothing, so they are executed only on the member where a caller is waiting.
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

// Removes a transaction's reads, including those of nested transactions.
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

// Imitates Go's map iteration, whose order differs between members (etcd #6558).
std::vector<Blob> shuffled(const Context& context, std::vector<Blob> keys) {
  const auto place = [&](const Blob& key) {
    return combine(context.member.no(), digest_bytes(key.view()));
  };
  std::ranges::sort(keys, {}, place);
  return keys;
}

// Deletes the lease's keys in one transaction and in key order, so that every member writes the same records.
void plan_revocation(Context& context, const rpc::LeaseRevokeRequest& request) {
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  if (!context.step.guards()(run.lessor.find(request.id) != nullptr, "the lease exists",
                             {{"lease", request.id}})) {
    return refuse(lane, fail(Errc::LeaseNotFound).value());
  }
  lane.work = ApplyLane::Work::Revocation;
  lane.keys = {};
  std::vector<Blob> keys = run.lessor.keys_of(request.id);
  if (context.has(Bug::LeaseRevokeUnsorted)) keys = shuffled(context, std::move(keys));
  // Nothing else ever deletes these keys, so a dead client would hold its lock forever (etcd's lessor.Revoke).
  if (!context.keeps(SafetyRule::RevokeDeletesKeys)) keys.clear();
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
  // With the bug, listing alarms takes no lock, as in etcd 3.5, and so does not advance the consistent index.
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

// Decides what the entry will do, from the state before it. After an error, the entry changes nothing.
void plan_request(Context& context, const rpc::InternalRequest& request) {
  const bool is_awaited = context.run.waiters.contains(request.id);
  context.run.apply.request_id = request.id;
  if (only_reads(request.request) && !is_awaited) return;
  const bool is_txn = holds_alternative<rpc::TxnRequest>(request.request);
  if (!is_txn || is_awaited || !context.has(Bug::TxnStripRangesOnNonproposer)) {
    return plan_checked(context, request);
  }
  // With the bug, members without a waiting caller skip the reads. They also skip the errors that those would cause,
  // and so apply a transaction that the caller's member refuses (etcd #18667).
  rpc::InternalRequest stripped = request;
  strip_ranges(get<rpc::TxnRequest>(stripped.request));
  plan_checked(context, stripped);
}

void promote_lessor(Context& context) {
  VolatileState& run = context.run;
  // Renewals do not go through the log. A second member that counted time would miss them (etcd's lessor.Promote).
  if (!context.step.guards().rule(SafetyRule::OnlyLeaderExpiresLeases, is_leader(run),
                                  "this member leads")) {
    return;
  }
  run.lessor.promote(context.step.now(), context.settings().raft.election_timeout());
}

// -- Taking and installing snapshots between entries

namespace {

bool must_install(const ApplyLane& lane) {
  const ApplyJob& job = *lane.jobs.front();
  return !job.snapshot.empty() && lane.installed_job != job.no;
}

// A follower may need a snapshot while there is nothing to apply. etcd gives its apply loop an empty job for that.
bool begin_job(Context& context) {
  ApplyLane& lane = context.run.apply;
  if (lane.jobs.empty()) {
    lane.phase = ApplyPhase::CommitMerge;
    return true;
  }
  if (!must_install(lane)) return false;
  lane.install = InstallFrame{};
  lane.phase = ApplyPhase::Install;
  return true;
}

void install(Context& context) {
  ApplyLane& lane = context.run.apply;
  check(lane.install.has_value(), "the install phase has its frame");
  if (!run_frame(context, *lane.install)) return;
  lane.install.reset();
  lane.installed_job = lane.jobs.front()->no;
  lane.phase = ApplyPhase::Begin;
  if (lane.jobs.front()->entries.empty()) end_job(context);
}

// Commits the backend before a snapshot is taken or sent, so that its consistent index is not behind the snapshot.
bool commit_ahead(Context& context) {
  context.trace_call();
  ApplyLane& lane = context.run.apply;
  if (!lane.commit) {
    acquire(context.run.batch_tx, LaneKind::Apply);
    if (!context.behavior().storage.has_commit_hook) save_consistent_index(context);
    lane.commit = CommitFrame{};
  }
  return run_and_unlock(context, lane.commit);
}

void after_snapshot(Context& context) {
  const bool asked = !context.run.snap_send.asked.empty();
  context.run.apply.phase = asked ? ApplyPhase::CommitMerge : ApplyPhase::Begin;
}

void make_snapshot(Context& context) {
  begin_snapshot(context);
  // Up to etcd 3.5, a separate goroutine saves the snapshot. From 3.6 on, the apply loop waits for it.
  if (context.behavior().storage.apply_waits_for_snapshot) {
    context.run.apply.phase = ApplyPhase::AwaitSnapshot;
    return;
  }
  after_snapshot(context);
}

void decide(Context& context) {
  context.trace_call();
  const bool to_disk = wants_snapshot_on_disk(context.run, context.settings(), context.behavior());
  // A restart replays only the log after the snapshot, so the backend must have everything before it (section 7).
  if (!to_disk || !context.keeps(SafetyRule::BackendBeforeSnapshot)) return make_snapshot(context);
  context.run.apply.phase = ApplyPhase::CommitFirst;
}

void merge(Context& context) {
  context.trace_call();
  send_merged_snapshot(context);
  context.run.apply.phase = ApplyPhase::Begin;
}

Readiness commit_ahead_readiness(const ConstContext& look) {
  if (look.run.apply.commit) return readiness(look, *look.run.apply.commit);
  return ready_if(batch_tx_is_free(look));
}

}  // namespace

void end_job(Context& context) {
  VolatileState& run = context.run;
  ApplyLane& lane = run.apply;
  lane.jobs_done = lane.jobs.front()->no;
  lane.jobs.drop_front(1);
  lane.next_entry = 0;
  lane.phase = ApplyPhase::Begin;
  if (wants_snapshot(run, context.settings(), context.behavior())) {
    lane.phase = ApplyPhase::Decide;
  } else if (!run.snap_send.asked.empty()) {
    lane.phase = ApplyPhase::CommitMerge;
  }
}

std::optional<Readiness> readiness_around(const ConstContext& look) {
  const ApplyLane& lane = look.run.apply;
  const raft::Storage& storage = look.run.raft.storage();
  switch (lane.phase) {
    case ApplyPhase::Install: return readiness(look, *lane.install);
    case ApplyPhase::Decide:
      return ready_if(look.guards(
          storage.last_index() >= look.run.applied, "raft's storage has all that is applied",
          {{"stored", storage.last_index()}, {"applied", look.run.applied}}));
    case ApplyPhase::CommitFirst:
    case ApplyPhase::CommitMerge: return commit_ahead_readiness(look);
    case ApplyPhase::AwaitSnapshot:
      return ready_if(look.guards(look.run.snapshot.jobs.empty(), "the snapshot is made"));
    case ApplyPhase::Merge: return kReady;
    case ApplyPhase::Begin:
      if (lane.jobs.empty() && !look.run.snap_send.asked.empty()) return kReady;
      if (!look.guards(!lane.jobs.empty(), "a committed entry waits to be applied",
                       {{"applied index", look.run.applied}})) {
        return kBlocked;
      }
      if (must_install(lane)) return kReady;
      return std::nullopt;
    case ApplyPhase::TakeTx:
    case ApplyPhase::Change:
    case ApplyPhase::Notify:
    case ApplyPhase::SendWatch:
    case ApplyPhase::End:
    case ApplyPhase::Commit:
    case ApplyPhase::Applied:
    case ApplyPhase::Wake: return std::nullopt;
  }
  return std::nullopt;
}

bool run_around(Context& context) {
  switch (context.run.apply.phase) {
    case ApplyPhase::Begin: return begin_job(context);
    case ApplyPhase::Install: install(context); return true;
    case ApplyPhase::Decide: decide(context); return true;
    case ApplyPhase::CommitFirst:
      if (commit_ahead(context)) make_snapshot(context);
      return true;
    case ApplyPhase::AwaitSnapshot: after_snapshot(context); return true;
    case ApplyPhase::CommitMerge:
      if (commit_ahead(context)) context.run.apply.phase = ApplyPhase::Merge;
      return true;
    case ApplyPhase::Merge: merge(context); return true;
    case ApplyPhase::TakeTx:
    case ApplyPhase::Change:
    case ApplyPhase::Notify:
    case ApplyPhase::SendWatch:
    case ApplyPhase::End:
    case ApplyPhase::Commit:
    case ApplyPhase::Applied:
    case ApplyPhase::Wake: return false;
  }
  return false;
}

}  // namespace orrery::server
