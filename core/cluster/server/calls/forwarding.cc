// Forwards the calls that only the leader can serve and that do not go through Raft: lease renewals, a lease's time to
// live, and a learner's promotion. Raft forwards proposals itself.
//   from: etcd server/etcdserver/v3_server.go (LeaseRenew, LeaseTimeToLive), server.go (PromoteMember)
#include <algorithm>
#include <utility>

#include "server/calls/handler_parts.h"

namespace orrery::server {
namespace {

constexpr Nanos kAskAgain = millis(500);  // until a leader that does not answer is asked again
constexpr Nanos kPauseAfterFailure = millis(50);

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

// The response gets this member's header, since it is this member that the client has called.
void pass_on_answer(const Context& context, HandlerLane& handler, const CallAnswer& answer) {
  leader_wait_of(handler)->is_answered = true;
  handler.error = answer.error;
  if (answer.error) return;
  const std::int64_t revision = revision_to_report(context, handler);
  handler.response = answer.response;
  rpc::ResponseHeader* top = rpc::edit_header(handler.response);
  if (top != nullptr) *top = header(context, revision);
}

Errc why_not_forwarded(const Context& context) {
  if (!context.has_correction(Correction::ForwardingReportsNoLeader)) return Errc::Timeout;
  return context.memory.seen_leader == NodeId(0) ? Errc::NoLeader : Errc::Timeout;
}

// etcd waits for its one HTTP request until that fails, or until the call's deadline. A leader that is paused or
// silently partitioned makes it do neither, so the call does not reach the successor, and a lease can expire meanwhile.
bool is_request_open(const Context& context, const LeaderWait& wait) {
  if (!context.has_correction(Correction::ForwardedCallsAwaitAnswer)) return false;
  const std::uint32_t asked = wait.forwarded_to.no;
  /// True if the call was forwarded to a member that is paused or silently partitioned.
  return asked != 0 && context.effects.stream_between(context.member.no(), asked).hangs;
}

void send_to_leader(Context& context, std::uint64_t no, const HandlerLane& handler,
                    LeaderWait& wait) {
  wait.dials_until.reset();
  wait.retry_at = context.now() + kAskAgain.value();
  if (wait.forwarded_to.no != 0) {  // its address is known
    context.send(wait.forwarded_to, Channel::Calls,
                 CallRequest{.call = no, .request = handler.request, .token = {}});
  }
}

// ---- A leader behind a silent partition
//
// A request on an open connection is retransmitted for as long as the call lasts. But a new connection has a timeout,
// so a follower that has not called the leader lately is free to ask its successor after two seconds.

bool drops_packets(const Context& context, const Address& peer) {
  return context.effects.stream_between(context.member.no(), peer.no).drops_packets;
}

bool must_wait_for_connection(const Context& context, const Address& leader) {
  if (!context.has_correction(Correction::ForwardingDialsLeader)) return false;
  return drops_packets(context, leader) &&
         !context.effects.has_idle_connection(context.member.no(), leader.no);
}

void await_connection(const Context& context, const HandlerLane& handler, LeaderWait& wait) {
  constexpr Nanos kSynTimeout = seconds(1);  // until TCP sends its SYN again
  wait.retry_at =
      std::min({context.now() + kSynTimeout.value(), *wait.dials_until, handler.deadline});
}

void begin_dial(const Context& context, const HandlerLane& handler, LeaderWait& wait) {
  const Nanos dial_timeout = seconds(1) + context.settings().raft.election_timeout().value();
  wait.dials_until = context.now() + dial_timeout.value();
  await_connection(context, handler, wait);
}

void continue_dial(Context& context, std::uint64_t no, const HandlerLane& handler,
                   LeaderWait& wait) {
  if (context.now() >= *wait.dials_until) {
    wait.dials_until.reset();
    wait.forwarded_to = {};
    wait.retry_at = context.now() + kPauseAfterFailure.value();
    return;
  }
  if (drops_packets(context, wait.forwarded_to)) return await_connection(context, handler, wait);
  send_to_leader(context, no, handler, wait);
}

// ---- No leader

// Nothing wakes a call that has found no leader. It sleeps for an election timeout, and then looks again.
Nanos next_look_for_leader(const Context& context, const HandlerLane& handler,
                           const LeaderWait& wait) {
  if (!context.has_correction(Correction::ForwardingSleepsWithoutLeader)) return context.now();
  const Settings& settings = context.settings();
  const Nanos first_look =
      std::max(handler.deadline - settings.calls.request_timeout.value(), wait.retry_at);
  const std::int64_t without_leader = context.memory.leader_since - first_look;
  if (without_leader <= 0) return context.now();
  const std::int64_t nap = settings.raft.election_timeout().value();
  const std::int64_t naps = (without_leader + nap - 1) / nap;
  return std::min(first_look + naps * nap, handler.deadline);
}

}  // namespace

// Sends the call to the leader. A first attempt with a known leader passes all the tests and reaches send_to_leader at
// the end. The tests are for a call that comes back here, because it has no answer yet:
//
//   its deadline has passed            give up
//   it is dialing the leader           go on dialing
//   its request is still open          wait, and do not send a second one
//   that request has just ended        pause, in case the answer is on its way
//   it has found no leader             sleep until its next look
//   this member has become the leader  serve the call here
Forwarding forward(Context& context, std::uint64_t no, HandlerLane& handler, LeaderWait& wait) {
  if (context.now() >= handler.deadline) {
    refuse(handler, why_not_forwarded(context));
    return Forwarding::TimedOut;
  }
  if (wait.dials_until) {
    continue_dial(context, no, handler, wait);
    return Forwarding::Waits;
  }
  if (is_request_open(context, wait)) {
    if (context.has_correction(Correction::ForwardingDialsLeader)) wait.was_hanging = true;
    wait.retry_at = std::min(context.now() + kAskAgain.value(), handler.deadline);
    return Forwarding::Waits;
  }
  if (std::exchange(wait.was_hanging, false)) {  // the answer may now be on its way
    wait.retry_at = std::min(context.now() + kPauseAfterFailure.value(), handler.deadline);
    return Forwarding::Waits;
  }
  if (const Nanos look = next_look_for_leader(context, handler, wait); look > context.now()) {
    wait.forwarded_to = {};
    wait.retry_at = look;
    return Forwarding::Waits;
  }
  if (is_leader(context.memory)) return Forwarding::NotNeeded;
  wait.forwarded_to = member_address(number_of(context.member, context.memory.seen_leader));
  if (must_wait_for_connection(context, wait.forwarded_to)) {
    begin_dial(context, handler, wait);
  } else {
    send_to_leader(context, no, handler, wait);
  }
  return Forwarding::Waits;
}

void try_again_later(const Context& context, LeaderWait& wait) {
  wait.forwarded_to = {};
  wait.retry_at = context.now() + kAskAgain.value();
}

Readiness forward_readiness(const ConstContext& context, const HandlerLane& handler) {
  if (leader_wait_of(handler)->dials_until) return kReady;
  const bool has_leader = context.memory.seen_leader != NodeId(0);
  /// True if a leader is known.
  if (has_leader) return kReady;
  return ready_at(handler.deadline);
}

// A handler that gets its answer goes on at once, so the simulator has to schedule only the time to ask again.
Readiness peer_answer_readiness(const HandlerLane& handler) {
  const LeaderWait& wait = *leader_wait_of(handler);
  const bool has_answer = wait.is_answered;
  /// Go on only if the leader has answered. No answer counts but that of `wait.forwarded_to.no`.
  if (!has_answer) return ready_at(wait.retry_at);
  return kReady;
}

void receive_peer_answer(Context& context, const Address& from, const CallAnswer& answer) {
  if ((answer.call & kVersionsCall) != 0) return receive_version(context, from, answer);
  if ((answer.call & kCorruptionCall) != 0) return receive_hash(context, from, answer);
  HandlerLane* handler = context.memory.handlers.edit(answer.call);
  if (handler == nullptr || phase_of(*handler) != CallPhase::WaitPeer) return;
  if (leader_wait_of(*handler)->forwarded_to != from) return;
  // That member is no longer the leader. The next retry goes to its successor.
  if (answer.error && answer.error->code == Errc::NotLeader) return;
  if (was_apply_behind(context, *handler, answer)) return;
  pass_on_answer(context, *handler, answer);
  run_waiting_phase_now(context, answer.call);  // runs WaitPeer here
}

}  // namespace orrery::server
