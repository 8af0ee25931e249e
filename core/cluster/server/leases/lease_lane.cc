// The loop that makes leases expire. lease_lane.h gives it whole, and explains its phases.
#include "server/leases/lease_lane.h"

#include <algorithm>

#include "base/safety_rules.h"
#include "server/context.h"

namespace orrery::server {

namespace {

using LeasePhase = LeaseLane::Phase;

constexpr std::uint64_t kMaxRevocations = 16;  // etcd: maxPendingRevokes
constexpr Nanos kFindInterval = millis(500);   // etcd: lessor.runLoop

bool is_sure_of_leadership(const Context& context);
bool is_still_expired(const Context& context, LeaseId id);
void propose_due_checkpoints(Context& context);

}  // namespace

// differs: etcd proposes a lost revocation again after its request timeout, 7 s by default, and Orrery after 3 s.
void lease_expiry_loop(Context& context, LeaseLane& lane) {
  switch (lane.phase()) {
    case LeasePhase::Find:  // waits for the 500 ms timer
      lane.next = next_tick_after(context.now(), kFindInterval);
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
      ++lane.workers;  // until the call ends
      begin_own_call(context, rpc::LeaseRequest(rpc::LeaseRevokeRequest{.id = id}));
      return;  // to Find, after the last one
    }
  }
}

namespace {

// It is not enough that the lessor is the primary. It is the Raft loop that demotes it, and that loop may be stuck in a
// disk write while the others elect a new leader and renew the leases there. Raft would not stop our revocations
// either, since it forwards a follower's proposals. So we ask Raft itself, and trust it only if it has been running.
bool is_sure_of_leadership(const Context& context) {
  const VolatileState& memory = context.memory;
  const Nanos now = context.now();
  const std::int64_t tick = context.settings().raft.tick.value();

  /// True if this member's Raft tick is at most two intervals overdue.
  const bool fresh = now <= memory.node.next_tick + 2 * tick;

  // A Ready is one batch of work that Raft hands to the Raft loop, such as entries to write to disk.
  const bool is_idle = memory.raft_lane.phase == RaftLane::Phase::TakeReady;
  const Nanos busy_since = is_idle ? now : memory.raft_lane.taken_at;
  /// True if the raft lane is not stuck in a Ready.
  const bool moves = now <= busy_since + 3 * tick;

  /// True if this member's Raft state is still leader.
  const bool leads = by_rule(SafetyRule::OnlyLeaderExpiresLeases, memory.raft.is_leader());

  /// Bug #15247: the member revokes leases without checking that it still leads. It ignores `leads` and `fresh`.
  if (context.has_bug(Bug::RevokeWithoutLeadershipCheck)) return true;
  return fresh && moves && leads;
}

// A lease may wait here for long, and a promotion restarts even the countdowns that have ended. A lease that is gone
// passes too, which is harmless: its revocation is refused when it is applied.
bool is_still_expired(const Context& context, LeaseId id) {
  const lease::Lessor& lessor = context.memory.lessor;
  /// True if no leader change has extended the lease since it expired.
  if (lessor.find(id) == nullptr || lessor.is_expired(id, context.now())) return true;
  /// Bug: the lease is revoked all the same, although its client may have renewed it with the new leader.
  if (context.has_bug(Bug::RevokeQueueOutlivesLeadership)) return true;
  return false;
}

void propose_due_checkpoints(Context& context) {
  std::vector<rpc::LeaseCheckpoint> due = context.memory.lessor.take_due_checkpoints(context.now());
  if (due.empty()) return;
  begin_own_call(context, rpc::LeaseRequest(rpc::LeaseCheckpointRequest{std::move(due)}));
}

}  // namespace

// ---- When the lane can run

Readiness lease_readiness(const ConstContext& context) {
  const LeaseLane& lane = context.memory.lease_lane;
  if (lane.phase() == LeasePhase::Revoke) {
    /// True if a worker is free to revoke a lease.
    const bool has_worker = lane.workers < kMaxRevocations;
    return ready_if(has_worker);
  }
  // etcd's loop wakes every half second. We skip the rounds that would find nothing.
  const auto expiry = context.memory.lessor.next_expiry();
  const auto checkpoint = context.memory.lessor.next_checkpoint();
  /// Go on only if this member is the primary lessor and has leases.
  if (!expiry.has_value() && !checkpoint.has_value()) return kBlocked;
  const Nanos never(INT64_MAX);
  const Nanos due = std::min(expiry.value_or(never), checkpoint.value_or(never));
  return ready_at(tick_for(due, lane.next, kFindInterval));
}

std::string_view to_text(LeaseLane::Phase phase) {
  return phase == LeasePhase::Find ? "find" : "revoke";
}

}  // namespace orrery::server
