// The simple client's calls, with its failover and its retry rules.
#include <algorithm>
#include <utility>

#include "base/containers/counting.h"
#include "sim/client/connections/retry.h"
#include "sim/client/etcdctl/command.h"
#include "sim/client/etcdctl/compound_calls.h"
#include "sim/client/open_calls.h"
#include "sim/client/programs/programs.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/flow_control.h"
#include "sim/client/streams/watch_stream.h"
#include "sim/client/v2_watch.h"

namespace orrery::client::simple {
namespace {

using server::CallAnswer;

constexpr Nanos kNever{std::int64_t{1} << 62};  // a deadline that does not come
constexpr Nanos kBackoff = millis(25);

void finish(ClientContext& context, std::uint64_t number, CallAnswer answer) {
  end_call(context, number, std::move(answer));
  notify_of_call(context, number);
}

// Ends the command, or sends the request that it has prepared.
void go_on(ClientContext& context, std::uint64_t number, CommandOutcome outcome) {
  if (outcome) return finish(context, number, std::move(*outcome));
  Call& call = context.call(number);
  call.options = options_for(call, context.settings());
  // A redial that is still due was meant for the last endpoint.
  if (call.plan.has_chosen_timeout) context.set_timer({TimerId::Kind::Call, number}, std::nullopt);
  simple::send_call(context, number);
}

void record_endpoint_result(ClientContext& context, std::uint64_t number, CallAnswer answer) {
  go_on(context, number, take_endpoint_result(context, context.call(number), std::move(answer)));
}

bool has_running_endpoint(const server::EndpointStates& states,
                          const std::vector<std::uint32_t>& endpoints) {
  return std::ranges::any_of(
      endpoints, [&](std::uint32_t no) { return !states.down.has(no) && !states.silent.has(no); });
}

bool refuses_all(const server::EndpointStates& states,
                 const std::vector<std::uint32_t>& endpoints) {
  const auto is_down = [&](std::uint32_t no) { return states.down.has(no); };
  return std::ranges::any_of(endpoints, is_down) && !has_running_endpoint(states, endpoints);
}

// A call without --endpoints knows every member.
std::vector<std::uint32_t> known_endpoints(const ClientContext& context, const Call& call,
                                           std::uint32_t members) {
  if (!call.endpoints.empty() || server::clients_try_each_member_once(context.settings().model()))
    return call.endpoints;
  std::vector<std::uint32_t> all = counting(members, 1U);
  return all;
}

// clientv3 renews a lease on a stream, and does not retry an error that the member has sent there.
bool is_single_renewal(const Call& call) {
  return call.style.as_etcdctl &&
         get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&call.request)) != nullptr;
}

bool grants_lease(const rpc::Request& request) {
  return get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(&request)) != nullptr;
}

bool has_old_rules(const ClientContext& context) {
  return server::clients_retry_by_old_rules(context.settings().model());
}

bool retries_too_much(const ClientContext& context) {
  return server::clients_retry_too_much(context.settings().model());
}

bool may_repeat(const ClientContext& context, const rpc::Request& request) {
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  if (retries_too_much(context) && get_if<rpc::DowngradeRequest>(maintenance) != nullptr)
    return true;
  if (!has_old_rules(context)) return is_repeatable(request);
  const bool asks_auth_status =
      get_if<rpc::AuthStatusRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr;
  return asks_auth_status || (is_repeatable(request) && !grants_lease(request));
}

// A learner has done nothing with a request that it refuses, so clientv3 sends it to another endpoint. Early releases
// do so only for what they would repeat anyway.
bool passes_learner(const ClientContext& context, const Call& call) {
  if (has_old_rules(context) || call.fixed_via || call.is_at_own_endpoint()) return false;
  const bool repeats =
      may_repeat(context, call.auxiliary.empty() ? call.request : call.auxiliary.front());
  if (retries_too_much(context))
    return call.style.version != EtcdctlVersion::V3_4 || call.auth.is_pending || repeats;
  if (context.release_does(Change::ClientPassesLearners)) return true;
  return call.auth.is_pending ? !context.release_does(Change::ClientLogsInOnce) : repeats;
}

// A login is a write, so it is not repeated after a broken connection. Watches and programs begin again by themselves.
bool gives_up_login(const ClientContext& context, const Call& call) {
  return call.auth.is_pending && call.program == 0 && call.login_for_watch == 0 &&
         !retries_too_much(context) && context.release_does(Change::ClientLogsInOnce);
}

bool retries_unavailable(const ClientContext& context, const Call& call, const Error& error) {
  // clientv3 repeats any request after a deadline that was not its own. The member has then proposed nothing.
  if (error.detail == kContextDeadline) return true;
  return !call.auth.is_pending && call.auxiliary.empty() && may_repeat(context, call.request) &&
         !is_single_renewal(call) && !ends_unproposed(context, call, error);
}

// etcdctl's deadline begins after its first login. Any other login is a part of the call.
bool deadline_covers_login(const Call& call) {
  return call.plan.has_chosen_timeout && (call.login.keeps_token || !call.auth.rejections.empty());
}

// clientv3 keeps trying to reopen a watch's stream while its login fails for lack of a leader.
bool logs_in_again(const Call& login, const Watch& watch, const Error& error) {
  return !login.style.as_etcdctl && watch.state == Watch::State::Resuming &&
         (watch.style.as_etcdctl || !watch.endpoints.empty()) &&
         grpc_code(error.code) == grpc_code(Errc::NoLeader);
}

void login_refused(ClientContext& context, std::uint64_t number, CallAnswer answer) {
  Call& call = context.call(number);
  if (survives_failed_login(call))
    return record_endpoint_result(context, number, std::move(answer));
  call.auth.is_pending = false;
  if (call.login_for_watch != 0 &&
      logs_in_again(call, *context.client.watches.find(call.login_for_watch), *answer.error)) {
    context.set_timer({TimerId::Kind::Watch, call.login_for_watch},
                      context.now() + kRedial.value());
    return finish(context, number, std::move(answer));
  }
  call.auth.has_failed = true;
  // etcdctl exits if its first login fails. Later ones are clientv3's, which keeps trying.
  if (call.login_for_watch != 0 && call.style.as_etcdctl)
    context.watch(call.login_for_watch).state = Watch::State::Canceled;
  finish(context, number, std::move(answer));
}

// Handles the response to Authenticate. If auth is not enabled, the call proceeds without a token.
void logged_in(ClientContext& context, std::uint64_t number, const CallAnswer& answer) {
  if (answer.error && answer.error->code != Errc::AuthNotEnabled)
    return login_refused(context, number, answer);
  Call& call = context.call(number);
  take_token(context, call, answer);
  // The login may have used another endpoint than the one whose turn it is.
  if (call.is_at_own_endpoint() && call.auxiliary.empty())
    call.via = call.endpoints[call.parts.size()];
  if (call.plan.timeout != Nanos(0) && !deadline_covers_login(call))
    restart_deadline(context, call);
  if (call.login_for_watch == 0) return simple::send_call(context, number);
  if (context.watch(call.login_for_watch).state == Watch::State::Leaving) {
    context.watch(call.login_for_watch).state = Watch::State::Canceled;
  } else {
    send_create(context, call.login_for_watch, call.auth.token);
  }
  CallAnswer done = answer;
  done.error.reset();
  finish(context, number, std::move(done));
}

void try_next(ClientContext& context, std::uint64_t number) {
  Call& call = context.call(number);
  ++call.attempts;
  if (!call.fixed_via) call.via = following(context, call.endpoints, call.via);
  simple::send_call(context, number);
}

void redial_later(ClientContext& context, std::uint64_t number) {
  Call& call = context.call(number);
  if (!call.fixed_via && !call.is_at_own_endpoint())
    call.via = following(context, call.endpoints, call.via);
  context.set_timer({TimerId::Kind::Call, number}, context.now() + kRedial.value());
}

// If no endpoint is reachable, the call waits for its deadline, like a blocked dial.
void reconnect(ClientContext& context, std::uint64_t number) {
  const Call& call = *context.client.calls.find(number);
  if (!call.fixed_via) {
    const server::EndpointStates& states = context.effects.endpoints();
    const std::vector<std::uint32_t> known = known_endpoints(context, call, context.client.members);
    if (known.size() > 1 && refuses_all(states, known)) return redial_later(context, number);
    const bool has_other = known.size() > 1 && states.down.has(call.via);
    if (has_other || call.attempts < endpoint_count(context, call.endpoints))
      return try_next(context, number);
  }
  if (call.plan.has_chosen_timeout) redial_later(context, number);
}

// The connection was refused, or it broke while the request was in flight.
void connection_lost(ClientContext& context, std::uint64_t number, bool refused) {
  const Call& call = *context.client.calls.find(number);
  if (context.client.timers.contains(TimerId{TimerId::Kind::Call, number})) return;
  const auto failed = [&](Error error) {
    return server::CallAnswer{.call = number, .error = std::move(error), .response = {}};
  };
  if (call.is_at_own_endpoint()) {
    if (refused && call.plan.has_chosen_timeout) return redial_later(context, number);
    // etcdctl keeps connecting until its deadline. A script is spared the wait.
    if (!call.style.as_etcdctl)
      record_endpoint_result(context, number, failed(deadline_exceeded(context)));
    return;
  }
  if (!refused && gives_up_login(context, call))
    return login_refused(context, number, failed(fail(Errc::Unavailable).error()));
  const bool harmless = refused || call.auth.is_pending || may_repeat(context, call.request) ||
                        !call.plan.lists_members_at.empty();
  if (call.login_for_watch != 0 && call.style.as_etcdctl &&
      context.client.watches.find(call.login_for_watch)->fixed_via)
    return login_refused(context, number, failed(deadline_exceeded(context)));
  // A watch reconnects and logs in again by itself, so only one login runs at a time.
  if (call.login_for_watch != 0 || !harmless)
    return finish(context, number, failed(fail(Errc::Unavailable).error()));
  reconnect(context, number);
}

// When a member cannot answer (no leader, or a server timeout), reads fail over to the next one, with a pause after
// each quorum's worth of attempts.
bool tries_again(ClientContext& context, std::uint64_t number, const server::CallAnswer& answer) {
  const Call& call = *context.client.calls.find(number);
  // The request was not executed, and the reply names another member: an external node's leader hint.
  if (answer.elsewhere != 0 && !call.fixed_via && call.attempts < kMaxAttempts) {
    Call& open = context.call(number);
    ++open.attempts;
    open.via = answer.elsewhere;
    simple::send_call(context, number);
    return true;
  }
  if (!answer.error) return false;
  const bool tries_voter = answer.error->code == Errc::NotForLearner &&
                           endpoint_count(context, call.endpoints) > 1 &&
                           passes_learner(context, call);
  const bool is_unavailable = !call.each && client::is_unavailable(*answer.error);
  if (!tries_voter && !is_unavailable) return false;
  const bool again = (tries_voter || retries_unavailable(context, call, *answer.error)) &&
                     call.attempts < kMaxAttempts;
  if (!again) return false;
  const std::size_t quorum = endpoint_count(context, call.endpoints) / 2 + 1;
  if (call.fixed_via || call.attempts % quorum == 0) {
    Call& open = context.call(number);
    ++open.attempts;
    if (!open.fixed_via) open.via = following(context, open.endpoints, open.via);
    context.set_timer({TimerId::Kind::Call, number}, context.now() + kBackoff.value());
    return true;
  }
  try_next(context, number);
  return true;
}

// Each endpoint has a deadline of its own, so one that does not answer says nothing about the others.
void time_out_part(ClientContext& context, std::uint64_t number, server::CallAnswer answer) {
  if (!server::clients_ignore_silence(context.settings().model()))
    return record_endpoint_result(context, number, std::move(answer));
  Call& call = context.call(number);
  while (call.parts.size() < call.endpoints.size()) {
    const Nanos took = context.now() - call.asked.value();
    call.parts.push_back(
        {.via = call.endpoints[call.parts.size()], .took = took, .answer = answer});
  }
  finish(context, number, std::move(answer));
}

}  // namespace

void begin_command(ClientContext& context, Call call) {
  simple::open_call(context, std::move(call));
}

std::uint64_t open_call(ClientContext& context, Call call) {
  const std::uint64_t number = context.client.next_call++;
  call.about = {.call = number, .watch = call.login_for_watch, .program = call.program};
  call.options = options_for(call, context.settings());
  call.phase = UnaryCall::Phase::AwaitAnswer;
  call.invoked = context.now();
  // etcdctl lists the members over a connection of its own, for which it logs in only if it must.
  const bool logs_in_later =
      !call.plan.lists_members_at.empty() && call.plan.logins != CallPlan::Logins::Once;
  call.auth.is_pending = !call.login.name.empty() && call.auth.token.empty() && !logs_in_later;
  const bool has_own_timeout =
      call.plan.timeout != Nanos(0) && (!call.auth.is_pending || deadline_covers_login(call));
  const Nanos timeout =
      has_own_timeout ? call.plan.timeout : context.settings().calls.client_timeout;
  call.deadline = call.plan.waits_forever ? kNever : context.now() + timeout.value();
  context.client.calls.put(number, std::move(call));
  context.client.open_calls.put(number, true);
  context.client.pending_work.opened.push_back(number);
  simple::send_call(context, number);
  return number;
}

void send_call(ClientContext& context, std::uint64_t number) {
  Call& call = context.call(number);
  call.asked = context.now();
  if (!call.fixed_via && !call.is_at_own_endpoint() &&
      !skip_silent(context, call.endpoints, call.via))
    return context.set_timer({TimerId::Kind::Call, number}, context.now() + kRedial.value());
  const bool is_new_process = call.program == 0 && !call.login.keeps_token;
  call.is_connecting = is_new_process && context.effects.endpoints().silent.has(call.via);
  server::CallRequest request = message_of(call, call.pending_request());
  if (call.plan.has_chosen_timeout) request.timeout = Nanos(call.deadline - context.now());
  context.send(call.via, std::move(request));
}

void on_call_answer(ClientContext& context, std::uint32_t from, const CallAnswer& answer) {
  const Call* known = context.client.calls.find(answer.call);
  // Ignore a response that arrives after the deadline or from an abandoned endpoint.
  if (known == nullptr || known->returned || known->via != from) return;
  if (context.client.timers.contains(TimerId{TimerId::Kind::Call, answer.call})) return;
  if (tries_again(context, answer.call, answer)) return;
  Call& call = context.call(answer.call);
  if (call.auth.is_pending) return logged_in(context, answer.call, answer);
  if (!answer.error || !wants_new_token(call, *answer.error))
    return go_on(context, answer.call, take_response(context, call, answer));
  if (!call.auth.token.empty()) call.auth.rejections.push_back(*answer.error);
  call.auth.is_pending = true;
  simple::send_call(context, answer.call);
}

void on_reset(ClientContext& context, std::uint32_t from, const server::ConnectionReset& reset) {
  std::vector<std::uint64_t> lost;
  for (const auto& [number, open] : context.client.open_calls) {
    if (context.client.calls.find(number)->via == from) lost.push_back(number);
  }
  for (const std::uint64_t number : lost) connection_lost(context, number, reset.refused);
  close_watch_connection(context, from);
  watches_lost(context, from);
  poll_connection_lost(context, from);
}

void time_out(ClientContext& context, std::uint64_t number) {
  const Call& call = *context.client.calls.find(number);
  CallAnswer answer{.call = number, .error = error_at_deadline(context, call), .response = {}};
  if (call.auth.is_pending && call.style.as_etcdctl)
    return login_refused(context, number, std::move(answer));
  if (call.login_for_watch != 0) move_watch(context, call.login_for_watch);
  if (call.is_at_own_endpoint()) return time_out_part(context, number, std::move(answer));
  finish(context, number, std::move(answer));
}

void wake(ClientContext& context, TimerId timer) {
  switch (timer.kind) {
    case TimerId::Kind::Call: return simple::send_call(context, timer.no);
    case TimerId::Kind::Watch:
      if (context.client.watches.find(timer.no)->awaits_ping)
        return close_silent_connection(context, timer.no);
      return simple::open_watch(context, timer.no);
    case TimerId::Kind::Program: return wake_program(context, timer.no);
    case TimerId::Kind::Ping: return;
  }
}

bool ends_unproposed(const ClientContext& context, const Call& call, const Error& error) {
  if (!retries_too_much(context)) {
    return grants_lease(call.request) && error.code == Errc::Unmapped &&
           error.detail == kContextDeadline;
  }
  return call.style.version == EtcdctlVersion::V3_4 && grants_lease(call.request) &&
         error.detail == wire_text(Errc::Timeout) &&
         context.effects.endpoints().leaderless.has(call.via);
}

std::size_t endpoint_count(const ClientContext& context,
                           const std::vector<std::uint32_t>& endpoints) {
  return endpoints.empty() ? context.client.members : endpoints.size();
}

std::uint32_t following(const ClientContext& context, const std::vector<std::uint32_t>& endpoints,
                        std::uint32_t via) {
  if (endpoints.empty()) return via % context.client.members + 1;
  const auto at = static_cast<std::size_t>(std::ranges::find(endpoints, via) - endpoints.begin());
  return endpoints[(at + 1) % endpoints.size()];
}

bool skip_silent(const ClientContext& context, const std::vector<std::uint32_t>& endpoints,
                 std::uint32_t& via) {
  if (endpoints.size() < 2) return true;
  for (std::size_t tried = 0; tried < endpoints.size(); ++tried) {
    if (!context.effects.endpoints().silent.has(via)) return true;
    via = following(context, endpoints, via);
  }
  return false;
}

}  // namespace orrery::client::simple
