// The simple client's programs: how they repeat requests, and renew their leases with calls of their own.
#include <algorithm>
#include <utility>

#include "sim/client/programs/handlers.h"
#include "sim/client/programs/programs.h"
#include "sim/client/simple/simple_client.h"

namespace orrery::client::simple {
namespace {

template <class Request>
bool asks_for(const rpc::Request& request) {
  return get_if<Request>(get_if<rpc::LeaseRequest>(&request)) != nullptr;
}

rpc::Request renewal_of(LeaseId lease) {
  return rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{lease});
}

std::int64_t renewed_ttl(const server::CallAnswer& answer) {
  return get<rpc::LeaseKeepAliveResponse>(get<rpc::LeaseResponse>(answer.response)).ttl;
}

void extend_session(ProgramApi& api, std::int64_t ttl) {
  if (server::clients_ignore_silence(api.context().settings().model())) return;
  api.program().session_ends = api.now() + seconds(ttl).value();
}

void lock_renewed(ProgramApi& api, LockHold& work, const server::CallAnswer& answer) {
  work.renewal = 0;
  const Program& program = api.program();
  if (program.has_lost_session) return;
  if (answer.error) {
    work.renew_at = api.now() + kRedial.value();
    return;
  }
  if (const std::int64_t ttl = renewed_ttl(answer); ttl > 0) {
    extend_session(api, ttl);
    work.renew_at = api.now() + seconds(ttl).value() / 3;
    return;
  }
  if (program.style.as_etcdctl || work.ignores_expiry) return session_ended(api, work);
  work.renew_at.reset();
  work.phase = LockHold::Phase::Over;
  api.fail_with("session expired");
}

void renewer_answered(ProgramApi& api, KeepAlive& work, const server::CallAnswer& answer) {
  if (answer.error) {
    if (api.program().style.as_etcdctl) return api.sleep_until(api.now() + kRedial.value());
    return api.fail_with(answer.error->detail);
  }
  const std::int64_t ttl = renewed_ttl(answer);
  if (ttl <= 0) return session_ended(api, work);
  renewed(api, work, answer.response);
  extend_session(api, ttl);
  api.sleep_until(api.now() + seconds(ttl).value() / 3);
}

bool has_failed_first_login(ProgramApi& api, const PendingInput& notice) {
  const Program& program = api.program();
  return program.style.as_etcdctl && api.call(notice.call).auth.has_failed &&
         program.token.empty() && program.lines.empty() && notice.call == program.asked;
}

void handle_response(ProgramApi& api, PendingInput notice) {
  Program& program = api.program();
  std::optional<Error>& error = notice.answer.error;
  if (has_failed_first_login(api, notice)) {
    api.complain("Error: " + error->detail);
    return api.end(2);
  }
  if (error && ends_unproposed(api.context(), api.call(notice.call), *error))
    return api.fail_with("rpc error: code = Unknown desc = context deadline exceeded");
  const bool is_main = notice.call == program.asked;
  if (is_main && error && is_transient(*error) && program.question && asks_again(program.work))
    return api.sleep_until(api.now() + millis(100).value());
  if (is_main) program.question.reset();
  if (auto* renewer = get_if<KeepAlive>(&program.work))
    return renewer_answered(api, *renewer, notice.answer);
  if (auto* hold = get_if<LockHold>(&program.work)) {
    if (notice.call == hold->renewal) return lock_renewed(api, *hold, notice.answer);
    if (hold->phase == LockHold::Phase::Resign) error.reset();
  }
  dispatch_response(api, notice);
}

void handle_timer(ProgramApi& api) {
  Program& program = api.program();
  if (program.session_ends && *program.session_ends <= api.now()) {
    program.session_ends.reset();
    dispatch_session_end(api);
    if (program.over) return;
  }
  if (program.retry_at && *program.retry_at <= api.now()) {
    program.retry_at.reset();
    if (program.question) {
      api.ask(*program.question);
    } else if (const auto* renewer = get_if<KeepAlive>(&program.work)) {
      api.ask(renewal_of(renewer->lease));
    } else if (auto* monkey = get_if<Monkey>(&program.work)) {
      woken(api, *monkey);
    }
  }
  auto* hold = get_if<LockHold>(&program.work);
  if (hold == nullptr || !hold->renew_at || *hold->renew_at > api.now() || hold->renewal != 0)
    return;
  hold->renew_at.reset();
  hold->renewal = simple::ask(api, renewal_of(hold->lease));
}

// A program with a session passes over silent members, and renews only at one that has a leader.
std::uint32_t next_useful_endpoint(ClientContext& context, const Program& own, bool needs_leader) {
  if (own.via != 0) return own.via;
  const std::size_t count = endpoint_count(context, own.endpoints);
  const std::size_t turn = context.client.turns++ % count;
  const std::uint32_t first =
      own.endpoints.empty() ? static_cast<std::uint32_t>(turn) + 1 : own.endpoints[turn];
  if (!holds_alternative<LockHold>(own.work) && !holds_alternative<KeepAlive>(own.work))
    return first;
  const server::EndpointStates& states = context.effects.endpoints();
  std::uint32_t via = first;
  for (std::size_t tried = 0; tried < count; ++tried) {
    const bool is_useless = states.silent.has(via) || (needs_leader && states.leaderless.has(via));
    if (!is_useless) return via;
    via = following(context, own.endpoints, via);
  }
  return first;
}

}  // namespace

std::uint32_t next_endpoint(ClientContext& context, const Program& own) {
  return next_useful_endpoint(context, own, /*needs_leader=*/false);
}

std::uint64_t ask(ProgramApi& api, rpc::Request request) {
  const Program& own = api.program();
  Call call;
  call.line = own.line;
  call.request = std::move(request);
  call.login = own.login;
  call.auth.token = own.token;
  call.program = api.number();
  call.fixed_via = own.via != 0;
  call.endpoints = own.endpoints;
  call.via =
      next_useful_endpoint(api.context(), own, asks_for<rpc::LeaseKeepAliveRequest>(call.request));
  call.style = own.style;
  if (own.style.as_etcdctl && asks_for<rpc::LeaseGrantRequest>(call.request))
    call.plan.timeout = kSilenceLimit;
  const auto* listed = get_if<ListWatch>(&own.work);
  call.plan.waits_forever = listed != nullptr && listed->faults.no_deadline;
  return simple::open_call(api.context(), std::move(call));
}

void keep_alive(ProgramApi& api, const Call* grant) {
  Program& program = api.program();
  if (const auto* renewer = get_if<KeepAlive>(&program.work)) {
    if (program.style.as_etcdctl) extend_session(api, program.login.name.empty() ? 3 : 6);
    return api.ask(renewal_of(renewer->lease));
  }
  auto& hold = get<LockHold>(program.work);
  hold.renew_at = api.now();
  if (grant == nullptr) return;
  const auto& response = get<rpc::LeaseResponse>(grant->answer->response);
  extend_session(api, get<rpc::LeaseGrantResponse>(response).ttl);
  hold.renew_at = api.now() + seconds(hold.ttl).value() / 3;
}

void stop_keep_alive(ProgramApi& api) {
  api.program().session_ends.reset();
  get<LockHold>(api.program().work).renew_at.reset();
}

void on_input(ProgramApi& api, const PendingInput& notice) {
  if (notice.call != 0) return handle_response(api, notice);
  if (notice.watch != 0) return dispatch_watch_response(api, notice);
  handle_timer(api);
}

// A program has one timer, which is set to the earliest time that it waits for.
void schedule_program(ClientContext& context, std::uint64_t number) {
  const Program& program = *context.client.programs.find(number);
  std::optional<Nanos> due = program.retry_at;
  const auto* hold = get_if<LockHold>(&program.work);
  if (hold != nullptr && hold->renew_at)
    due = due ? std::min(*due, *hold->renew_at) : hold->renew_at;
  if (program.session_ends)
    due = std::min(due.value_or(*program.session_ends), *program.session_ends);
  if (program.over || program.paused) due.reset();
  context.set_timer({TimerId::Kind::Program, number}, due);
}

void spare_session(const ClientContext& context, Program& program) {
  if (std::optional<Nanos>& ends = program.session_ends)
    ends = std::max(*ends, context.now() + seconds(1).value());
}

}  // namespace orrery::client::simple
