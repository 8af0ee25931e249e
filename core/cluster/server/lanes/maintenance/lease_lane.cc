#include "server/lanes/maintenance/lease_lane.h"

#include <algorithm>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "server/context.h"

namespace orrery::server {

namespace {

using LeasePhase = LeaseLane::Phase;

constexpr std::uint64_t kMaxRevocations = 16;  // etcd: maxPendingRevokes
constexpr Nanos kLoop = millis(500);           // etcd: lessor.runLoop

bool is_sure_of_leadership(const Context& context);
bool is_still_expired(const Context& context, LeaseId id);
void propose_due_checkpoints(Context& context);
Readiness find_readiness(const ConstContext& context);

}  // namespace

// Expiry deletes nothing by itself. The leader proposes a revocation, so that all members delete the lease's keys at
// the same place in the log (apply/apply_leases.cc).
// differs: etcd proposes a lost revocation again after its request timeout, 7 s by default, and Orrery after 3 s.
void lease_expiry_loop(Context& context, LeaseLane& lane) {
  switch (lane.phase()) {
    case LeasePhase::Find:  // waits for the 500 ms timer
      lane.next = next_tick_after(context.now(), kLoop);
      if (!is_sure_of_leadership(context)) return;
      for (const LeaseId id : context.memory.lessor.take_expired(context.now())) {
        lane.expired.push_back(id);
        context.note("finds lease {:016x} expired", id.value());
      }
      propose_due_checkpoints(context);
      return;  // to Revoke, if any has expired

    case LeasePhase::Revoke: {  // waits until fewer than 16 revocations are in flight
      const LeaseId id = lane.expired.front();
      lane.expired.drop_front(1);
      if (!is_still_expired(context, id)) return;
      ++lane.workers;
      begin_own_call(context, rpc::LeaseRequest(rpc::LeaseRevokeRequest{.id = id}));
      return;  // to Find, after the last one
    }
  }
}

Readiness lease_readiness(const ConstContext& context) {
  const LeaseLane& lane = context.memory.lease_lane;
  switch (lane.phase()) {
    case LeasePhase::Find: return find_readiness(context);
    case LeasePhase::Revoke:
      return ready_if(guards(lane.workers < kMaxRevocations, "a worker is free to revoke a lease",
                             {{"at work", lane.workers}, {"workers", kMaxRevocations}}));
  }
  return kBlocked;
}

namespace {

// Reports whether this member can be sure that it still leads, and so has seen every renewal.
bool is_sure_of_leadership(const Context& context) {
  const VolatileState& memory = context.memory;
  const Nanos now = context.now();
  const Nanos stale = memory.node.next_tick + 2 * context.settings().raft.tick.value();
  /// True if this member's Raft tick is at most two intervals overdue. Shows `memory.node.next_tick`.
  const bool fresh = now <= stale;
  // A Raft lane that is stuck in a write cannot report a leadership change, so the lessor may wrongly still be primary
  // (etcd #15247).
  const RaftLane& raft = memory.raft_lane;
  const Nanos stuck_since = raft.phase == RaftLane::Phase::TakeReady ? now : raft.taken_at;
  /// True if the raft lane is not stuck in a Ready.
  const bool moves = now - stuck_since.value() <= Nanos(3 * context.settings().raft.tick.value());
  // Only the leader receives renewals, so any other member would revoke leases that are alive (etcd #15247).
  /// True if this member's Raft state is still leader.
  const bool leads = by_rule(SafetyRule::OnlyLeaderExpiresLeases, memory.raft.is_leader());
  /// Bug #15247: a leader that was replaced while it stalled revokes leases that its successor has renewed. Shows
  /// `leads`, `fresh`.
  if (context.has_bug(Bug::RevokeWithoutLeadershipCheck)) return true;
  return fresh && moves && leads;
}

// differs: if a leader change extends an expired lease, etcd still proposes to revoke it; Orrery does not.
bool is_still_expired(const Context& context, LeaseId id) {
  const lease::Lessor& lessor = context.memory.lessor;
  const bool has_time = lessor.find(id) != nullptr && !lessor.is_expired(id, context.now());
  /// True if no leader change has extended the lease since it expired. Shows `id`.
  return !has_time;
}

void propose_due_checkpoints(Context& context) {
  std::vector<rpc::LeaseCheckpoint> due = context.memory.lessor.take_due_checkpoints(context.now());
  if (due.empty()) return;
  begin_own_call(context, rpc::LeaseRequest(rpc::LeaseCheckpointRequest{std::move(due)}));
}

Readiness find_readiness(const ConstContext& context) {
  const auto expiry = context.memory.lessor.next_expiry();
  const auto checkpoint = context.memory.lessor.next_checkpoint();
  // etcd's loop wakes every half second. A round that would find nothing is not simulated.
  /// Go on only if this member is the primary lessor and has leases.
  if (!expiry.has_value() && !checkpoint.has_value()) {
    return kBlocked;
  }
  const Nanos at =
      std::min(expiry.value_or(Nanos(INT64_MAX)), checkpoint.value_or(Nanos(INT64_MAX)));
  return ready_at(tick_for(at, context.memory.lease_lane.next, kLoop));
}

}  // namespace

std::string_view to_text(LeaseLane::Phase phase) {
  return phase == LeasePhase::Find ? "find" : "revoke";
}

}  // namespace orrery::server
