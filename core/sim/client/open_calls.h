// How a caller uses a unary call (connections/unary_call.h), and how that call enters the client's history.
//
// A Go function would block until the call returns. Here each wait ends a step, so the caller is cut in two:
//
//   it fills in a Call with its request and its options, and calls     open_call
//   client.cc brings the call each event, until there is a result      advance_call
//   the caller gets that result, and either sends another request      send_next_request
//   or is done with the call                                           end_call
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/client/context.h"

namespace orrery::client {

// Sends the call's first request, and returns its number.
// requires: `call.process` is running
std::uint64_t open_call(ClientContext& context, Call call);
std::optional<CallResult> advance_call(ClientContext& context, std::uint64_t number,
                                       const CallEvent& event);
void send_next_request(ClientContext& context, std::uint64_t number);
void end_call(ClientContext& context, std::uint64_t number, server::CallAnswer answer);
// Ends a call whose response is no longer wanted, or can no longer arrive.
void abandon_call(ClientContext& context, std::uint64_t number);

// Describes a call that only fetches a token, for a stream.
Call new_login(const std::string& line, const Login& login);
// Whether the result is to be blamed on the call's login, and not on its request.
bool is_failed_login(const Call& call, const CallResult& result);
void mark_login_failed(Call& call);

}  // namespace orrery::client
