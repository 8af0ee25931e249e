// What all kinds of call share: the choice of their main function, their start, their end and their waits.
#include "server/calls/handler_lane.h"

#include <utility>

#include "base/assert.h"
#include "mvcc/request.h"
#include "server/calls/handler_parts.h"

namespace orrery::server {

// -- Choosing the main function

CallKind kind_of_call(const rpc::Request& request) {
  if (holds_alternative<rpc::RangeRequest>(request)) return CallKind::Read;
  if (const auto* txn = get_if<rpc::TxnRequest>(&request))
    return mvcc::is_read_only(*txn) ? CallKind::Read : CallKind::Write;
  if (is_kv(request)) return CallKind::Write;
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    if (holds_alternative<rpc::LeaseKeepAliveRequest>(*lease)) return CallKind::Renewal;
    const bool is_query = holds_alternative<rpc::LeaseTimeToLiveRequest>(*lease) ||
                          holds_alternative<rpc::LeaseLeasesRequest>(*lease);
    // A lease's grant and its revocation go through the log like a put.
    return is_query ? CallKind::LeaseQuery : CallKind::Write;
  }
  if (const auto* auth = get_if<rpc::AuthRequest>(&request))
    return holds_alternative<rpc::AuthenticateRequest>(*auth) ? CallKind::Login : CallKind::Auth;
  return holds_alternative<rpc::ClusterRequest>(request) ? CallKind::Cluster
                                                         : CallKind::Maintenance;
}

void run_handler(Context& context, std::uint64_t no) {
  HandlerLane* handler = context.memory.handlers.edit(no);
  check(handler != nullptr, "the handler is there");
  context.touch_handler(no);
  NextPhase next;
  switch (kind_of_call(handler->request)) {
    case CallKind::Write: next = write_call(context, no, *handler); break;
    case CallKind::Read: next = read_call(context, no, *handler); break;
    case CallKind::Renewal: next = renew_call(context, no, *handler); break;
    case CallKind::Login: next = login_call(context, no, *handler); break;
    case CallKind::Auth: next = auth_call(context, no, *handler); break;
    case CallKind::LeaseQuery: next = lease_query_call(context, no, *handler); break;
    case CallKind::Cluster: next = cluster_call(context, no, *handler); break;
    case CallKind::Maintenance: next = maintenance_call(context, no, *handler); break;
  }
  if (next == kDone) {
    context.memory.handlers.erase(no);
    return;
  }
  // The phase may have started another handler, which can move this one.
  context.memory.handlers.edit(no)->phase = *next;
}

// -- The start of every call

bool admit(Context& context, std::uint64_t no, HandlerLane& handler) {
  VolatileState& memory = context.memory;
  std::erase(memory.waiting_for_apply, no);
  // The port has stayed closed until the client gave up connecting, so its request must never take effect.
  if (handler.is_of_client() && !memory.client_port.is_open) {
    handler.error = fail(Errc::Timeout).value();
    return false;
  }
  const auto checked = check_call(context, handler);
  if (!checked) {
    handler.error = error_for_client(context, handler.request, checked.error());
    if (checked.error().code == Errc::NoSpace && !memory.alarms.any(rpc::AlarmType::NoSpace))
      raise_no_space(context, 0);
    return false;
  }
  handler.deadline = context.now() + context.settings().calls.request_timeout.value();
  return true;
}

// -- The end of every call

void resume_handler(Member& member, std::uint64_t no, HandlerPhase next) {
  member.edit_running().handlers.edit(no)->phase = next;
  member.touch({.kind = LaneKind::Handler, .no = no});
}

HandlerPhase answer(HandlerLane& handler, rpc::Response response) {
  handler.response = std::move(response);
  return HandlerPhase::Answer;
}

HandlerPhase refuse(HandlerLane& handler, Error error) {
  handler.error = std::move(error);
  return HandlerPhase::Answer;
}

HandlerPhase refuse(HandlerLane& handler, Errc why) {
  return refuse(handler, fail(why).value());
}

rpc::ResponseHeader header(const Context& context, std::int64_t revision) {
  Term term = context.memory.applied_term;
  if (!context.has_correction(Correction::HeaderHasAppliedTerm)) term = context.memory.raft.term();
  return {.cluster_id = context.member.plan().cluster_id,
          .member_id = context.member.id().value(),
          .revision = revision,
          .raft_term = term.value()};
}

void fill_header(const Context& context, rpc::Response& response) {
  rpc::ResponseHeader* top = rpc::edit_header(response);
  if (top != nullptr) *top = header(context, top->revision);
}

namespace {

// If the result and the deadline are both there when the goroutine wakes, Go's select may take either, so a script may
// choose. The client is then told of a timeout although its request was applied.
bool selects_timeout(const Context& context, const HandlerLane& handler) {
  return context.member.select_choices().proposal() == ProposalCase::Timeout && handler.woken &&
         handler.request_id != 0 && context.now() >= handler.deadline;
}

}  // namespace

void send_answer(Context& context, HandlerLane& handler) {
  if (handler.is_own()) return end_own_call(context, handler);
  if (selects_timeout(context, handler)) {
    handler.response = {};
    handler.error = why_timed_out(context, handler);
  }
  context.send(
      handler.client, Channel::Calls,
      CallAnswer{.call = handler.call, .error = handler.error, .response = handler.response});
}

// -- The phases that several kinds of call pass through

NextPhase shared_phase(Context& context, std::uint64_t no, HandlerLane& handler) {
  switch (handler.phase) {
    case HandlerPhase::CatchUp:  // waits for the apply loop, or for a second
      return end_catch_up(context, no, handler);

    case HandlerPhase::Forward:  // waits for a leader, or the deadline
      return forward(context, no, handler);

    // Normally the leader's answer ends this wait (receive_peer_answer). The case runs if it is time to ask again.
    case HandlerPhase::WaitPeer: return HandlerPhase::Forward;

    // Every call proposes and answers as a write does. Once its entry is applied, it goes on at `after_apply`.
    default: return write_call(context, no, handler);
  }
}

// -- What each phase waits for

namespace {

// A member knows a token only after applying the entry that issued it, and the client may have logged in elsewhere.
bool token_can_be_known(const ConstContext& context, const HandlerLane& handler) {
  const VolatileState& memory = context.memory;
  if (handler.token.empty() || !memory.auth.enabled() || memory.auth.rules().jwt) return true;
  const Index issued_at(auth::token_index(handler.token).value_or(0));
  /// True if the entry that made the token is applied.
  return issued_at <= memory.applied;
}

}  // namespace

Readiness handler_readiness(const ConstContext& context, const HandlerLane& handler) {
  if (reads_backend(handler) && !may_begin_read(context)) return kBlocked;
  switch (handler.phase) {
    case HandlerPhase::Admit:
      if (handler.is_of_client() && !client_port_is_open(context))
        return ready_at(handler.deadline);
      return ready_if(token_can_be_known(context, handler));

    case HandlerPhase::WaitRead:
      /// Go on only if the read lane has released this reader.
      if (!handler.woken) return kBlocked;
      return kReady;

    case HandlerPhase::Propose: return propose_readiness(context, handler);
    case HandlerPhase::WaitApply: return outcome_readiness(context, handler);
    case HandlerPhase::Renew: return renew_readiness(context, handler);
    case HandlerPhase::WaitRevoked: return wait_revoked_readiness(context, handler);
    case HandlerPhase::Forward: return forward_readiness(context, handler);
    case HandlerPhase::WaitPeer: return peer_answer_readiness(handler);
    case HandlerPhase::CatchUp: return catch_up_readiness(context, handler);
    case HandlerPhase::WaitLeader: return ready_at(handler.retry_at);
    case HandlerPhase::Defrag: return readiness(context, *handler.defrag);
    case HandlerPhase::SnapshotCommit: return snapshot_commit_readiness(context, handler);

    case HandlerPhase::Serve:
    case HandlerPhase::Read:
    case HandlerPhase::CheckPassword:
    case HandlerPhase::Confirm:
    case HandlerPhase::Refresh:
    case HandlerPhase::SnapshotSend:
    case HandlerPhase::Answer: return kReady;
  }
  return kBlocked;
}

// etcd opens a read tx even to put the revision into a response's header, which only the Cluster service omits.
// from: etcd server/storage/mvcc/kv_view.go (Rev)
bool reads_backend(const HandlerLane& handler) {
  const rpc::Request& request = handler.request;
  if (!handler.is_of_client()) return false;
  if (handler.phase == HandlerPhase::Admit) {
    return lease_request<rpc::LeaseKeepAliveRequest>(request) != nullptr;
  }
  if (handler.phase == HandlerPhase::Answer && !handler.error) {
    return holds_alternative<rpc::AuthRequest>(request) ||
           lease_request<rpc::LeaseTimeToLiveRequest>(request) != nullptr ||
           maintenance_request<rpc::AlarmRequest>(request) != nullptr;
  }
  return handler.phase == HandlerPhase::CheckPassword ||
         (handler.phase == HandlerPhase::Serve && !holds_alternative<rpc::ClusterRequest>(request));
}

}  // namespace orrery::server
