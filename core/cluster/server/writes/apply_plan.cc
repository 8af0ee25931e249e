// The apply lane's Begin phase, which decides what an entry will do before anything is changed.
//
// There is no way to undo a change, so every reason to refuse an entry has to be found first. Planning decodes the
// request, checks alarms and permissions (apply_checks.cc), and lets the store evaluate a transaction's comparisons and
// look for errors. An entry that is refused here changes nothing. All members plan it against the same state, so they
// all refuse it.
//
// Planning reads the store without a lock, and the changes follow in later phases. A transaction is atomic all the
// same, because only the apply lane changes keys, and it takes one entry at a time. A backend commit or a compaction
// may run in between, but neither changes a key's current value.
//
// A put goes from plan_entry through decode_and_plan and check_and_plan to plan_operations.
// Each returns the lane's next phase, which for a put is TakeTx, or Applied if it is refused. The quota limits the size
// of the backend's file, and an alarm is a replicated flag that bars writes, as after a member has exceeded its quota.
//
//   from: etcd server/etcdserver/apply/uber_applier.go (dispatch), txn/txn.go (compareToPath)
#include <utility>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "server/simulator/bugs.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

ApplyPhase refuse(ApplyLane& lane, Error error) {
  lane.error = std::move(error);
  return ApplyPhase::Applied;
}

namespace {

ApplyPhase decode_and_plan(Context& context, const raftpb::Entry& entry);
ApplyPhase check_and_plan(Context& context, const rpc::InternalRequest& request);
ApplyPhase plan_operations(Context& context, const rpc::Request& request);

// -- Any entry

bool holds_request(const raftpb::Entry& entry) {
  return entry.type == raftpb::EntryType::Normal && !entry.data.empty();
}

// The others are Raft's own: the empty entry with which a term begins, and a membership change. Both also change what
// is only in memory, such as Raft's configuration, so they run again after a restart even if the backend has them.
ApplyPhase apply_raft_entry(Context& context, const raftpb::Entry& entry, bool is_new) {
  if (entry.type == raftpb::EntryType::Normal) {
    promote_lessor(context);
    return ApplyPhase::Applied;
  }
  apply_conf_change(context, entry, is_new);
  return context.memory.apply.commit ? ApplyPhase::Commit : ApplyPhase::Applied;
}

}  // namespace

// from: etcd server/etcdserver/server.go (applyEntryNormal, getTxPostLockInsideApplyHook)
ApplyPhase plan_entry(Context& context, const raftpb::Entry& entry) {
  VolatileState& memory = context.memory;
  // This becomes the consistent index only in TakeTx, under the lock.
  memory.applying = entry.index;
  memory.applying_term = entry.term;
  /// Bug #13766: it does so at once, and a commit can save `entry.index` without the entry's changes.
  if (context.has_bug(Bug::CiHookUsesApplyingEntry)) memory.advance_consistent_index();
  if (holds_request(entry)) return decode_and_plan(context, entry);
  return apply_raft_entry(context, entry, /*is_new=*/true);
}

ApplyPhase skip_entry(Context& context, const raftpb::Entry& entry) {
  if (!holds_request(entry)) return apply_raft_entry(context, entry, /*is_new=*/false);
  /// Bug #20340: a member's attributes are replayed, although the entry that added it was not.
  if (context.has_bug(Bug::PromoteReplayChecksBackend)) bug_replay_attributes(context, entry);
  return ApplyPhase::Applied;
}

namespace {

// -- Any request

ApplyPhase decode_and_plan(Context& context, const raftpb::Entry& entry) {
  ApplyLane& lane = context.memory.apply;
  const auto request = datadir::decode_payload(entry.data);
  if (!request) {
    // A user's v2 request in a 3.4 member's log changes nothing in this store.
    if (request.error().code == Errc::InvalidArgument) return refuse(lane, request.error());
    context.panic(text("entry {}: {}", entry.index.value(), request.error().detail),
                  StopReason::UnreadableEntry);
  }
  lane.request_id = request->id;
  if (is_traced(context, Nanos(0))) lane.slow_entries.request = name_of(request->request);

  // A few reads, such as those of users and roles, go through the log too. They matter only where their caller waits.
  const bool is_awaited = context.memory.waiters.contains(request->id);
  if (only_reads(request->request) && !is_awaited) return ApplyPhase::Applied;
  /// Bug #18667: on a member where no caller waits, the reads within a transaction are dropped too, and with them their
  /// errors. Members then differ by `is_awaited`.
  if (context.has_bug(Bug::TxnStripRangesOnNonproposer) && !is_awaited)
    return check_and_plan(context, bug_strip_ranges(*request));
  return check_and_plan(context, *request);
}

ApplyPhase check_and_plan(Context& context, const rpc::InternalRequest& request) {
  ApplyLane& lane = context.memory.apply;
  const auto allowed = may_apply(context, request);
  if (!allowed) return refuse(lane, allowed.error());
  // The size of the file differs between members, so the quota must not decide whether an entry is applied.
  lane.over_quota = !fits_quota(context, request.request);

  const bool compacts = holds_alternative<rpc::CompactionRequest>(request.request);
  if (is_kv(request.request) && !compacts) return plan_operations(context, request.request);
  return plan_other(context, request);
}

// -- A put, a delete or a transaction

ApplyPhase plan_operations(Context& context, const rpc::Request& request) {
  VolatileState& memory = context.memory;
  const auto lease_known = [&](LeaseId id) { return memory.lessor.find(id) != nullptr; };
  auto plan = memory.store.plan(memory.backend, request, lease_known);
  if (!plan) {
    // Damage is the one error that the other members do not share, so it is no answer to the request.
    if (plan.error().code == Errc::Corrupt) context.panic(plan.error().detail);
    return refuse(memory.apply, plan.error());
  }
  memory.apply.work = KeyValueWork{};
  memory.apply.cursor = memory.store.begin(std::move(*plan));
  return ApplyPhase::TakeTx;
}

}  // namespace

}  // namespace orrery::server
