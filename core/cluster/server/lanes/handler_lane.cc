// Implements the phases of a handler, which takes one RPC from its arrival to its response.
// from: etcd server/etcdserver/server.go (parseProposeCtxErr), api/rafthttp/peer_status.go (activeSince)
#include "server/lanes/handler_lane.h"

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "mvcc/request.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using HandlerPhase = HandlerLane::Phase;

bool is_read(const rpc::Request& request) {
  if (holds_alternative<rpc::RangeRequest>(request)) return true;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  return txn != nullptr && mvcc::is_read_only(*txn);
}

bool is_serializable(const rpc::Request& request) {
  if (const auto* range = get_if<rpc::RangeRequest>(&request)) return range->serializable;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  return txn != nullptr && mvcc::is_serializable(*txn);
}

// Reports whether the request belongs to the KV service.
bool is_kv(const rpc::Request& request) {
  return holds_alternative<rpc::RangeRequest>(request) ||
         holds_alternative<rpc::PutRequest>(request) ||
         holds_alternative<rpc::DeleteRangeRequest>(request) ||
         holds_alternative<rpc::TxnRequest>(request) ||
         holds_alternative<rpc::CompactionRequest>(request);
}

// Nothing is proposed while too much is committed and not yet applied.
Result<void> check_gap(const Context& context) {
  const Index committed = context.run.raft.log().committed();
  const bool keeps_up =
      context.step.guards()(committed <= context.run.applied + context.settings().calls.apply_gap,
                            "the applied index is not too far behind the commit index",
                            {{"committed", committed},
                             {"applied", context.run.applied},
                             {"gap limit", context.settings().calls.apply_gap}});
  return keeps_up ? Result<void>() : fail(Errc::TooManyRequests);
}

// -- the phases, in their order, each behind its helpers

void admit(Context& context, std::uint64_t no, HandlerLane& handler) {
  context.trace_call();
  std::erase(context.run.waiting_tokens, no);
  const auto checked = check_call(context, handler);
  if (!checked) {
    refuse(handler, as_told(context, handler.request, checked.error()));
    const bool is_news = !context.run.alarms.any(rpc::AlarmType::NoSpace);
    if (checked.error().code == Errc::NoSpace && is_news) raise_no_space(context, 0);
    return;
  }
  handler.deadline = context.step.now() + context.settings().calls.request_timeout.value();
  if (is_read(handler.request)) {
    if (!is_serializable(handler.request)) return await_read(context, no, handler);
    handler.phase = HandlerPhase::Serve;
    return;
  }
  if (!is_kv(handler.request)) {
    admit_service(context, no, handler);
    if (handler.phase != HandlerPhase::Propose) return;
  }
  const auto gap = check_gap(context);
  if (!gap) return refuse(handler, gap.error());
  handler.phase = HandlerPhase::Propose;
}

Result<void> propose_request(Context& context, HandlerLane& handler) {
  rpc::InternalRequest request{
      .id = handler.request_id,
      .username = handler.who.username,
      .auth_revision = handler.who.revision,
      .request = handler.proposal ? *handler.proposal : proposal_of(context, handler)};
  const Blob data(datadir::encode_payload(context.behavior().storage.entry_format, request));
  if (data.size() > context.settings().calls.max_request_bytes) return fail(Errc::RequestTooLarge);
  return context.run.raft.propose(raft_io(context), data);
}

// Acknowledges a put with the revision that it would get if it were applied next.
void answer_before_apply(const Context& context, HandlerLane& handler) {
  rpc::PutResponse response;
  response.header = header(context, context.run.store.current_revision() + 1);
  answer(handler, rpc::Response(response));
}

void propose(Context& context, std::uint64_t no, HandlerLane& handler) {
  context.trace_call();
  VolatileState& run = context.run;
  if (context.step.now() >= handler.deadline) {
    return refuse(handler, why_timed_out(context, handler));
  }
  handler.request_id = ++run.next_request_id;
  if (handler.change) handler.change->id = handler.request_id;
  const auto taken = handler.change
                         ? run.raft.propose_conf_change(raft_io(context), *handler.change)
                         : propose_request(context, handler);
  after_raft(context);
  if (!taken) return refuse(handler, taken.error());
  // A proposal may never commit, so the client must not be told OK before its entry is applied (Figure 2).
  if (holds_alternative<rpc::PutRequest>(handler.request) &&
      !context.keeps(SafetyRule::ReplyAfterApply)) {
    return answer_before_apply(context, handler);
  }
  run.waiters.put(handler.request_id, no);
  handler.phase = HandlerPhase::WaitApply;
}

void timed_out(Context& context, HandlerLane& handler) {
  context.trace_call();
  context.run.waiters.erase(handler.request_id);
  refuse(handler, why_timed_out(context, handler));
}

void after_read(HandlerLane& handler) {
  const auto* auth = get_if<rpc::AuthRequest>(&handler.request);
  handler.phase = auth != nullptr ? HandlerPhase::CheckPassword : HandlerPhase::Serve;
  if (handler.error) handler.phase = HandlerPhase::Answer;
}

// A row that the index knows and the file has not is the member's end, as in etcd.
void refuse_read(Context& context, HandlerLane& handler, const Error& error) {
  if (error.code == Errc::Corrupt) context.step.panic(error.detail);
  refuse(handler, error);
}

Result<void> may_serve(const Context& context, const HandlerLane& handler) {
  const Guards& guards = context.step.guards();
  // Reads do not go through the log, so the check in the apply loop never sees them (etcd's doSerialize).
  if (!guards.keeps(SafetyRule::CheckReadPermission)) return {};
  if (const auto* range = get_if<rpc::RangeRequest>(&handler.request)) {
    return context.run.auth.may_read(handler.who, range->key, range->range_end, guards);
  }
  return may_read_txn(context, handler.who, get<rpc::TxnRequest>(handler.request));
}

void serve(Context& context, HandlerLane& handler) {
  context.trace_call();
  VolatileState& run = context.run;
  if (!is_kv(handler.request)) return serve_service(context, handler);
  const auto allowed = may_serve(context, handler);
  if (!allowed) return refuse(handler, allowed.error());
  if (const auto* range = get_if<rpc::RangeRequest>(&handler.request)) {
    const auto found = run.store.range(run.backend, *range, context.step.guards());
    if (!found) return refuse_read(context, handler, found.error());
    if (!found->kvs.empty()) use_backend_tx(context);
    handler.response = *found;
  } else {
    const auto done = run.store.read_txn(run.backend, get<rpc::TxnRequest>(handler.request),
                                         context.step.guards());
    if (!done) return refuse_read(context, handler, done.error());
    handler.response = *done;
  }
  fill_header(context, handler.response);
  handler.phase = HandlerPhase::Answer;
}

void defragment(Context& context, std::uint64_t no, HandlerLane& handler) {
  if (handler.defrag->phase == DefragFrame::Phase::Lock) {
    std::erase(context.run.waiting_defrags, no);
  }
  const Result<bool> ended = run_frame(context, *handler.defrag);
  if (ended && !*ended) return;
  handler.defrag.reset();
  if (!ended) return refuse(handler, ended.error());
  answer(handler, rpc::MaintenanceResponse(rpc::DefragmentResponse{}));
}

// The end of a call that the member made of its own accord.
void end_own_call(Context& context, const HandlerLane& handler) {
  if (lease_request<rpc::LeaseRevokeRequest>(handler.request) != nullptr) {
    --context.run.lease_lane.workers;
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&handler.request)) {
    const bool publishes = holds_alternative<rpc::ClusterMemberAttrSetRequest>(*cluster);
    (publishes ? context.run.node.publishing : context.run.versions.proposing) = false;
  }
  if (handler.wakes != 0) wake_handler(context, handler.wakes, fail(Errc::NoSpace).value(), {});
}

// If the result and the deadline are both there when the goroutine wakes, its select may take either. The client is
// then told of a timeout although its request was applied.
bool selects_timeout(const Context& context, const HandlerLane& handler) {
  return context.member.select_choices().proposal() == ProposalCase::Timeout && handler.woken &&
         handler.request_id != 0 && context.step.now() >= handler.deadline;
}

void answer(Context& context, std::uint64_t no, HandlerLane& handler) {
  context.trace_call();
  if (handler.is_own()) {
    end_own_call(context, handler);
    context.run.handlers.erase(no);
    return;
  }
  if (selects_timeout(context, handler)) {
    handler.response = {};
    refuse(handler, why_timed_out(context, handler));
  }
  context.send(
      handler.client, Channel::Calls,
      CallAnswer{.call = handler.call, .error = handler.error, .response = handler.response});
  context.run.handlers.erase(no);
}

// -- what a phase waits for

// A member knows a token only after applying the entry that issued it.
bool token_can_be_known(const ConstContext& look, const HandlerLane& handler) {
  if (handler.token.empty() || !look.run.auth.enabled() || look.run.auth.rules().jwt) return true;
  const auto index = auth::token_index(handler.token);
  return look.guards(!index || Index(*index) <= look.run.applied,
                     "the entry that made the token is applied",
                     {{"entry", index.value_or(0)}, {"applied", look.run.applied}});
}

Readiness wait_revoked(const ConstContext& look, const HandlerLane& handler) {
  const auto& request = get<rpc::LeaseKeepAliveRequest>(get<rpc::LeaseRequest>(handler.request));
  const bool ending = look.run.lessor.is_primary() && look.run.lessor.find(request.id) != nullptr;
  return look.guards(!ending, "the expired lease is revoked, or another member is the primary",
                     {{"lease", request.id}})
             ? kReady
             : ready_at(handler.deadline);
}

}  // namespace

void answer(HandlerLane& handler, rpc::Response response) {
  handler.response = std::move(response);
  handler.phase = HandlerLane::Phase::Answer;
}

void refuse(HandlerLane& handler, Error error) {
  handler.error = std::move(error);
  handler.phase = HandlerPhase::Answer;
}

void refuse(HandlerLane& handler, Errc why) {
  refuse(handler, fail(why).value());
}

void await_read(Context& context, std::uint64_t no, HandlerLane& handler) {
  handler.phase = HandlerPhase::WaitRead;
  context.run.read.waiting.push_back(no);
}

void raise_no_space(Context& context, std::uint64_t wakes) {
  const std::uint64_t own = begin_own_call(
      context, rpc::MaintenanceRequest(rpc::AlarmRequest{
                   rpc::AlarmAction::Activate, context.member.id(), rpc::AlarmType::NoSpace}));
  context.run.handlers.edit(own)->wakes = wakes;
}

std::uint64_t begin_own_call(Context& context, rpc::Request request) {
  const std::uint64_t no = context.run.next_handler++;
  HandlerLane handler;
  handler.client = member_address(0);
  handler.request = std::move(request);
  context.run.handlers.put(no, std::move(handler));
  context.touch_handler(no);
  return no;
}

std::string_view to_text(HandlerLane::Phase phase) {
  switch (phase) {
    case HandlerPhase::Admit: return "admit";
    case HandlerPhase::Propose: return "propose";
    case HandlerPhase::WaitApply: return "wait-apply";
    case HandlerPhase::WaitRead: return "wait-read";
    case HandlerPhase::Serve: return "serve";
    case HandlerPhase::CheckPassword: return "check-password";
    case HandlerPhase::Confirm: return "confirm";
    case HandlerPhase::Renew: return "renew";
    case HandlerPhase::WaitRevoked: return "wait-revoked";
    case HandlerPhase::Refresh: return "refresh";
    case HandlerPhase::Forward: return "forward";
    case HandlerPhase::WaitPeer: return "wait-peer";
    case HandlerPhase::WaitLeader: return "wait-leader";
    case HandlerPhase::Defrag: return "defrag";
    case HandlerPhase::SnapshotCommit: return "snapshot-commit";
    case HandlerPhase::SnapshotSend: return "snapshot-send";
    case HandlerPhase::Answer: return "answer";
  }
  return "";
}

void wake_handler(Context& context, std::uint64_t request_id, const std::optional<Error>& error,
                  const rpc::Response& response) {
  const std::uint64_t* no = context.run.waiters.find(request_id);
  if (no == nullptr) return;
  HandlerLane* handler = context.run.handlers.edit(*no);
  check(handler != nullptr, "a waiter's handler is there");
  handler->woken = true;
  handler->error = error;
  // A renewal's checkpoint is none of its answer.
  if (handler->after_apply != HandlerPhase::Refresh) handler->response = response;
  if (!error) fill_header(context, handler->response);
  handler->phase = error ? HandlerPhase::Answer : handler->after_apply;
  context.touch_handler(*no);
  context.run.waiters.erase(request_id);
}

Readiness handler_readiness(const ConstContext& look, const HandlerLane& handler) {
  switch (handler.phase) {
    case HandlerPhase::Propose:
      // raft.node takes proposals only while it knows a leader.
      return look.guards(look.run.raft.leader() != NodeId(0), "a leader is known",
                         {{"term", look.run.raft.term()}})
                 ? kReady
                 : ready_at(handler.deadline);
    case HandlerPhase::WaitApply:
      look.guards(false, "apply has handed over the answer",
                  {{"request id", handler.request_id}, {"applied", look.run.applied}});
      return ready_at(handler.deadline);
    case HandlerPhase::WaitRead:
      look.guards(handler.woken, "the read lane has released this reader");
      return ready_if(handler.woken);
    case HandlerPhase::Admit: return ready_if(token_can_be_known(look, handler));
    case HandlerPhase::Renew:
      return is_grant_under_way(look, handler) ? ready_at(handler.deadline) : kReady;
    case HandlerPhase::WaitRevoked: return wait_revoked(look, handler);
    case HandlerPhase::Forward:
      return look.guards(look.run.seen_leader != NodeId(0), "a leader is known")
                 ? kReady
                 : ready_at(handler.deadline);
    case HandlerPhase::WaitPeer:
      look.guards(false, "the leader has answered", {{"asked", handler.asked.no}});
      return ready_at(handler.retry_at);
    case HandlerPhase::WaitLeader: return ready_at(handler.retry_at);
    case HandlerPhase::Defrag: return readiness(look, *handler.defrag);
    case HandlerPhase::SnapshotCommit: return snapshot_commit_readiness(look, handler);
    case HandlerPhase::SnapshotSend:
    case HandlerPhase::Serve:
    case HandlerPhase::CheckPassword:
    case HandlerPhase::Confirm:
    case HandlerPhase::Refresh:
    case HandlerPhase::Answer: return kReady;
  }
  return kBlocked;
}

void run_handler(Context& context, std::uint64_t no) {
  context.trace_call();
  HandlerLane* handler = context.run.handlers.edit(no);
  check(handler != nullptr, "the handler is there");
  context.touch_handler(no);
  switch (handler->phase) {
    case HandlerPhase::Admit: return admit(context, no, *handler);
    case HandlerPhase::Propose: return propose(context, no, *handler);
    case HandlerPhase::WaitApply: return timed_out(context, *handler);
    case HandlerPhase::WaitRead: return after_read(*handler);
    case HandlerPhase::CheckPassword: return check_password(context, *handler);
    case HandlerPhase::Confirm: return confirm_token(context, *handler);
    case HandlerPhase::Renew: return renew(context, no, *handler);
    case HandlerPhase::Refresh: return refresh(context, *handler);
    case HandlerPhase::Forward: return forward(context, no, *handler);
    case HandlerPhase::WaitRevoked: handler->phase = HandlerPhase::Renew; return;
    case HandlerPhase::WaitPeer: handler->phase = HandlerPhase::Forward; return;
    case HandlerPhase::WaitLeader: return wait_leader(context, *handler);
    case HandlerPhase::Defrag: return defragment(context, no, *handler);
    case HandlerPhase::SnapshotCommit: return snapshot_commit(context, no, *handler);
    case HandlerPhase::SnapshotSend: return snapshot_send(context, *handler);
    case HandlerPhase::Serve: return serve(context, *handler);
    case HandlerPhase::Answer: return answer(context, no, *handler);
  }
}

// -- Timeouts

namespace {

bool quorum_active_before(const Context& context, Nanos start) {
  const VolatileState& run = context.run;
  std::size_t active = 0;
  for (const auto& [id, member] : run.membership.members()) {
    active += id == context.member.id() || active_before(run, id, start) ? 1U : 0U;
  }
  return active >= run.membership.members().size() / 2 + 1;
}

}  // namespace

bool active_before(const VolatileState& run, NodeId id, Nanos start) {
  const Nanos* since = run.active_since.find(id);
  return since != nullptr && *since < start;
}

Errc why_timed_out(const Context& context, const HandlerLane& handler) {
  const VolatileState& run = context.run;
  const Settings& settings = context.settings();
  const Guards& guards = context.step.guards();
  const Nanos start = handler.deadline - settings.calls.request_timeout.value();
  const Nanos lost = run.leader_since - 2 * settings.raft.election_timeout().value();
  if (guards(run.leader_since != Nanos(0) && start > lost && start < run.leader_since,
             "a leader was elected shortly after the call began",
             {{"began", start}, {"elected", run.leader_since}})) {
    return Errc::TimeoutLeaderFail;
  }
  if (run.seen_leader == NodeId(0)) return Errc::Timeout;
  const bool connected = run.seen_leader == context.member.id()
                             ? quorum_active_before(context, start)
                             : active_before(run, run.seen_leader, start);
  return guards(connected,
                "this member has been connected to the leader (or, as leader, to a quorum) since "
                "the call began")
             ? Errc::Timeout
             : Errc::TimeoutConnectionLost;
}

}  // namespace orrery::server
