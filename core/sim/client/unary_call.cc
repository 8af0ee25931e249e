#include "sim/client/unary_call.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "sim/client/client.h"
#include "sim/client/compound_calls.h"
#include "sim/client/old_client.h"
#include "sim/client/program_api.h"
#include "sim/client/retry.h"
#include "sim/client/watch_stream.h"

namespace orrery::client {
namespace {

using server::CallAnswer;

// ---- Deadlines

// etcdctl logs in while it sets up its client, within --dial-timeout. Only then does --command-timeout begin.
void set_deadline(const ClientContext& context, Call& call) {
  constexpr Nanos kDialTimeout = seconds(2);
  constexpr Nanos kNever{std::int64_t{1} << 62};
  Nanos timeout = context.settings().calls.client_timeout;
  if (call.plan.timeout != Nanos(0)) timeout = call.plan.timeout;
  if (call.is_first_login) timeout = kDialTimeout;
  call.has_deadline = call.is_first_login || !call.plan.waits_forever;
  call.deadline = call.has_deadline ? context.now() + timeout.value() : kNever;
}

// ---- Logging in

bool only_logs_in(const Call& call) {
  return get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&call.request)) != nullptr;
}

void login_failed(ClientContext& context, std::uint64_t number, CallAnswer answer) {
  Call& call = context.call(number);
  if (call.is_visiting() && call.plan.logins == CallPlan::Logins::EachOrReport)
    return take_part(context, number, std::move(answer));
  call.logging_in = false;
  call.login_failed = call.watches_on == 0 || !retry_watch_login(context, call, *answer.error);
  finish(context, number, std::move(answer));
}

// If auth is not enabled, the call proceeds without a token.
void on_login_response(ClientContext& context, std::uint64_t number, const CallAnswer& answer) {
  if (answer.error && answer.error->code != Errc::AuthNotEnabled)
    return login_failed(context, number, answer);
  Call& call = context.call(number);
  take_token(context, call, answer);
  if (std::exchange(call.is_first_login, false)) restart_deadline(context, number);
  if (!only_logs_in(call)) return send_call(context, number);
  if (call.watches_on != 0) watch_logged_in(context, call);
  finish(context, number, {.call = number, .error = {}, .response = answer.response});
}

void log_in_again(ClientContext& context, std::uint64_t number, const Setback& rejection) {
  Call& call = context.call(number);
  if (!call.token.empty()) {
    call.token_rejections.push_back(*rejection.error);
    context.decide({.kind = ClientDecision::Kind::LoggedInAgain,
                    .about = route_of(call, number).about,
                    .reason = rejection});
  }
  call.logging_in = true;
  send_call(context, number);
}

// ---- Attempts

// A response can come after the deadline, or belong to an attempt on a connection that the client has closed since.
bool awaits(const Call& call, std::uint32_t from, const CallAnswer& answer) {
  if (call.returned || call.progress != SendState::Sent || call.via != from) return false;
  const bool has_token =
      get_if<rpc::AuthenticateResponse>(get_if<rpc::AuthResponse>(&answer.response)) != nullptr;
  return answer.error || call.login.name.empty() || has_token == call.logging_in;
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
  if (context.call(number).logging_in) return on_login_response(context, number, answer);
  take_response(context, number, answer);
}

}  // namespace

// ---- The loop

void Client::begin(ClientContext& context, const BeginCall& command) {
  Call call;
  call.line = command.line;
  call.request = command.request;
  call.fixed_via = command.via != 0;
  call.among = command.among;
  call.each = command.each;
  call.via = command.via;
  if (!call.fixed_via) call.via = call.among.empty() ? 1 : call.among.front();
  call.login = command.login;
  call.token = kept_token(context, command.login);
  call.style = command.style;
  call.plan = command.plan;
  plan_first_request(call);
  call.is_first_login = call.logging_in && !call.login.keeps_token;
  open_call(context, std::move(call));
}

std::uint64_t open_call(ClientContext& context, Call call) {
  if (context.client.is_legacy) return legacy::open_call(context, std::move(call));
  if (call.process == 0) {
    Process process = process_for(context, call.fixed_via ? call.via : 0, call.among);
    process.pings = true;
    if (call.fixed_via || call.is_visiting()) process.avoids_silent_members = false;
    call.process = start_process(context, std::move(process));
  }
  const std::uint64_t number = context.client.next_call++;
  context.process(call.process).calls.push_back(number);
  call.invoked = call.asked = context.now();
  set_deadline(context, call);
  context.client.calls.put(number, std::move(call));
  context.client.open_calls.put(number, true);
  context.client.errands.opened.push_back(number);
  send_call(context, number);
  return number;
}

void send_call(ClientContext& context, std::uint64_t number) {
  if (context.client.is_legacy) return legacy::send_call(context, number);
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
  context.send(member, std::move(request));
}

void Client::on(ClientContext& context, std::uint32_t from, const CallAnswer& answer) {
  if (context.client.is_legacy) return legacy::on_call_answer(context, from, answer);
  const Call* call = context.client.calls.find(answer.call);
  if (call == nullptr || !awaits(*call, from, answer)) return;
  note_read(context, call->process, from);
  if (!answer.error) return conclude(context, answer.call, answer);

  const Setback setback{Setback::Kind::ErrorResponse, from, answer.error};
  /// True if the member has rejected the call's auth token.
  if (!call->logging_in && wants_new_token(*call, *answer.error))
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
  const Error error = setback.error.value_or(fail(Errc::Unavailable).value());

  // A script's report on each endpoint is spared the wait for one that is in trouble.
  if (call.is_visiting() && !call.style.as_etcdctl && !call.plan.has_chosen_timeout) {
    if (!setback.error) return take_part(context, number, {number, deadline_exceeded(context), {}});
    return conclude(context, number, {number, error, {}});
  }
  // The keep-alive stream recovers in its own way.
  if (call.is_keep_alive && !only_logs_in(call))
    return conclude(context, number, {number, error, {}});

  const std::size_t endpoints =
      route.is_pinned ? 1 : context.process(call.process).endpoints.size();
  /// True if it is safe to send the request again.
  if (is_safe_to_retry(context, call, setback, endpoints))
    return retry(context, number, setback, endpoints);
  if (is_unavailable(error) && call.watches_on == 0) {
    context.decide(
        {.kind = ClientDecision::Kind::DidNotRetry, .about = route.about, .reason = setback});
  }
  conclude(context, number, {number, error, {}});
}

void deadline_passed(ClientContext& context, std::uint64_t number) {
  const Call& call = context.call(number);
  CallAnswer answer{.call = number, .error = error_at_deadline(context, call), .response = {}};
  if (call.logging_in && (call.style.as_etcdctl || call.watches_on != 0))
    return login_failed(context, number, std::move(answer));
  if (call.is_visiting()) return take_part(context, number, std::move(answer));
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
  context.client.errands.closed.push_back(number);
  context.set_timer({TimerId::Kind::Call, number}, std::nullopt);
  if (call.process != 0) std::erase(context.process(call.process).calls, number);
  if (call.program == 0) return;
  PendingInput notice;
  notice.call = number;
  notice.answer = *call.answer;
  notify_program(context, call.program, notice);
}

void abandon(ClientContext& context, std::uint64_t number) {
  finish(context, number, {number, fail(Errc::Unavailable).value(), {}});
}

// ---- Details

Route route_of(const Call& call, std::uint64_t number) {
  return {.process = call.process,
          .first = call.via,
          .is_pinned = call.fixed_via || call.is_visiting(),
          .about = {.call = number, .watch = call.watches_on, .program = call.program}};
}

void restart_deadline(ClientContext& context, std::uint64_t number) {
  if (server::clients_ignore_silence(context.settings().model())) return;
  Call& call = context.call(number);
  context.client.errands.extended.emplace_back(number, call.deadline);
  call.is_first_login = false;
  set_deadline(context, call);
}

Error deadline_exceeded(const ClientContext& context) {
  return {.code = Errc::Timeout,
          .detail = std::string(kContextDeadline),
          .hashes_prose = context.settings().hashes_prose()};
}

Error error_at_deadline(const ClientContext& context, const Call& call) {
  const bool promotes =
      get_if<rpc::MemberPromoteRequest>(get_if<rpc::ClusterRequest>(&call.request)) != nullptr;
  const server::EndpointStates& endpoints = context.effects.endpoints();
  const bool waits_for_leader =
      !call.logging_in && endpoints.leaderless.has(call.via) && !endpoints.silent.has(call.via);
  if (promotes && call.style.as_etcdctl && waits_for_leader) return fail(Errc::NoLeader).value();
  return deadline_exceeded(context);
}

Setback failure_of(const Call& call, const Error& error) {
  if (error.code == Errc::Unavailable) return {Setback::Kind::ConnectionBroke, call.via};
  if (error.detail != kContextDeadline) return {Setback::Kind::ErrorResponse, call.via, error};
  return call.setback.value_or(Setback{Setback::Kind::NoResponse, call.via});
}

Call login_call(const std::string& line, const Login& login) {
  Call call;
  call.line = line;
  call.request = rpc::AuthRequest(rpc::AuthenticateRequest{login.name, {}});
  call.login = login;
  call.logging_in = true;
  return call;
}

std::string kept_token(const ClientContext& context, const Login& login) {
  const std::string* token =
      login.keeps_token ? context.client.kept_tokens.find(login.name) : nullptr;
  return token == nullptr ? "" : *token;
}

void take_token(ClientContext& context, Call& call, const CallAnswer& answer) {
  call.logging_in = false;
  call.token.clear();
  if (!answer.error)
    call.token = get<rpc::AuthenticateResponse>(get<rpc::AuthResponse>(answer.response)).token;
  if (call.login.keeps_token) context.client.kept_tokens.put(call.login.name, call.token);
  if (call.is_visiting() && call.asides.empty()) call.via = call.among[call.parts.size()];
}

}  // namespace orrery::client
