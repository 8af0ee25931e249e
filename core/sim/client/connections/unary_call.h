// Unary calls: one request and one response, however many attempts that takes.
//
// In clientv3 a call is a loop that blocks its caller:
//
//   log in, if there is a user and no token yet
//   until the deadline:
//     wait for a connection that is ready, and send the request       send_call
//     if the response is no error, return it                          on_call_answer
//     if the token was rejected, log in again, and continue
//     if it is not safe to retry, return the error                    attempt_failed
//     take the next endpoint, and pause if a majority has failed
//   return "context deadline exceeded"                                deadline_passed
//
// Here each wait ends a step, so the loop is cut into the functions on the right, and its variables are in Call. The
// deadline covers all attempts together. A member that is merely slow therefore uses it up, and the other endpoints
// never get their turn. What the loop returns goes to its caller, in etcdctl/command.h.
//
//   from: etcd client/v3/retry_interceptor.go (unaryClientInterceptor), client.go (getToken); etcdctl's --dial-timeout
//         and --command-timeout
#pragma once

#include <cstdint>
#include <string>

#include "sim/client/connections/connection.h"
#include "sim/client/context.h"

namespace orrery::client {

// Starts the call, and returns its number. A call without a process gets one of its own.
std::uint64_t open_call(ClientContext& context, Call call);
// Makes the next attempt, as soon as there is a connection for it.
void send_call(ClientContext& context, std::uint64_t number);
void on_call_answer(ClientContext& context, std::uint32_t from, const server::CallAnswer& answer);
// The pending attempt has failed. The call is retried, or ends with the error.
void attempt_failed(ClientContext& context, std::uint64_t number, Setback setback);
void deadline_passed(ClientContext& context, std::uint64_t number);
// Ends the call, and tells its program.
void finish(ClientContext& context, std::uint64_t number, server::CallAnswer answer);
// Ends a call whose response is no longer wanted, or can no longer arrive.
void abandon(ClientContext& context, std::uint64_t number);

Route route_of(const Call& call, std::uint64_t number);
// The message for the call's next attempt, which may be its login.
server::CallRequest request_message(const Call& call, std::uint64_t number);
// Gives the call a whole timeout from now on.
void restart_deadline(ClientContext& context, std::uint64_t number);
Error deadline_exceeded(const ClientContext& context);
// Describes the error with which a call has ended, for a caller that will try again.
Setback failure_of(const Call& call, const Error& error);

// ---- Logging in

// Describes a call that only fetches a token, for a stream.
Call new_login(const std::string& line, const Login& login);
// The token that the client has kept for this user, or nothing.
std::string kept_token(const ClientContext& context, const Login& login);
// Takes the token from the response to a login. It is empty if auth is not enabled.
void take_token(ClientContext& context, Call& call, const server::CallAnswer& answer);

}  // namespace orrery::client
