// The steps that all kinds of call share: how a call begins, and how it ends. Internal to the server. `no` is the
// handler's number.
//   in: handler_lane.cc, own_calls.cc, timeouts.cc
#pragma once

#include <cstdint>
#include <optional>
#include <type_traits>

#include "server/context.h"

namespace orrery::server {

// Checks the call and sets its deadline. If it returns false, it has set the error, and `handler` may have moved.
bool admit(Context& context, std::uint64_t no, HandlerLane& handler);

// Every kind of call ends with a phase named Answer. This stands for it, whichever kind returns it.
struct ToAnswer {
  template <class Phase>
    requires std::is_enum_v<Phase>
  operator Phase() const {  // NOLINT(google-explicit-constructor): for `return refuse(...)`
    return Phase::Answer;
  }
};

// These set the call's outcome. An Errc gets etcd's message.
ToAnswer answer(HandlerLane& handler, rpc::Response response);
ToAnswer refuse(HandlerLane& handler, Error error);
ToAnswer refuse(HandlerLane& handler, Errc why);
// Runs the phase in which the handler waits, inside the caller's own step. It only chooses the next phase (lane.h).
void run_waiting_phase_now(Context& context, std::uint64_t no);
// The client has given up, which cancels the call wherever it waits. It only has to clean up, in its Answer phase.
void cancel_handler(Member& member, std::uint64_t no, Errc why);
void send_answer(Context& context, HandlerLane& handler);
// A main function returns this in place of a phase when the goroutine ends.
inline constexpr std::nullopt_t kDone = std::nullopt;

// Tells the lane that began one of the member's own calls that it is over.
void end_own_call(Context& context, const HandlerLane& handler);

// Reports whether the connection to the peer has worked since before `start`.
bool active_before(const VolatileState& memory, NodeId id, Nanos start);
// Returns the most specific timeout error that the member can determine for a proposal.
Error why_timed_out(const Context& context, const HandlerLane& handler);

}  // namespace orrery::server
