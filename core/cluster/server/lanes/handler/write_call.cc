// Serves a call that goes through the log: a put, a delete, a transaction, a compaction, or a lease's grant or
// revocation. The handler changes nothing itself. It proposes the request, and waits for the apply loop's outcome.
//   from: etcd server/etcdserver/v3_server.go (Put, processInternalRaftRequestOnce)
#include "base/assert.h"
#include "base/safety_rules.h"
#include "datadir/entry_payload.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {

namespace {

bool apply_keeps_up(const Context& context);
Result<void> hand_to_raft(Context& context, HandlerLane& handler);
HandlerPhase answer_before_apply(const Context& context, HandlerLane& handler);

}  // namespace

NextPhase write_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  VolatileState& memory = context.memory;
  switch (handler.phase) {
    case HandlerPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return HandlerPhase::Answer;
      if (!apply_keeps_up(context)) return refuse(handler, Errc::TooManyRequests);
      return HandlerPhase::Propose;

    case HandlerPhase::Propose: {  // waits for a leader, or the deadline
      if (context.now() >= handler.deadline)
        return refuse(handler, why_timed_out(context, handler));
      handler.request_id = ++memory.next_request_id;
      const auto proposed = hand_to_raft(context, handler);
      if (!proposed) return refuse(handler, proposed.error());
      // A proposal may never commit, so the client must not be told OK before its entry is applied (Figure 2).
      if (holds_alternative<rpc::PutRequest>(handler.request) &&
          !follows(SafetyRule::ReplyAfterApply)) {
        return answer_before_apply(context, handler);
      }
      // etcd registers first, so as not to miss the outcome. Here nothing else runs until the phase ends.
      memory.waiters.put(handler.request_id, no);
      return HandlerPhase::WaitApply;
    }

    // One of three events ends this wait, and each leads to Answer:
    // - The entry is applied on this member. The apply loop calls wake_handler, below.
    // - The client cancels the call (cancel_call in client_disconnect.cc).
    // - The deadline passes. Only then does this case run, and the entry may still be applied later.
    case HandlerPhase::WaitApply:
      memory.waiters.erase(handler.request_id);
      return refuse(handler, why_timed_out(context, handler));

    case HandlerPhase::Answer: send_answer(context, handler); return kDone;

    default: contract_violated("a call is in a phase of its kind", std::source_location::current());
  }
}

// The entry has been applied, so it is committed and its outcome is known. For a write, `after_apply` is Answer.
void wake_handler(Context& context, std::uint64_t request_id, const std::optional<Error>& error,
                  const rpc::Response& response) {
  const std::uint64_t* waiter = context.memory.waiters.find(request_id);
  if (waiter == nullptr) return;
  HandlerLane* handler = context.memory.handlers.edit(*waiter);
  check(handler != nullptr, "a waiter's handler is there");
  handler->woken = true;
  handler->error = error;
  if (!has_own_response(*handler)) handler->response = response;
  if (!error) fill_header(context, handler->response);
  resume_handler(context.member, *waiter, error ? HandlerPhase::Answer : handler->after_apply);
  context.memory.waiters.erase(request_id);
}

HandlerPhase propose_unless_overloaded(const Context& context, HandlerLane& handler) {
  return apply_keeps_up(context) ? HandlerPhase::Propose : refuse(handler, Errc::TooManyRequests);
}

namespace {

// Nothing is proposed while too many committed entries wait to be applied.
bool apply_keeps_up(const Context& context) {
  const Index committed = context.memory.raft.log().committed();
  /// True if the applied index is not too far behind the commit index.
  return committed <= context.memory.applied + context.settings().calls.apply_gap;
}

// Returns the request as it goes into the log.
rpc::Request proposal_of(Context& context, const HandlerLane& handler) {
  if (handler.proposal) return *handler.proposal;
  if (const auto* lease = get_if<rpc::LeaseRequest>(&handler.request)) {
    return lease_proposal(context, *lease);
  }
  if (const auto* auth = get_if<rpc::AuthRequest>(&handler.request)) {
    return auth_proposal(context, *auth);
  }
  return handler.request;
}

Result<void> propose_request(Context& context, HandlerLane& handler) {
  rpc::InternalRequest request{.id = handler.request_id,
                               .username = handler.user.username,
                               .auth_revision = handler.user.revision,
                               .request = proposal_of(context, handler)};
  const Blob data(datadir::encode_payload(context.behavior().entry_format, request));
  if (data.size() > context.settings().calls.max_request_bytes) return fail(Errc::RequestTooLarge);
  return context.memory.raft.propose(raft_io(context), data);
}

// A leader's Raft appends the entry, and a follower's forwards it to the leader. Either way the Raft loop gets a Ready.
Result<void> hand_to_raft(Context& context, HandlerLane& handler) {
  if (handler.change) handler.change->id = handler.request_id;
  auto taken = handler.change
                   ? context.memory.raft.propose_conf_change(raft_io(context), *handler.change)
                   : propose_request(context, handler);
  after_raft(context);
  return taken;
}

// Runs only if its safety rule is off. The put is acknowledged with the revision that it would get if it were applied
// next.
HandlerPhase answer_before_apply(const Context& context, HandlerLane& handler) {
  rpc::PutResponse response;
  response.header = header(context, context.memory.store.current_revision() + 1);
  return answer(handler, rpc::Response(response));
}

}  // namespace

}  // namespace orrery::server
