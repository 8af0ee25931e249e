// Declares the main function of each kind of call, and the parts that they share. Internal to the server. `no` is the
// handler's number, and a function that returns a phase returns the call's next one.
//   in: ../handler_lane.cc and the sources that are named below
#pragma once

#include <cstdint>
#include <optional>

#include "server/context.h"

// Each kind of call names only its own phases. A switch without `default` must still name all (-Wswitch).
#pragma GCC diagnostic ignored "-Wswitch-enum"

namespace orrery::server {

using HandlerPhase = HandlerLane::Phase;
using NextPhase = std::optional<HandlerPhase>;
inline constexpr NextPhase kDone = std::nullopt;  // the goroutine ends

// -- The main functions, which run one phase. ../handler_lane.h names their files.
[[nodiscard]] NextPhase write_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase read_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase renew_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase login_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase auth_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase lease_query_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase cluster_call(Context& context, std::uint64_t no, HandlerLane& handler);
[[nodiscard]] NextPhase maintenance_call(Context& context, std::uint64_t no, HandlerLane& handler);

// -- ../handler_lane.cc
// Runs a phase that is the same for every kind of call that has it.
[[nodiscard]] NextPhase shared_phase(Context& context, std::uint64_t no, HandlerLane& handler);
// Checks the call and sets its deadline. If it returns false, it has set the error, and `handler` may have moved.
bool admit(Context& context, std::uint64_t no, HandlerLane& handler);
// These set the call's outcome, and return Answer. An Errc gets etcd's message.
HandlerPhase answer(HandlerLane& handler, rpc::Response response);
HandlerPhase refuse(HandlerLane& handler, Error error);
HandlerPhase refuse(HandlerLane& handler, Errc why);
void send_answer(Context& context, HandlerLane& handler);
// Ends a handler's wait from outside, like a send on a channel in its select.
void resume_handler(Member& member, std::uint64_t no, HandlerPhase next);

// -- write_call.cc
// Returns Propose, or refuses the call while too many committed entries wait to be applied.
HandlerPhase propose_unless_overloaded(const Context& context, HandlerLane& handler);
Readiness propose_readiness(const ConstContext& context, const HandlerLane& handler);
Readiness outcome_readiness(const ConstContext& context, const HandlerLane& handler);

// -- serve_read.cc
// Queues the handler for the read loop's next round, which ends its WaitRead.
void join_next_read_round(Context& context, std::uint64_t no);
// Runs the call's request in this transaction, ends the transaction, and sets the call's outcome.
void read_and_close(Context& context, HandlerLane& handler, const mvcc::ReadTxn& txn);

// -- request_checks.cc
// Authenticates, authorizes and validates the call, and fills in `user`.
Result<void> check_call(Context& context, HandlerLane& handler);
// Returns the error that the client sees. Old releases do not translate a maintenance call's refusal to a gRPC error.
Error error_for_client(const Context& context, const rpc::Request& request, Error error);

// -- lease_calls.cc
// Returns the request as it goes into the log, where a grant always has a lease ID.
rpc::Request lease_proposal(Context& context, const rpc::LeaseRequest& request);

// -- leadership_check.cc
bool must_confirm_leadership(const Context& context, const HandlerLane& handler);
HandlerPhase after_leadership_check(HandlerLane& handler);
// Returns the error of a renewal whose deadline has passed, or whose leader has been replaced.
std::optional<Error> why_too_late(const Context& context, const HandlerLane& handler);

// -- renewal_admission.cc
LeaseId renewed(const HandlerLane& handler);
void begin_response_on_arrival(const Context& context, HandlerLane& handler);
bool must_apply_first(const Context& context, const HandlerLane& handler);
// Reports whether this member leads, and must first apply the entries that its Raft loop has handed over.
bool waits_for_apply(const Context& context, const HandlerLane& handler);
// requires: waits_for_apply()
Index last_handed_over(const VolatileState& memory);
void begin_renewal(Context& context, std::uint64_t no, HandlerLane& handler);
Readiness renew_readiness(const ConstContext& context, const HandlerLane& handler);

// -- lease_renewal.cc
// Reports whether the call has proposed an entry on the way, whose response is not the client's.
bool has_own_response(const HandlerLane& handler);
Readiness wait_revoked_readiness(const ConstContext& context, const HandlerLane& handler);

// -- auth_calls.cc
// Returns the request as it goes into the log, with a hashed password or the random part of a token.
rpc::Request auth_proposal(Context& context, const rpc::AuthRequest& request);

// -- wait_applied.cc
// Reports whether the call must wait for the apply lane. It waits at most once, and then returns to Admit.
bool must_catch_up(const Context& context, const HandlerLane& handler, Index committed);
void begin_catch_up(Context& context, std::uint64_t no, HandlerLane& handler, Index committed);
Readiness catch_up_readiness(const ConstContext& context, const HandlerLane& handler);
HandlerPhase end_catch_up(Context& context, std::uint64_t no, HandlerLane& handler);

// -- snapshot_call.cc
Readiness snapshot_commit_readiness(const ConstContext& context, const HandlerLane& handler);
HandlerPhase snapshot_commit(Context& context, std::uint64_t no, HandlerLane& handler);
HandlerPhase snapshot_send(Context& context, HandlerLane& handler);

// -- forwarding.cc
HandlerPhase forward(Context& context, std::uint64_t no, HandlerLane& handler);
Readiness forward_readiness(const ConstContext& context, const HandlerLane& handler);
Readiness peer_answer_readiness(const HandlerLane& handler);

// -- own_calls.cc
void end_own_call(Context& context, const HandlerLane& handler);

// -- timeouts.cc
// Reports whether the connection to the peer has worked since before `start`.
bool active_before(const VolatileState& memory, NodeId id, Nanos start);
// Returns the most specific timeout error that the member can determine for a proposal.
Error why_timed_out(const Context& context, const HandlerLane& handler);

}  // namespace orrery::server
