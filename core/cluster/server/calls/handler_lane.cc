// What all kinds of call share: the choice of their main function, their start, their end and their waits.
#include "server/calls/handler_lane.h"

#include <utility>

#include "base/assert.h"
#include "mvcc/request.h"
#include "server/calls/handler_parts.h"
#include "server/calls/request_checks.h"

namespace orrery::server {

// -- Choosing the main function

CallKind kind_of_call(const rpc::Request& request) {
  if (holds_alternative<rpc::RangeRequest>(request)) return ReadCall{};
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  if (txn != nullptr && mvcc::is_read_only(*txn)) return ReadCall{};
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    if (holds_alternative<rpc::LeaseKeepAliveRequest>(*lease)) return RenewCall{};
    if (holds_alternative<rpc::LeaseTimeToLiveRequest>(*lease)) return LeaseQueryCall{};
    if (holds_alternative<rpc::LeaseLeasesRequest>(*lease)) return LeaseQueryCall{};
  }
  if (const auto* auth = get_if<rpc::AuthRequest>(&request)) {
    if (holds_alternative<rpc::AuthenticateRequest>(*auth)) return LoginCall{};
    return AuthCall{};
  }
  if (holds_alternative<rpc::ClusterRequest>(request)) return ClusterCall{};
  if (holds_alternative<rpc::MaintenanceRequest>(request)) return MaintenanceCall{};
  return WriteCall{};  // a lease's grant and its revocation go through the log like a put
}

namespace {

// The handler is looked up again, because its phase may have started another one, which can move it.
template <class Kind>
void store_phase(Context& context, std::uint64_t no, std::optional<typename Kind::Phase> next) {
  if (next) {
    get<Kind>(context.memory.handlers.edit(no)->kind).phase = *next;
  } else {
    context.memory.handlers.erase(no);
  }
}

}  // namespace

void run_handler(Context& context, std::uint64_t no) {
  HandlerLane* handler = context.memory.handlers.edit(no);
  check(handler != nullptr, "the handler is there");
  context.touch_handler(no);
  if (holds_alternative<WriteCall>(handler->kind)) {
    store_phase<WriteCall>(context, no, write_call(context, no, *handler));
  } else if (holds_alternative<ReadCall>(handler->kind)) {
    store_phase<ReadCall>(context, no, read_call(context, no, *handler));
  } else if (holds_alternative<RenewCall>(handler->kind)) {
    store_phase<RenewCall>(context, no, renew_call(context, no, *handler));
  } else if (holds_alternative<LoginCall>(handler->kind)) {
    store_phase<LoginCall>(context, no, login_call(context, no, *handler));
  } else if (holds_alternative<AuthCall>(handler->kind)) {
    store_phase<AuthCall>(context, no, auth_call(context, no, *handler));
  } else if (holds_alternative<LeaseQueryCall>(handler->kind)) {
    store_phase<LeaseQueryCall>(context, no, lease_query_call(context, no, *handler));
  } else if (holds_alternative<ClusterCall>(handler->kind)) {
    store_phase<ClusterCall>(context, no, cluster_call(context, no, *handler));
  } else {
    store_phase<MaintenanceCall>(context, no, maintenance_call(context, no, *handler));
  }
}

void run_waiting_phase_now(Context& context, std::uint64_t no) {
  run_handler(context, no);
}

// -- The start of every call

bool admit(Context& context, std::uint64_t no, HandlerLane& handler) {
  VolatileState& memory = context.memory;
  std::erase(memory.waiting_for_apply, no);
  // The port has stayed closed until the client gave up connecting, so its request must never take effect.
  if (handler.is_of_client() && !memory.client_port.is_open) {
    handler.error = fail(Errc::Timeout).error();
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

ToAnswer answer(HandlerLane& handler, rpc::Response response) {
  handler.response = std::move(response);
  return {};
}

ToAnswer refuse(HandlerLane& handler, Error error) {
  handler.error = std::move(error);
  return {};
}

ToAnswer refuse(HandlerLane& handler, Errc why) {
  return refuse(handler, fail(why).error());
}

void cancel_handler(Member& member, std::uint64_t no, Errc why) {
  HandlerLane& handler = *member.edit_running().handlers.edit(no);
  visit([&](auto& call) { call.phase = refuse(handler, why); }, handler.kind);
  member.touch({.kind = LaneKind::Handler, .no = no});
}

rpc::ResponseHeader header(const Context& context, std::int64_t revision) {
  Term term = context.memory.applied_term;
  // Only old saved runs take this branch.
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

// -- What each phase waits for. A phase of one name waits for the same thing in every kind of call.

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
  switch (phase_of(handler)) {
    case CallPhase::Admit:
      if (handler.is_of_client() && !client_port_is_open(context))
        return ready_at(handler.deadline);
      return ready_if(token_can_be_known(context, handler));

    case CallPhase::WaitRead:
      /// Go on only if the read lane has released this reader.
      if (!handler.woken) return kBlocked;
      return kReady;

    case CallPhase::Propose: return propose_readiness(context, handler);
    case CallPhase::WaitApply: return outcome_readiness(context, handler);
    case CallPhase::Renew: return renew_readiness(context, handler);
    case CallPhase::WaitRevoked: return wait_revoked_readiness(context, handler);
    case CallPhase::Forward: return forward_readiness(context, handler);
    case CallPhase::WaitPeer: return peer_answer_readiness(handler);
    case CallPhase::CatchUp: return catch_up_readiness(context, *leader_wait_of(handler));
    case CallPhase::WaitLeader: return ready_at(get<MaintenanceCall>(handler.kind).next_look);
    case CallPhase::Defrag: return readiness(context, *defrag_of(handler));
    case CallPhase::SnapshotCommit:
      return snapshot_commit_readiness(context, get<MaintenanceCall>(handler.kind));

    case CallPhase::Serve:
    case CallPhase::Read:
    case CallPhase::CheckPassword:
    case CallPhase::Confirm:
    case CallPhase::Refresh:
    case CallPhase::SnapshotSend:
    case CallPhase::Answer: return kReady;
  }
  return kBlocked;
}

// etcd opens a read tx even to put the revision into a response's header, which only the Cluster service omits.
// from: etcd server/storage/mvcc/kv_view.go (Rev)
bool reads_backend(const HandlerLane& handler) {
  if (!handler.is_of_client()) return false;
  const rpc::Request& request = handler.request;
  const CallPhase phase = phase_of(handler);
  if (phase == CallPhase::Admit) return holds_alternative<RenewCall>(handler.kind);
  if (phase == CallPhase::Answer && !handler.error) {
    return holds_alternative<rpc::AuthRequest>(request) ||
           lease_request<rpc::LeaseTimeToLiveRequest>(request) != nullptr ||
           maintenance_request<rpc::AlarmRequest>(request) != nullptr;
  }
  if (phase == CallPhase::Serve) return !holds_alternative<ClusterCall>(handler.kind);
  return phase == CallPhase::CheckPassword;
}

}  // namespace orrery::server
