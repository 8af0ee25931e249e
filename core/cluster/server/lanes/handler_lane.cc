// Chooses the main function for a call, and holds what all kinds of call share: their start, their end and their waits.
#include "server/lanes/handler_lane.h"

#include <utility>

#include "base/assert.h"
#include "server/lanes/handler/call_kind.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {

namespace {

bool selects_timeout(const Context& context, const HandlerLane& handler);

}  // namespace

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

void resume_handler(Member& member, std::uint64_t no, HandlerPhase next) {
  member.edit_running().handlers.edit(no)->phase = next;
  member.touch({.kind = LaneKind::Handler, .no = no});
}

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

// -- The start and the end of every call

bool admit(Context& context, std::uint64_t no, HandlerLane& handler) {
  std::erase(context.memory.waiting_for_apply, no);
  // The client has given up connecting, so its request must never take effect.
  if (handler.is_of_client() && !context.memory.client_port.is_open) {
    handler.error = fail(Errc::Timeout).value();
    return false;
  }
  const auto checked = check_call(context, handler);
  if (!checked) {
    handler.error = error_for_client(context, handler.request, checked.error());
    const bool is_first = !context.memory.alarms.any(rpc::AlarmType::NoSpace);
    if (checked.error().code == Errc::NoSpace && is_first) raise_no_space(context, 0);
    return false;
  }
  handler.deadline = context.now() + context.settings().calls.request_timeout.value();
  return true;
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

// If the result and the deadline are both there when the goroutine wakes, its select may take either. The client is
// then told of a timeout although its request was applied.
bool selects_timeout(const Context& context, const HandlerLane& handler) {
  return context.member.select_choices().proposal() == ProposalCase::Timeout && handler.woken &&
         handler.request_id != 0 && context.now() >= handler.deadline;
}

// A member knows a token only after applying the entry that issued it.
bool token_can_be_known(const ConstContext& context, const HandlerLane& handler) {
  if (handler.token.empty() || !context.memory.auth.enabled() || context.memory.auth.rules().jwt) {
    return true;
  }
  const auto index = auth::token_index(handler.token);
  /// True if the entry that made the token is applied. Shows `index.value_or(0)`.
  return !index || Index(*index) <= context.memory.applied;
}

}  // namespace

// -- What a phase waits for

Readiness handler_readiness(const ConstContext& context, const HandlerLane& handler) {
  if (reads_backend(handler) && !may_begin_read(context)) return kBlocked;
  switch (handler.phase) {
    case HandlerPhase::Propose:
      // As in etcd, a proposal waits until a leader is known.
      return guards(context.memory.raft.leader() != NodeId(0), "a leader is known",
                    {{"term", context.memory.raft.term()}})
                 ? kReady
                 : ready_at(handler.deadline);
    case HandlerPhase::WaitApply:
      guards(false, "apply has handed over the answer",
             {{"request id", handler.request_id}, {"applied", context.memory.applied}});
      return ready_at(handler.deadline);
    case HandlerPhase::WaitRead:
      guards(handler.woken, "the read lane has released this reader");
      return ready_if(handler.woken);
    case HandlerPhase::Admit:
      if (handler.is_of_client() && !client_port_is_open(context))
        return ready_at(handler.deadline);
      return ready_if(token_can_be_known(context, handler));
    case HandlerPhase::Renew: return renew_readiness(context, handler);
    case HandlerPhase::WaitRevoked: return wait_revoked_readiness(context, handler);
    case HandlerPhase::Forward:
      return guards(context.memory.seen_leader != NodeId(0), "a leader is known")
                 ? kReady
                 : ready_at(handler.deadline);
    case HandlerPhase::WaitPeer:
      guards(false, "the leader has answered", {{"asked", handler.forwarded_to.no}});
      return ready_at(handler.retry_at);
    case HandlerPhase::CatchUp: return catch_up_readiness(context, handler);
    case HandlerPhase::WaitLeader: return ready_at(handler.retry_at);
    case HandlerPhase::Defrag: return readiness(context, *handler.defrag);
    case HandlerPhase::SnapshotCommit: return snapshot_commit_readiness(context, handler);
    case HandlerPhase::SnapshotSend:
    case HandlerPhase::Serve:
    case HandlerPhase::Read:
    case HandlerPhase::CheckPassword:
    case HandlerPhase::Confirm:
    case HandlerPhase::Refresh:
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

std::string_view to_text(HandlerLane::Phase phase) {
  switch (phase) {
    case HandlerPhase::Admit: return "admit";
    case HandlerPhase::Propose: return "propose";
    case HandlerPhase::WaitApply: return "wait-apply";
    case HandlerPhase::WaitRead: return "wait-read";
    case HandlerPhase::Serve: return "serve";
    case HandlerPhase::Read: return "read";
    case HandlerPhase::CheckPassword: return "check-password";
    case HandlerPhase::Confirm: return "confirm";
    case HandlerPhase::Renew: return "renew";
    case HandlerPhase::WaitRevoked: return "wait-revoked";
    case HandlerPhase::Refresh: return "refresh";
    case HandlerPhase::Forward: return "forward";
    case HandlerPhase::WaitPeer: return "wait-peer";
    case HandlerPhase::CatchUp: return "catch-up";
    case HandlerPhase::WaitLeader: return "wait-leader";
    case HandlerPhase::Defrag: return "defrag";
    case HandlerPhase::SnapshotCommit: return "snapshot-commit";
    case HandlerPhase::SnapshotSend: return "snapshot-send";
    case HandlerPhase::Answer: return "answer";
  }
  return "";
}

}  // namespace orrery::server
