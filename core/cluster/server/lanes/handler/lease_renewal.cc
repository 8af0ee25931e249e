// Renews a lease. A renewal does not go through the log: the primary lessor, on the leader, serves it from memory, and
// any other member forwards it. A TTL of 0 in the answer tells the client that its lease is gone.
//   differs: an etcd follower forwards a renewal without trying it first, and tries again 50 ms after a failure.
//            Orrery's follower asks its own lessor first, and tries again after 500 ms.
//   from: etcd server/etcdserver/v3_server.go (LeaseRenew), server/lease/lessor.go (Renew)
#include "base/safety_rules.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {

namespace {

HandlerPhase answer_ttl(HandlerLane& handler, std::int64_t ttl);
HandlerPhase clear_checkpoint_then_refresh(HandlerLane& handler);
void set_ttl_if_revoked(const Context& context, HandlerLane& handler);
HandlerPhase after_lost_lease(HandlerLane& handler, Errc why);

}  // namespace

NextPhase renew_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  lease::Lessor& lessor = context.memory.lessor;
  const LeaseId id = renewed(handler);
  switch (handler.phase) {
    case HandlerPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return HandlerPhase::Answer;
      begin_response_on_arrival(context, handler);
      if (must_confirm_leadership(context, handler)) {  // a stalled leader may have been replaced
        join_next_read_round(context, no);
        return HandlerPhase::WaitRead;  // and then Admit again
      }
      if (must_apply_first(context, handler)) {  // a leader that lags may not know the lease yet
        begin_catch_up(context, no, handler, last_handed_over(context.memory));
        return HandlerPhase::CatchUp;  // and then Admit again
      }
      begin_renewal(context, no, handler);
      return HandlerPhase::Renew;

    case HandlerPhase::Renew: {  // waits while the lease's grant is committed but not applied
      std::erase(context.memory.waiting_for_apply, no);
      if (const auto error = why_too_late(context, handler)) return refuse(handler, *error);
      const auto found = lessor.begin_renew(id);
      if (!lessor.is_primary()) return HandlerPhase::Forward;
      if (!found) return answer_ttl(handler, 0);
      // An expired lease's revocation may be in the log already, and would break the promise of a new TTL.
      /// Go on only if the lease has not expired.
      if (!by_rule(SafetyRule::NoRenewalAfterExpiry, !lessor.is_expired(id, context.now()))) {
        return HandlerPhase::WaitRevoked;
      }
      set_ttl_if_revoked(context, handler);
      if (lessor.must_clear_checkpoint(id)) return clear_checkpoint_then_refresh(handler);
      return HandlerPhase::Refresh;
    }

    // Restarts the lease's time. etcd has released the lessor's mutex since Renew, so finish_renew checks again.
    case HandlerPhase::Refresh: {
      const auto ttl = lessor.finish_renew(id, context.now());
      if (!ttl) return after_lost_lease(handler, ttl.error().code);
      return answer_ttl(handler, *ttl);
    }

    case HandlerPhase::Answer: send_answer(context, handler); return kDone;

    // The detours. Forward (forwarding.cc), CatchUp and a checkpoint's proposal are shared with other calls.
    case HandlerPhase::WaitRead:  // waits until read_loop has heard from a majority, or has failed
      return after_leadership_check(handler);
    case HandlerPhase::WaitRevoked:  // waits for the revocation, a demotion or the deadline
      return HandlerPhase::Renew;
    default: return shared_phase(context, no, handler);
  }
}

namespace {

rpc::LeaseKeepAliveResponse& response_of(HandlerLane& renewal) {
  return get<rpc::LeaseKeepAliveResponse>(get<rpc::LeaseResponse>(renewal.response));
}

HandlerPhase answer_ttl(HandlerLane& handler, std::int64_t ttl) {
  rpc::LeaseKeepAliveResponse& response = response_of(handler);
  response.id = renewed(handler);
  response.ttl = ttl;
  return HandlerPhase::Answer;
}

// A checkpoint in the log says how little time the lease had left, and the next leader would start from that.
HandlerPhase clear_checkpoint_then_refresh(HandlerLane& handler) {
  handler.proposal = rpc::LeaseRequest(rpc::LeaseCheckpointRequest{{{renewed(handler), 0}}});
  handler.after_apply = HandlerPhase::Refresh;
  return HandlerPhase::Propose;
}

// Prepares the answer for the case that the lease is revoked before Refresh.
void set_ttl_if_revoked(const Context& context, HandlerLane& handler) {
  response_of(handler).ttl = 0;
  // etcd #20590: the lease is renewed as it was found here, even if it has been revoked by then.
  if (context.has_bug(Bug::LeaseRenewNoRecheck)) {
    response_of(handler).ttl = context.memory.lessor.find(renewed(handler))->ttl;
  }
}

// Since Renew, the lease has been revoked or this member has been demoted.
HandlerPhase after_lost_lease(HandlerLane& handler, Errc why) {
  if (why == Errc::LeaseNotFound) return answer_ttl(handler, response_of(handler).ttl);
  return HandlerPhase::Forward;
}

}  // namespace

bool has_own_response(const HandlerLane& handler) {
  return handler.after_apply == HandlerPhase::Refresh;
}

// -- What WaitRevoked waits for

Readiness wait_revoked_readiness(const ConstContext& context, const HandlerLane& handler) {
  const auto& request = get<rpc::LeaseKeepAliveRequest>(get<rpc::LeaseRequest>(handler.request));
  const bool ending =
      context.memory.lessor.is_primary() && context.memory.lessor.find(request.id) != nullptr;
  return guards(!ending, "the expired lease is revoked, or another member is the primary",
                {{"lease", request.id}})
             ? kReady
             : ready_at(handler.deadline);
}

void touch_renewals(Context& context) {
  for (const auto& [no, handler] : context.memory.handlers) {
    if (handler.phase != HandlerPhase::WaitRevoked) continue;
    context.touch_handler(no);
  }
}

}  // namespace orrery::server
