// The steps of a call in the order in which they run, then the call itself, and last its deadline and other details.
#include "sim/client/connections/unary_call.h"

#include <utility>

#include "sim/client/connections/retry.h"

namespace orrery::client {
namespace {

using server::CallAnswer;
using UnaryPhase = UnaryCall::Phase;
// Each case of the call returns its next phase, or its result.
using PhaseOrResult = OneOf<UnaryPhase, CallResult>;

void set_call_timer(ConnectionContext& context, const UnaryCall& call, std::optional<Nanos> due) {
  context.set_timer({TimerId::Kind::Call, call.number()}, due);
}

CallResult failed(const UnaryCall& call, const Error& error) {
  return {.answer = {.call = call.number(), .error = error, .response = {}}};
}

CallResult timed_out(const UnaryCall& call, const Error& error) {
  return {.answer = failed(call, error).answer, .has_timed_out = true};
}

// -- Send

void send_attempt(CallContext& context, UnaryCall& call, std::uint32_t member) {
  set_call_timer(context, call, std::nullopt);
  call.via = member;
  call.asked = context.now();
  call.is_connecting = !is_ready(context, context.conn, member);
  server::CallRequest message = message_of(call, context.request);
  // A request that is sent ahead of its handshake must not take effect after its caller has given up.
  if (call.has_deadline && (call.options.sends_timeout || call.is_connecting))
    message.timeout = Nanos(call.deadline - context.now());
  on_message_written(context, context.conn, member);
  context.send(member, std::move(message));
}

void await_connection(CallContext& context, UnaryCall& call) {
  call.is_connecting = false;
  set_call_timer(context, call, next_chance(context, context.conn, route_of(call)));
}

// -- After a login

bool is_login(const rpc::Request& request) {
  return get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr;
}

// Returns Send, unless the token was all that the caller wanted, or the login has used up the request's time.
PhaseOrResult after_login(CallContext& context, UnaryCall& call, const CallAnswer& answer) {
  take_token(context, call, answer);
  if (call.options.only_at != 0) call.via = call.options.only_at;
  if (std::exchange(call.auth.is_first, false)) restart_deadline(context, call);
  if (call.options.timeout_covers_login && call.deadline <= context.now())
    return timed_out(call, deadline_exceeded(context));
  if (!is_login(context.request)) return UnaryPhase::Send;
  return CallResult{.answer = {.call = call.number(), .error = {}, .response = answer.response}};
}

// -- After a failure

UnaryPhase log_in_again(CallContext& context, UnaryCall& call, const Setback& rejection) {
  if (!call.auth.token.empty()) {
    call.auth.rejections.push_back(*rejection.error);
    context.record(
        {.kind = ClientDecision::Kind::LoggedInAgain, .about = call.about, .reason = rejection});
  }
  call.auth.is_pending = true;
  return UnaryPhase::Send;
}

// Takes the next endpoint, and returns Send or BackOff.
UnaryPhase retry(CallContext& context, UnaryCall& call, const Setback& setback) {
  const bool was_read = setback.kind != Setback::Kind::Refused;
  const Nanos pause =
      was_read ? retry_pause(call.attempts, endpoint_count(context, call)) : Nanos(0);
  if (call.options.counts_attempts) ++call.attempts;
  if (!route_of(call).is_pinned) call.via = endpoint_after(context.conn, call.via);
  call.setback = setback;
  // Without a connection, the call is going to wait longer than the pause anyway.
  if (pause == Nanos(0) || next_chance(context, context.conn, route_of(call)) != context.now())
    return UnaryPhase::Send;
  context.record(
      {.kind = ClientDecision::Kind::Waits, .about = call.about, .reason = setback, .wait = pause});
  set_call_timer(context, call, context.now() + pause.value());
  return UnaryPhase::BackOff;
}

// A lost connection does not tell whether a member can have read this request. Only the call knows that.
Setback as_it_concerns(const UnaryCall& call, Setback lost) {
  if (call.is_connecting) return {Setback::Kind::Refused, lost.member};
  if (lost.kind == Setback::Kind::Refused) lost.kind = Setback::Kind::ConnectionBroke;
  return lost;
}

PhaseOrResult after_failure(CallContext& context, UnaryCall& call, const Setback& setback) {
  call.is_connecting = false;
  /// True if the member has rejected the call's auth token.
  if (may_log_in_again(context, call, setback)) return log_in_again(context, call, setback);

  const Error error = setback.error.value_or(fail(Errc::Unavailable).error());
  // If auth is not enabled, the call goes on without a token.
  if (call.auth.is_pending && error.code == Errc::AuthNotEnabled)
    return after_login(context, call, failed(call, error).answer);
  if (!call.options.retries) return failed(call, error);

  // A put may be in the log already, and a second copy could overwrite a later write.
  /// True if it is safe to send the request again.
  if (is_safe_to_retry(context, call, setback)) return retry(context, call, setback);
  // A stream whose login fails will try again, and record that instead.
  if (is_unavailable(error) && call.about.watch == 0) {
    context.record(
        {.kind = ClientDecision::Kind::DidNotRetry, .about = call.about, .reason = setback});
  }
  return failed(call, error);
}

// -- The call

PhaseOrResult unary_call(CallContext& context, UnaryCall& call, const CallEvent& event) {
  // The deadline ends any of the waits below.
  if (const auto* passed = get_if<DeadlinePassed>(&event)) return timed_out(call, passed->error);
  switch (call.phase) {
    case UnaryPhase::Send: {
      const auto member = choose_member(context, context.conn, route_of(call), call.setback);
      /// Go on only if the client has a connection to send the request on.
      if (!member.has_value()) {
        await_connection(context, call);
        return UnaryPhase::AwaitConnection;
      }
      send_attempt(context, call, *member);
      return UnaryPhase::AwaitAnswer;
    }

    case UnaryPhase::AwaitAnswer: {  // waits for the member's answer, or the loss of its connection
      const auto* answer = get_if<CallAnswer>(&event);
      if (answer == nullptr)
        return after_failure(context, call, as_it_concerns(call, get<Setback>(event)));
      on_message_read(context, context.conn, call.via);
      if (answer->error) {
        return after_failure(context, call,
                             {Setback::Kind::ErrorResponse, call.via, answer->error});
      }
      if (call.auth.is_pending) return after_login(context, call, *answer);
      return CallResult{.answer = *answer};
    }

    case UnaryPhase::AwaitConnection:  // waits for the next dial
    case UnaryPhase::BackOff:          // waits for the end of the pause
      return UnaryPhase::Send;
  }
  return call.phase;
}

}  // namespace

// Runs the call until it has to wait, or has its result. The event is for the phase that was waiting. Send waits for
// nothing, so it follows in the same step, and ignores the event.
std::optional<CallResult> resume_call(CallContext& context, UnaryCall& call,
                                      const CallEvent& event) {
  for (;;) {
    PhaseOrResult next = unary_call(context, call, event);
    if (auto* result = get_if<CallResult>(&next)) return std::move(*result);
    call.phase = get<UnaryPhase>(next);
    if (call.phase != UnaryPhase::Send) return std::nullopt;  // all other phases wait
  }
}

// No event causes a first attempt. TimerFired is only a placeholder, which Send ignores.
void send_call(CallContext& context, UnaryCall& call) {
  call.phase = UnaryPhase::Send;
  resume_call(context, call, TimerFired{});
}

// A login and its request have the same number, so only the kind of a response tells which of them it is for.
bool awaits(const UnaryCall& call, std::uint32_t from, const CallAnswer& answer) {
  if (call.phase != UnaryPhase::AwaitAnswer || call.via != from) return false;
  const bool has_token =
      get_if<rpc::AuthenticateResponse>(get_if<rpc::AuthResponse>(&answer.response)) != nullptr;
  return answer.error || call.login.name.empty() || has_token == call.auth.is_pending;
}

// -- Its deadline

// A new client logs in while it is being made, within its dial timeout. The request's timeout may be running already,
// but cannot interrupt that.
void set_deadline(const ConnectionContext& context, UnaryCall& call) {
  constexpr Nanos kDialTimeout = seconds(2);
  constexpr Nanos kNever{std::int64_t{1} << 62};
  const std::optional<Nanos> timeout = call.auth.is_first ? kDialTimeout : call.options.timeout;
  const Nanos start = call.options.timeout_covers_login ? call.invoked : context.now();
  call.has_deadline = timeout.has_value();
  call.deadline = timeout ? start + timeout->value() : kNever;
}

void restart_deadline(ConnectionContext& context, UnaryCall& call) {
  if (!context.has_correction(Correction::DeadlinesRestart)) return;
  context.shared.moved_deadlines.emplace_back(call.number(), call.deadline);
  call.auth.is_first = false;
  set_deadline(context, call);
}

Error deadline_exceeded(const ConnectionContext& context) {
  return {.code = Errc::Timeout,
          .detail = std::string(kContextDeadline),
          .hashes_prose = context.settings().hashes_prose()};
}

// -- Details

Route route_of(const UnaryCall& call) {
  const bool is_free = call.auth.is_pending && call.options.logs_in_anywhere;
  return {
      .first = call.via, .is_pinned = call.options.only_at != 0 && !is_free, .about = call.about};
}

std::size_t endpoint_count(const CallContext& context, const UnaryCall& call) {
  return route_of(call).is_pinned ? 1 : context.conn.endpoints.size();
}

server::CallRequest message_of(const UnaryCall& call, const rpc::Request& request) {
  if (!call.auth.is_pending)
    return {.call = call.number(), .request = request, .token = call.auth.token};
  const rpc::AuthenticateRequest login{call.login.name, call.login.password};
  return {.call = call.number(), .request = rpc::AuthRequest(login), .token = {}};
}

std::string kept_token(const ConnectionContext& context, const Login& login) {
  const std::string* token =
      login.keeps_token ? context.shared.kept_tokens.find(login.name) : nullptr;
  return token == nullptr ? "" : *token;
}

void take_token(ConnectionContext& context, UnaryCall& call, const CallAnswer& answer) {
  call.auth.is_pending = false;
  call.auth.token.clear();
  if (!answer.error)
    call.auth.token = get<rpc::AuthenticateResponse>(get<rpc::AuthResponse>(answer.response)).token;
  if (call.login.keeps_token) context.shared.kept_tokens.put(call.login.name, call.auth.token);
}

Setback failure_of(const UnaryCall& call, const Error& error) {
  if (error.code == Errc::Unavailable) return {Setback::Kind::ConnectionBroke, call.via};
  if (error.detail != kContextDeadline) return {Setback::Kind::ErrorResponse, call.via, error};
  return call.setback.value_or(Setback{Setback::Kind::NoResponse, call.via});
}

}  // namespace orrery::client
