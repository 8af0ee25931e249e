// Forwards the calls that only the leader can serve and that do not go through Raft: lease renewals, a lease's time to
// live, and a learner's promotion. Raft forwards proposals itself.
//   from: etcd server/etcdserver/v3_server.go (LeaseRenew, LeaseTimeToLive), server.go (PromoteMember)
#include <algorithm>

#include "server/calls/handler_parts.h"

namespace orrery::server {
namespace {

constexpr Nanos kAskAgain = millis(500);  // until a leader that does not answer is asked again

// A lease call is sent again if the leader's apply loop was behind.
bool was_apply_behind(const Context& context, const HandlerLane& handler,
                      const CallAnswer& answer) {
  if (!context.has_correction(Correction::LeaseCallsWaitForApply)) return false;
  return holds_alternative<rpc::LeaseRequest>(handler.request) && answer.error &&
         answer.error->code == Errc::TimeoutWaitApplied;
}

std::int64_t revision_to_report(const Context& context, const HandlerLane& handler) {
  const rpc::ResponseHeader* own = rpc::header_of(handler.response);
  const std::int64_t revision =
      own->revision != 0 ? own->revision : context.memory.store.current_revision();
  if (!context.has_correction(Correction::PromotionIsValidatedWhenApplied)) return revision;
  // The Cluster service reports no revision.
  return holds_alternative<rpc::ClusterRequest>(handler.request) ? 0 : revision;
}

Errc why_not_forwarded(const Context& context) {
  if (!context.has_correction(Correction::ForwardingReportsNoLeader)) return Errc::Timeout;
  return context.memory.seen_leader == NodeId(0) ? Errc::NoLeader : Errc::Timeout;
}

// This member has become the leader itself while the call waited.
HandlerPhase serve_as_new_leader(Context& context, std::uint64_t no, HandlerLane& handler) {
  const auto* lease = get_if<rpc::LeaseRequest>(&handler.request);
  if (lease == nullptr) return HandlerPhase::Admit;
  if (!holds_alternative<rpc::LeaseKeepAliveRequest>(*lease)) return HandlerPhase::Serve;
  if (context.memory.lessor.is_primary()) {
    begin_renewal(context, no, handler);
    return HandlerPhase::Renew;
  }
  // A new leader cannot renew leases until its lessor is promoted, so it tries again later.
  handler.forwarded_to = {};
  handler.retry_at = context.now() + kAskAgain.value();
  return HandlerPhase::WaitPeer;
}

// etcd waits for its one HTTP request until that fails, or until the call's deadline. A leader that is paused or
// silently partitioned makes it do neither, so the call does not reach the successor, and a lease can expire meanwhile.
bool is_request_open(const Context& context, const HandlerLane& handler) {
  if (!context.has_correction(Correction::ForwardedCallsAwaitAnswer)) return false;
  const std::uint32_t asked = handler.forwarded_to.no;
  /// True if the call was forwarded to a member that is paused or silently partitioned.
  return asked != 0 && context.effects.stream_between(context.member.no(), asked).hangs;
}

}  // namespace

HandlerPhase forward(Context& context, std::uint64_t no, HandlerLane& handler) {
  if (context.now() >= handler.deadline) return refuse(handler, why_not_forwarded(context));
  if (is_request_open(context, handler)) {
    handler.retry_at = std::min(context.now() + kAskAgain.value(), handler.deadline);
    return HandlerPhase::WaitPeer;
  }
  if (is_leader(context.memory)) return serve_as_new_leader(context, no, handler);
  handler.forwarded_to = member_address(number_of(context.member, context.memory.seen_leader));
  handler.retry_at = context.now() + kAskAgain.value();
  if (handler.forwarded_to.no != 0) {  // its address is known
    context.send(handler.forwarded_to, Channel::Calls,
                 CallRequest{.call = no, .request = handler.request, .token = {}});
  }
  return HandlerPhase::WaitPeer;
}

Readiness forward_readiness(const ConstContext& context, const HandlerLane& handler) {
  const bool has_leader = context.memory.seen_leader != NodeId(0);
  /// True if a leader is known.
  if (has_leader) return kReady;
  return ready_at(handler.deadline);
}

// The answer moves the handler out of WaitPeer. Until it comes, only the time to ask again can run it.
Readiness peer_answer_readiness(const HandlerLane& handler) {
  /// Go on only if the leader has answered. The call went to member `handler.forwarded_to.no`.
  if (handler.phase == HandlerPhase::WaitPeer) return ready_at(handler.retry_at);
  return kReady;
}

void receive_peer_answer(Context& context, const Address& from, const CallAnswer& answer) {
  if ((answer.call & kVersionsCall) != 0) return receive_version(context, from, answer);
  if ((answer.call & kCorruptionCall) != 0) return receive_hash(context, from, answer);
  HandlerLane* handler = context.memory.handlers.edit(answer.call);
  if (handler == nullptr || handler->phase != HandlerPhase::WaitPeer ||
      handler->forwarded_to != from) {
    return;
  }
  // That member is no longer the leader. The next retry goes to its successor.
  if (answer.error && answer.error->code == Errc::NotLeader) return;
  if (was_apply_behind(context, *handler, answer)) return;
  resume_handler(context.member, answer.call, HandlerPhase::Answer);
  handler->error = answer.error;
  if (answer.error) return;
  const std::int64_t revision = revision_to_report(context, *handler);
  handler->response = answer.response;
  rpc::ResponseHeader* top = rpc::edit_header(handler->response);
  if (top != nullptr) *top = header(context, revision);
}

}  // namespace orrery::server
