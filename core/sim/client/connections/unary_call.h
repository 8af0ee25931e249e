// A unary call: one request and one result, however many attempts that takes.
//
// It has the form of a server's goroutine (server/simulator/lane.h), with its phases on the left:
//
//   Send             choose a member whose connection is ready, and send it the request, or first a login
//   AwaitConnection  if none is ready, sleep until one may be
//   AwaitAnswer      sleep until the member answers, or its connection is lost
//                    return a response; after a failure, try again if retry.h says that this is safe
//   BackOff          if a majority of the endpoints has failed, pause before the next attempt
//
// Example: the endpoints are n1 and n2, and n1 crashes while it has the request.
//
//                       a get                a put
//   it is sent to n1    AwaitAnswer          AwaitAnswer
//   n1 crashes          Send, to n2          returns an error, and may have taken effect
//   n2 answers          returns the keys
//
// One deadline covers all attempts, so a member that is merely slow can use it up before the others get their turn.
//
// This file does not know who calls. A command, a watch and a program each choose the options, and get the result.
//
//   from: etcd client/v3/retry_interceptor.go (unaryClientInterceptor), client.go (getToken)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/packet.h"
#include "sim/client/connections/connection.h"
#include "sim/client/connections/login.h"

namespace orrery::client {

// What the caller chooses. A plain call needs only the first.
struct CallOptions {
  std::optional<Nanos> timeout = {};  // without one, the call waits forever
  bool timeout_covers_login = false;  // its clock started before the client was made
  bool sends_timeout = false;         // the member is told, and gives up at the same time

  std::uint32_t only_at = 0;       // the one member that may get the request; 0 = any endpoint
  bool logs_in_anywhere = false;   // its login may go to any endpoint all the same
  bool logs_in_on_demand = false;  // it has not logged in, and does so if a member asks for a user

  bool retries = true;          // if not, it makes one attempt
  bool counts_attempts = true;  // if not, it retries until its deadline
  bool is_stream = false;  // a stream's only request, so an error that the member sends is final

  friend bool operator==(const CallOptions&, const CallOptions&) = default;
};

// A call's way to its auth token.
struct CallAuth {
  std::string token;        // from the last login
  bool is_pending = false;  // the call has to log in before it sends its request
  // It is the first login of a new client. That one runs under the dial timeout, and not under the request's.
  bool is_first = false;
  bool has_failed = false;        // the call has ended with the login's error
  std::vector<Error> rejections;  // the errors after which the call logged in again

  ORRERY_FIELDS(token, is_pending, is_first, has_failed, rejections);
  friend bool operator==(const CallAuth&, const CallAuth&) = default;
};

struct UnaryCall {
  enum class Phase : std::uint8_t { Send, AwaitConnection, AwaitAnswer, BackOff };
  Phase phase = Phase::Send;

  // -- From the caller
  ClientDecision::Subject about;  // `about.call` is the call's number, which its messages carry
  CallOptions options;
  Login login;
  CallAuth auth;

  // -- Its attempts
  std::uint32_t via = 0;  // the member that it was last sent to, or else the one to try next
  std::uint32_t attempts = 1;
  Nanos asked;                     // when the last one was sent
  bool is_connecting = false;      // that was ahead of a handshake, so no member has read it yet
  std::optional<Setback> setback;  // why the last one failed, until the next is sent

  // -- Its time
  Nanos invoked;
  Nanos deadline;
  bool has_deadline = true;  // if not, `deadline` is far in the future, and never passes

  std::uint64_t number() const { return about.call; }

  ORRERY_FIELDS(phase, login, auth, via, attempts, asked, is_connecting, setback, invoked, deadline,
                has_deadline);
  friend bool operator==(const UnaryCall&, const UnaryCall&) = default;
};

// What a call works with, besides its own variables. It lasts for one step.
struct CallContext : ConnectionContext {
  ClientConn& conn;             // not state: the connections of the caller's process
  const rpc::Request& request;  // not state
};

// What can end a wait: the member's answer, the loss of its connection, the call's timer, or its deadline.
struct TimerFired {};
struct DeadlinePassed {
  Error error;
};
using CallEvent = OneOf<TimerFired, server::CallAnswer, Setback, DeadlinePassed>;

// If `auth.is_pending` is still set when a call returns an error, it never got past its login.
struct CallResult {
  server::CallAnswer answer;  // a response or an error
  bool has_timed_out = false;
};

// ---- Running a call. Each of these runs it up to its next wait, so an event is one step of the simulation.

// Sends the request, which may be the caller's second on the same call. It always has to wait.
void send_call(CallContext& context, UnaryCall& call);
// Returns the result, if the call has come that far.
std::optional<CallResult> resume_call(CallContext& context, UnaryCall& call,
                                      const CallEvent& event);
// False for an answer to an attempt that the call has given up.
bool awaits(const UnaryCall& call, std::uint32_t from, const server::CallAnswer& answer);

// ---- Its deadline

void set_deadline(const ConnectionContext& context, UnaryCall& call);
// Gives the call a whole timeout from now on.
void restart_deadline(ConnectionContext& context, UnaryCall& call);
Error deadline_exceeded(const ConnectionContext& context);

// ---- Details

Route route_of(const UnaryCall& call);
// The number of members that the call may go to.
std::size_t endpoint_count(const CallContext& context, const UnaryCall& call);
// The message for the call's next attempt, which may be its login.
server::CallRequest message_of(const UnaryCall& call, const rpc::Request& request);
// The token that the client has kept for this user, or an empty one.
std::string kept_token(const ConnectionContext& context, const Login& login);
// Takes the token from the answer to a login. It is empty if auth is not enabled.
void take_token(ConnectionContext& context, UnaryCall& call, const server::CallAnswer& answer);
// Describes the error with which a call has ended, for a caller that will try again.
Setback failure_of(const UnaryCall& call, const Error& error);

}  // namespace orrery::client
