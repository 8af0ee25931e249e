// Renews a lease. A renewal does not go through the log: the primary lessor serves it from memory (lease/lessor.h). The
// answer promises the client a whole TTL from now on, or says with a TTL of 0 that its lease is gone. Either had better
// be true, and that explains each line of the procedure:
//
//   if this leader has stalled: make sure that it still leads     Admit, WaitRead
//   if its apply loop is behind: wait, for it may lack the grant  Admit, CatchUp
//   if this member is not the primary: ask the leader instead     Renew, Forward
//   if there is no such lease: answer 0                           Renew
//   if it has expired: wait until it is revoked, and look again   Renew, WaitRevoked
//   if it has a checkpoint: clear that through the log            Renew, Propose
//   restart its countdown, if it is still there                   Refresh
//   answer with its TTL                                           Answer
//
// On the right are the phases that renew_call cuts this into. Each is atomic, and anything can happen between two. A
// renewal at a healthy leader takes no detour: Admit, Renew, Refresh, Answer. The details of the first two lines are in
// leadership_check.cc and renewal_admission.cc.
//
//   differs: an etcd follower forwards a renewal without trying it first, and tries again 50 ms after a failure.
//            Orrery's follower asks its own lessor first, and tries again after 500 ms.
//   from: etcd server/etcdserver/v3_server.go (LeaseRenew), server/lease/lessor.go (Renew)
#include "server/leases/lease_renewal.h"

#include "base/safety_rules.h"
#include "server/calls/handler_parts.h"

namespace orrery::server {

namespace {

// The response is begun when the call arrives, and filled in as it goes.
rpc::LeaseKeepAliveResponse& response_of(HandlerLane& renewal) {
  return get<rpc::LeaseKeepAliveResponse>(get<rpc::LeaseResponse>(renewal.response));
}

RenewPhase answer_ttl(HandlerLane& handler, std::int64_t ttl) {
  response_of(handler).id = renewed(handler);
  response_of(handler).ttl = ttl;
  return RenewPhase::Answer;
}

RenewPhase catch_up_or_renew(Context& context, std::uint64_t no, HandlerLane& handler,
                             RenewCall& call) {
  if (must_apply_first(context, handler)) {
    begin_catch_up(context, no, call.wait, last_handed_over(context.memory));
    return RenewPhase::CatchUp;
  }
  begin_renewal(context, no, handler);
  return RenewPhase::Renew;
}

RenewPhase after_leadership_check(HandlerLane& handler) {
  return handler.error ? refuse(handler, not_primary()) : RenewPhase::Admit;
}

RenewPhase after_peer(const RenewCall& call) {
  return call.wait.is_answered ? RenewPhase::Answer : RenewPhase::Forward;
}

RenewPhase after_checkpoint(Context& context, HandlerLane& handler) {
  if (!has_outcome(context, handler)) return refuse(handler, stop_waiting(context, handler));
  return handler.error ? RenewPhase::Answer : RenewPhase::Refresh;
}

RenewPhase prepare_refresh(const Context& context, HandlerLane& handler, RenewCall& call);
RenewPhase forward_renewal(Context& context, std::uint64_t no, HandlerLane& handler,
                           RenewCall& call);

}  // namespace

std::optional<RenewPhase> renew_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  lease::Lessor& lessor = context.memory.lessor;
  const LeaseId id = renewed(handler);
  auto& call = get<RenewCall>(handler.kind);
  switch (call.phase) {
    case RenewPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return RenewPhase::Answer;
      begin_response_on_arrival(context, handler);
      if (must_confirm_leadership(context, handler)) {
        join_next_read_round(context, no);
        return RenewPhase::WaitRead;
      }
      return catch_up_or_renew(context, no, handler, call);

    case RenewPhase::Renew: {  // waits while the lease's grant is committed but not applied
      std::erase(context.memory.waiting_for_apply, no);
      if (const auto error = why_too_late(context, handler)) return refuse(handler, *error);
      const auto found = lessor.begin_renew(id);  // fails in either of the next two cases
      if (!lessor.is_primary()) return RenewPhase::Forward;
      if (!found) return answer_ttl(handler, 0);
      // An expired lease's revocation may be in the log already, so we cannot promise a TTL. Nor can we answer 0 yet:
      // that proposal may be lost, and the next leader would then restart the countdown.
      /// Go on only if the lease has not expired.
      if (!by_rule(SafetyRule::NoRenewalAfterExpiry, !lessor.is_expired(id, context.now())))
        return RenewPhase::WaitRevoked;
      return prepare_refresh(context, handler, call);  // to Refresh, or first to Propose
    }

    // etcd has released the lessor's mutex since Renew, so this member may have been deposed, or the lease revoked.
    case RenewPhase::Refresh: {
      const auto ttl = lessor.finish_renew(id, context.now());
      if (!lessor.is_primary()) return RenewPhase::Forward;
      const std::int64_t ttl_if_revoked = response_of(handler).ttl;  // 0, except with bug #20590
      return answer_ttl(handler, ttl.value_or(ttl_if_revoked));
    }

    case RenewPhase::Answer: send_answer(context, handler); break;

    // The detours
    case RenewPhase::WaitRead:  // waits until read_loop has heard from a majority, or has failed
      return after_leadership_check(handler);
    case RenewPhase::CatchUp:  // waits for the apply loop, or for a second
      if (!end_catch_up(context, no, call.wait)) return refuse(handler, Errc::TimeoutWaitApplied);
      return RenewPhase::Admit;
    case RenewPhase::Forward:  // waits for a leader, or the deadline
      return forward_renewal(context, no, handler, call);
    case RenewPhase::WaitPeer:  // waits for the leader's answer, or the time to ask again
      return after_peer(call);
    case RenewPhase::WaitRevoked:  // waits for the revocation, a demotion or the deadline
      return RenewPhase::Renew;
    case RenewPhase::Propose:  // waits for a leader, or the deadline
      if (!propose(context, no, handler, cleared_checkpoint(id))) return RenewPhase::Answer;
      return RenewPhase::WaitApply;
    case RenewPhase::WaitApply:  // waits for wake_handler, or the deadline
      return after_checkpoint(context, handler);
  }
  return kDone;
}

// ---- Rare cases: the lease has expired, is revoked halfway or has a checkpoint, or the leader has changed

Readiness wait_revoked_readiness(const ConstContext& context, const HandlerLane& handler) {
  const lease::Lessor& lessor = context.memory.lessor;
  const LeaseId id = renewed(handler);
  /// True if the expired lease is revoked, or another member is the primary.
  const bool is_decided = !lessor.leases().contains(id) || !lessor.is_primary();
  return is_decided ? kReady : ready_at(handler.deadline);
}

// A revocation or a demotion calls this, so that the simulator asks the function above again.
void touch_renewals(Context& context) {
  for (const auto& [no, handler] : context.memory.handlers) {
    if (phase_of(handler) == CallPhase::WaitRevoked) context.touch_handler(no);
  }
}

namespace {

// Prepares the answer for the case that the lease is revoked between Renew and Refresh.
void set_ttl_if_revoked(const Context& context, HandlerLane& handler) {
  const lease::Lessor& lessor = context.memory.lessor;
  rpc::LeaseKeepAliveResponse& response = response_of(handler);
  response.ttl = 0;
  /// Bug #20590: the lease is reported as renewed, even if it has been revoked by then.
  if (context.has_bug(Bug::LeaseRenewNoRecheck)) response.ttl = lessor.find(renewed(handler))->ttl;
}

RenewPhase prepare_refresh(const Context& context, HandlerLane& handler, RenewCall& call) {
  set_ttl_if_revoked(context, handler);
  if (!context.memory.lessor.must_clear_checkpoint(renewed(handler))) return RenewPhase::Refresh;
  call.clears_checkpoint = true;
  return RenewPhase::Propose;
}

RenewPhase forward_renewal(Context& context, std::uint64_t no, HandlerLane& handler,
                           RenewCall& call) {
  const Forwarding forwarding = forward(context, no, handler, call.wait);
  if (forwarding == Forwarding::TimedOut) return RenewPhase::Answer;
  if (forwarding == Forwarding::Waits) return RenewPhase::WaitPeer;
  // This member has become the leader, but it cannot renew leases until its lessor is promoted.
  if (!context.memory.lessor.is_primary()) {
    try_again_later(context, call.wait);
    return RenewPhase::WaitPeer;
  }
  begin_renewal(context, no, handler);
  return RenewPhase::Renew;
}

}  // namespace

// A checkpoint says how little time the lease had left, and the next leader would start from that. A checkpoint of 0
// replaces it, and stands for the whole TTL.
rpc::Request cleared_checkpoint(LeaseId id) {
  const rpc::LeaseCheckpoint none{.id = id, .remaining_ttl = 0};
  return rpc::LeaseRequest(rpc::LeaseCheckpointRequest{{none}});
}

}  // namespace orrery::server
