// A write, from the client's request to its response. This is where the path of a put begins and ends.
//
// The member that receives a put must not just store it. Another member may be receiving a conflicting write at the
// same moment, and the two would store them in different orders. So the call's handler changes nothing itself. It
// proposes the request to Raft, which gives it a place in the log, and waits until it comes back out of that log.
// Every other write goes the same way, such as a delete, a transaction, or the grant of a lease (a timer that deletes
// its keys when it runs out):
//
//   Admit      check what can be checked without the data: who is calling, and whether the request is well formed
//   Propose    give the request a unique ID, hand it to Raft, and register as waiting for that ID
//   WaitApply  sleep until this member's apply lane has executed the entry with that ID
//   Answer     send the apply lane's result to the client
//
// Example: a client sends `put a 1` to the follower n1. The leader is n3, and its log ends at entry 4.
//
//   client     n1's handler     n1's apply lane     n1's Raft             n3's Raft
//     |--- put --->|                   |                |                     |
//     |            |---------- propose, ID 7 ---------->|------ forward ----->| it becomes entry 5
//     |            :                   |                |<-- AppendEntries ---|
//     |            :                   |                | fsync               | fsync
//     |            :                   |                |----- I have 5 ----->| two disks of three have it
//     |            :                   |<--- entry 5 ---|<-- 5 is committed --|
//     |            :                   | a = 1          |                     |
//     |<--- OK ----|<--- wake ID 7 ----|                |                     |
//
// The leader never answers the handler. The ID travels inside the entry, all three members apply that entry, and n1 is
// the one that finds a handler waiting for it. (A real ID has 64 bits, and includes the member and its start time.)
//
// It follows that nobody reports a proposal that is lost on the way, or overwritten by a new leader. The handler can
// only give up at its deadline, and it cannot withdraw the entry. So a timeout means "unknown", and not "failed". Nor
// does etcd recognize a retry, which gets a new ID: a put that is sent again may be applied twice.
//
// Read on in raft_lane.h, which saves and sends the entry, and in apply_lane.h, which executes it.
//
//   from: etcd server/etcdserver/v3_server.go (Put, processInternalRaftRequestOnce)
#include "server/writes/write_call.h"

#include "base/assert.h"
#include "base/safety_rules.h"
#include "datadir/entry_payload.h"
#include "server/calls/handler_parts.h"
#include "server/simulator/bugs.h"

namespace orrery::server {

// -- Proposing

// Raft can commit faster than a member applies. Without a limit, the backlog would grow without end.
bool apply_keeps_up(const Context& context) {
  const Index committed = context.memory.raft.log().committed();
  const Index applied = context.memory.applied;
  const std::uint64_t gap_limit = context.settings().calls.apply_gap;
  /// True if the applied index is not too far behind the commit index. `applied` may trail it by `gap_limit`.
  return committed <= applied + gap_limit;
}

namespace {

// Returns the request as it goes into the log, which for a put is as it came. Every member must get the same result
// from an entry, so whatever is random, such as a new lease's ID or a password's salt, is chosen here, once.
rpc::Request proposal_of(Context& context, const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request))
    return lease_proposal(context, *lease);
  if (const auto* auth = get_if<rpc::AuthRequest>(&request)) return auth_proposal(context, *auth);
  return request;
}

// To Raft, an entry is only bytes. They include the user, because each member checks permissions as it applies them.
Result<void> propose_request(Context& context, const HandlerLane& handler,
                             const rpc::Request& request) {
  const rpc::InternalRequest entry{.id = handler.request_id,
                                   .username = handler.user.username,
                                   .auth_revision = handler.user.revision,
                                   .request = proposal_of(context, request)};
  const Blob data(datadir::encode_payload(context.behavior().entry_format, entry));
  if (data.size() > context.settings().calls.max_request_bytes) return fail(Errc::RequestTooLarge);
  return context.memory.raft.propose(raft_io(context), data);
}

Result<void> propose_conf_change(Context& context, const HandlerLane& handler,
                                 raftpb::ConfChange change) {
  change.id = handler.request_id;
  return context.memory.raft.propose_conf_change(raft_io(context), change);
}

// A leader's Raft appends the entry, and a follower's forwards it to the leader. Either way the Raft lane gets a Ready.
Result<void> hand_to_raft(Context& context, const HandlerLane& handler,
                          const ProposedEntry& proposal) {
  const auto* request = get_if<rpc::Request>(&proposal);
  auto taken = request != nullptr
                   ? propose_request(context, handler, *request)
                   : propose_conf_change(context, handler, get<raftpb::ConfChange>(proposal));
  after_raft(context);  // follows every call into Raft, to notice a new leader
  return taken;
}

// Leaves the handler's number under the request's ID, where the apply lane will look for it. etcd does so before it
// proposes, so as not to miss the outcome. Here nothing else can run until the phase ends.
bool register_waiter(Context& context, std::uint64_t no, HandlerLane& handler) {
  const bool is_put = holds_alternative<rpc::PutRequest>(handler.request);
  // A proposal may never commit, so the client must not be told OK before its entry is applied (Figure 2).
  if (!is_put || follows(SafetyRule::ReplyAfterApply)) {
    context.memory.waiters.put(handler.request_id, no);
    return true;
  }
  // A user has switched the rule off, which affects only puts.
  unsafe_answer_now(context, handler);
  return false;
}

}  // namespace

bool propose(Context& context, std::uint64_t no, HandlerLane& handler,
             const ProposedEntry& proposal) {
  if (context.now() >= handler.deadline) {
    handler.error = why_timed_out(context, handler);
    return false;
  }
  handler.request_id = ++context.memory.next_request_id;
  const auto taken = hand_to_raft(context, handler, proposal);
  if (!taken) {
    handler.error = taken.error();
    return false;
  }
  return register_waiter(context, no, handler);
}

// wake_handler removes the waiter as it leaves the outcome.
bool has_outcome(const Context& context, const HandlerLane& handler) {
  return !context.memory.waiters.contains(handler.request_id);
}

// The entry cannot be withdrawn, so it may still be applied later.
Error stop_waiting(Context& context, const HandlerLane& handler) {
  context.memory.waiters.erase(handler.request_id);
  return why_timed_out(context, handler);
}

// -- The call

// refuse() sets the call's error, and leads to Answer.
std::optional<WritePhase> write_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  const WriteCall& call = get<WriteCall>(handler.kind);
  switch (call.phase) {
    // Whether the key exists, or the user may write it, depends on the entries before this one. Only the apply lane
    // can tell.
    case WritePhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return WritePhase::Answer;
      if (!apply_keeps_up(context)) return refuse(handler, Errc::TooManyRequests);
      return WritePhase::Propose;

    case WritePhase::Propose:  // waits for a leader, or the deadline
      if (!propose(context, no, handler, handler.request)) return WritePhase::Answer;
      return WritePhase::WaitApply;

    case WritePhase::WaitApply:  // waits for wake_handler, or the deadline
      if (has_outcome(context, handler)) return WritePhase::Answer;
      return refuse(handler, stop_waiting(context, handler));

    case WritePhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

// -- Waking it

// The apply lane calls this with the outcome of each entry. Only the member that received the call has a waiter.
void wake_handler(Context& context, std::uint64_t request_id, const std::optional<Error>& error,
                  const rpc::Response& response) {
  const std::uint64_t* waiter = context.memory.waiters.find(request_id);
  if (waiter == nullptr) return;
  const std::uint64_t no = *waiter;
  context.memory.waiters.erase(request_id);
  HandlerLane* handler = context.memory.handlers.edit(no);
  check(handler != nullptr, "a waiter's handler is there");
  handler->woken = true;
  handler->error = error;
  // A lease renewal builds its own response. Every other call takes the entry's.
  if (!holds_alternative<RenewCall>(handler->kind)) handler->response = response;
  if (!error) fill_header(context, handler->response);
  run_waiting_phase_now(context, no);  // runs WaitApply here; Answer is a later step
}

// -- What Propose and WaitApply wait for. Either wait ends at the deadline.

Readiness propose_readiness(const ConstContext& context, const HandlerLane& handler) {
  const raft::Raft& raft = context.memory.raft;
  /// Go on only if a leader is known. None is from the moment that `raft.term()` changes until the winner is heard
  /// from.
  if (raft.leader() == raft::kNobody) return ready_at(handler.deadline);
  return kReady;
}

// A handler that gets its outcome goes on at once, so the deadline is all that the simulator has to schedule.
Readiness outcome_readiness(const ConstContext& context, const HandlerLane& handler) {
  const VolatileState& memory = context.memory;
  /// Go on only if apply has handed over the answer. It does so when `memory.applied` reaches the call's entry.
  if (memory.waiters.contains(handler.request_id)) return ready_at(handler.deadline);
  return kReady;
}

}  // namespace orrery::server
