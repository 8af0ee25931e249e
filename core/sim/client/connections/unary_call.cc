#include "sim/client/connections/unary_call.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "sim/client/connections/retry.h"
#include "sim/client/etcdctl/command.h"
#include "sim/client/programs/program_api.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {
namespace {

using server::CallAnswer;

// ---- Deadlines

// A new client logs in while it is being made, within its dial timeout. The request's timeout may be running
// already, but cannot interrupt that.
void set_deadline(const ClientContext& context, Call& call) {
  constexpr Nanos kDialTimeout = seconds(2);
  constexpr Nanos kNever{std::int64_t{1} << 62};
  Nanos timeout = context.settings().calls.client_timeout;
  if (call.plan.timeout != Nanos(0)) timeout = call.plan.timeout;
  if (call.auth.is_first) timeout = kDialTimeout;
  call.has_deadline = call.auth.is_first || !call.plan.waits_forever;
  const Nanos start = call.plan.timeout_covers_login ? call.invoked : context.now();
  call.deadline = call.has_deadline ? start + timeout.value() : kNever;
}

// ---- Logging in

bool only_logs_in(const Call& call) {
  return get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&call.request)) != nullptr;
}

void login_failed(ClientContext& context, std::uint64_t number, CallAnswer answer) {
  Call& call = context.call(number);
  if (survives_failed_login(call))
    return record_endpoint_result(context, number, std::move(answer));
  call.auth.is_pending = false;
  call.auth.has_failed =
      call.login_for_watch == 0 || !retry_watch_login(context, call, *answer.error);
  finish(context, number, std::move(answer));
}

// If auth is not enabled, the call proceeds without a token.
void on_login_response(ClientContext& context, std::uint64_t number, const CallAnswer& answer) {
  if (answer.error && answer.error->code != Errc::AuthNotEnabled)
    return login_failed(context, number, answer);
  Call& call = context.call(number);
  take_token(context, call, answer);
  return_to_own_endpoint(call);
  if (std::exchange(call.auth.is_first, false)) restart_deadline(context, number);
  // The login may have used up the request's time.
  if (call.plan.timeout_covers_login && call.deadline <= context.now())
    return finish(context, number, {number, deadline_exceeded(context), {}});
  if (!only_logs_in(call)) return send_call(context, number);
  if (call.login_for_watch != 0) watch_logged_in(context, call);
  finish(context, number, {.call = number, .error = {}, .response = answer.response});
}

bool may_log_in_again(const ClientContext& context, const Call& call) {
  if (server::clients_log_in_without_limit(context.settings().model())) return true;
  return has_attempts_left(context, call);
}

void log_in_again(ClientContext& context, std::uint64_t number, const Setback& rejection) {
  Call& call = context.call(number);
  if (!call.auth.token.empty()) {
    call.auth.rejections.push_back(*rejection.error);
    context.decide({.kind = ClientDecision::Kind::LoggedInAgain,
                    .about = route_of(call, number).about,
                    .reason = rejection});
  }
  call.auth.is_pending = true;
  send_call(context, number);
}

// ---- Attempts

// A response can come after the deadline, or belong to an attempt on a connection that the client has closed since.
bool awaits(const Call& call, std::uint32_t from, const CallAnswer& answer) {
  if (call.returned || call.progress != SendState::Sent || call.via != from) return false;
  const bool has_token =
      get_if<rpc::AuthenticateResponse>(get_if<rpc::AuthResponse>(&answer.response)) != nullptr;
  return answer.error || call.login.name.empty() || has_token == call.auth.is_pending;
}

void retry(ClientContext& context, std::uint64_t number, const Setback& setback,
           std::size_t endpoints) {
  Call& call = context.call(number);
  const Route route = route_of(call, number);
  const bool was_sent = setback.kind != Setback::Kind::Refused;
  const Nanos pause = was_sent ? retry_pause(call.attempts, endpoints) : Nanos(0);
  // A search for the leader counts the endpoints that it has asked instead.
  if (!call.plan.finds_leader) ++call.attempts;
  if (!route.is_pinned) call.via = endpoint_after(context.process(call.process), call.via);
  call.setback = setback;
  // Without a connection, the call is going to wait longer than that anyway.
  if (pause == Nanos(0) || next_chance(context, route_of(call, number)) != context.now())
    return send_call(context, number);
  call.progress = SendState::BacksOff;
  context.decide({.kind = ClientDecision::Kind::Waits,
                  .about = route.about,
                  .reason = setback,
                  .wait = pause});
  context.set_timer({TimerId::Kind::Call, number}, context.now() + pause.value());
}

// The last attempt has brought a response or an error.
void conclude(ClientContext& context, std::uint64_t number, const CallAnswer& answer) {
  if (context.call(number).auth.is_pending) return on_login_response(context, number, answer);
  take_response(context, number, answer);
}

}  // namespace

// ---- The loop

std::uint64_t open_call(ClientContext& context, Call call) {
  if (call.process == 0) {
    Process process = process_for(context, call.fixed_via ? call.via : 0, call.endpoints);
    process.pings = true;
    if (call.fixed_via || call.is_at_own_endpoint()) process.avoids_silent_members = false;
    call.process = start_process(context, std::move(process));
  }
  const std::uint64_t number = context.client.next_call++;
  context.process(call.process).calls.push_back(number);
  call.hashes_all = context.hashes_all();
  call.invoked = call.asked = context.now();
  set_deadline(context, call);
  context.client.calls.put(number, std::move(call));
  context.client.open_calls.put(number, true);
  context.client.pending_work.opened.push_back(number);
  send_call(context, number);
  return number;
}

void send_call(ClientContext& context, std::uint64_t number) {
  Call& call = context.call(number);
  const Route route = route_of(call, number);
  const TimerId timer{TimerId::Kind::Call, number};
  const std::uint32_t member = choose_member(context, route, call.setback);
  call.is_connecting = member != 0 && !is_ready(context, call.process, member);
  /// Go on only if the client has a connection to send the request on.
  if (member == 0) {
    call.progress = SendState::AwaitsConnection;
    return context.set_timer(timer, next_chance(context, route));
  }
  context.set_timer(timer, std::nullopt);
  call.progress = SendState::Sent;
  call.via = member;
  call.asked = context.now();
  server::CallRequest request = request_message(call, number);
  if (call.has_deadline && (call.plan.has_chosen_timeout || call.is_connecting))
    request.timeout = Nanos(call.deadline - context.now());
  record_write(context, call.process, member);
  context.send(member, std::move(request));
}

void on_call_answer(ClientContext& context, std::uint32_t from, const CallAnswer& answer) {
  const Call* call = context.client.calls.find(answer.call);
  if (call == nullptr || !awaits(*call, from, answer)) return;
  note_read(context, call->process, from);
  if (!answer.error) return conclude(context, answer.call, answer);

  const Setback setback{Setback::Kind::ErrorResponse, from, answer.error};
  /// True if the member has rejected the call's auth token.
  if (!call->auth.is_pending && wants_new_token(*call, *answer.error) &&
      may_log_in_again(context, *call))
    return log_in_again(context, answer.call, setback);
  attempt_failed(context, answer.call, setback);
}

void attempt_failed(ClientContext& context, std::uint64_t number, Setback setback) {
  Call& call = context.call(number);
  // Only the call knows whether a member can have read its request.
  const bool was_unread = std::exchange(call.is_connecting, false);
  if (!setback.error && was_unread) setback.kind = Setback::Kind::Refused;
  if (setback.kind == Setback::Kind::Refused && !was_unread)
    setback.kind = Setback::Kind::ConnectionBroke;
  const Route route = route_of(call, number);
  const Error error = setback.error.value_or(fail(Errc::Unavailable).error());

  // A call that does not wait for a ready connection gets one attempt.
  if (!waits_for_ready(call)) {
    if (setback.error) return conclude(context, number, {number, error, {}});
    return record_endpoint_result(context, number, {number, deadline_exceeded(context), {}});
  }
  // The keep-alive stream recovers in its own way.
  if (call.is_keep_alive && !only_logs_in(call))
    return conclude(context, number, {number, error, {}});

  const std::size_t endpoints =
      route.is_pinned ? 1 : context.process(call.process).endpoints.size();
  /// True if it is safe to send the request again.
  if (is_safe_to_retry(context, call, setback, endpoints))
    return retry(context, number, setback, endpoints);
  if (is_unavailable(error) && call.login_for_watch == 0) {
    context.decide(
        {.kind = ClientDecision::Kind::DidNotRetry, .about = route.about, .reason = setback});
  }
  conclude(context, number, {number, error, {}});
}

void deadline_passed(ClientContext& context, std::uint64_t number) {
  const Call& call = context.call(number);
  CallAnswer answer{.call = number, .error = error_at_deadline(context, call), .response = {}};
  if (call.auth.is_pending && (call.login_for_watch != 0 || blames_login_for_deadline(call)))
    return login_failed(context, number, std::move(answer));
  if (call.is_at_own_endpoint()) return record_endpoint_result(context, number, std::move(answer));
  finish(context, number, std::move(answer));
}

void finish(ClientContext& context, std::uint64_t number, CallAnswer answer) {
  Call& call = context.call(number);
  call.returned = context.now();
  if (context.effects.noting()) {
    context.effects.note(text("c{} has its answer to `{}`: {}", context.client.no, call.line,
                              answer.error ? answer.error->detail : "ok"));
  }
  call.answer = std::move(answer);
  context.client.open_calls.erase(number);
  context.client.lease_calls.add(number, call);
  context.client.pending_work.closed.push_back(number);
  context.set_timer({TimerId::Kind::Call, number}, std::nullopt);
  if (call.process != 0) std::erase(context.process(call.process).calls, number);
  if (call.program == 0) return;
  PendingInput notice;
  notice.call = number;
  notice.answer = *call.answer;
  notify_program(context, call.program, notice);
}

void abandon(ClientContext& context, std::uint64_t number) {
  finish(context, number, {number, fail(Errc::Unavailable).error(), {}});
}

// ---- Details

Route route_of(const Call& call, std::uint64_t number) {
  return {.process = call.process,
          .first = call.via,
          .is_pinned = call.fixed_via || call.is_at_own_endpoint(),
          .about = {.call = number, .watch = call.login_for_watch, .program = call.program}};
}

void restart_deadline(ClientContext& context, std::uint64_t number) {
  if (server::clients_ignore_silence(context.settings().model())) return;
  Call& call = context.call(number);
  context.client.pending_work.extended.emplace_back(number, call.deadline);
  call.auth.is_first = false;
  set_deadline(context, call);
}

Error deadline_exceeded(const ClientContext& context) {
  return {.code = Errc::Timeout,
          .detail = std::string(kContextDeadline),
          .hashes_prose = context.settings().hashes_prose()};
}

Setback failure_of(const Call& call, const Error& error) {
  if (error.code == Errc::Unavailable) return {Setback::Kind::ConnectionBroke, call.via};
  if (error.detail != kContextDeadline) return {Setback::Kind::ErrorResponse, call.via, error};
  return call.setback.value_or(Setback{Setback::Kind::NoResponse, call.via});
}

server::CallRequest request_message(const Call& call, std::uint64_t number) {
  if (!call.auth.is_pending)
    return {.call = number, .request = call.pending_request(), .token = call.auth.token};
  const rpc::AuthenticateRequest login{call.login.name, call.login.password};
  return {.call = number, .request = rpc::AuthRequest(login), .token = {}};
}

Call new_login(const std::string& line, const Login& login) {
  Call call;
  call.line = line;
  call.request = rpc::AuthRequest(rpc::AuthenticateRequest{login.name, {}});
  call.login = login;
  call.auth.is_pending = true;
  return call;
}

std::string kept_token(const ClientContext& context, const Login& login) {
  const std::string* token =
      login.keeps_token ? context.client.kept_tokens.find(login.name) : nullptr;
  return token == nullptr ? "" : *token;
}

void take_token(ClientContext& context, Call& call, const CallAnswer& answer) {
  call.auth.is_pending = false;
  call.auth.token.clear();
  if (!answer.error)
    call.auth.token = get<rpc::AuthenticateResponse>(get<rpc::AuthResponse>(answer.response)).token;
  if (call.login.keeps_token) context.client.kept_tokens.put(call.login.name, call.auth.token);
}

}  // namespace orrery::client
