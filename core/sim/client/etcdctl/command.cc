// A command's deadline and its other options, then its beginning, and last what it does with a result.
#include "sim/client/etcdctl/command.h"

#include <algorithm>
#include <utility>

#include "compat/correction_table.h"
#include "sim/client/etcdctl/compound_calls.h"
#include "sim/client/open_calls.h"
#include "sim/client/simple/simple_client.h"

namespace orrery::client {
namespace {

template <class Request, class Service>
bool is_request_of(const Call& call) {
  return get_if<Request>(get_if<Service>(&call.request)) != nullptr;
}

// ---- Which command has which deadline. It is the same from 3.4 to 3.7.

bool is_about_users_or_roles(const Call& call) {
  return holds_alternative<rpc::AuthRequest>(call.request) &&
         !is_request_of<rpc::AuthEnableRequest, rpc::AuthRequest>(call) &&
         !is_request_of<rpc::AuthDisableRequest, rpc::AuthRequest>(call) &&
         !is_request_of<rpc::AuthStatusRequest, rpc::AuthRequest>(call) &&
         !is_request_of<rpc::AuthenticateRequest, rpc::AuthRequest>(call);
}

// These ignore --command-timeout, except that `snapshot save` obeys it if it is given.
bool has_no_timeout(const Call& call) {
  if (is_request_of<rpc::SnapshotRequest, rpc::MaintenanceRequest>(call))
    return !call.plan.has_chosen_timeout;
  if (holds_alternative<rpc::TxnRequest>(call.request)) return call.style.as_etcdctl;
  return call.plan.is_stream || is_about_users_or_roles(call) ||
         is_request_of<rpc::LeaseTimeToLiveRequest, rpc::LeaseRequest>(call) ||
         is_request_of<rpc::LeaseLeasesRequest, rpc::LeaseRequest>(call);
}

// Most commands start their clock first, and then make their client, which logs in.
bool makes_client_first(const Call& call) {
  return call.each || holds_alternative<rpc::CompactionRequest>(call.request) ||
         is_request_of<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(call);
}

// What a deadline depends on, besides the command. It can be asked for outside a step, too.
struct DeadlineRules {
  ClientKind kind = ClientKind::ClientV3;
  std::uint32_t model = 0;

  bool has_correction(Correction correction) const { return server::model_has(model, correction); }
};

// The simple client has no connection that retransmits or breaks, so only a deadline ends a request that was lost.
bool can_wait_forever(const DeadlineRules& rules) {
  if (!rules.has_correction(Correction::CommandsMayWaitForever)) return false;
  return rules.kind == ClientKind::ClientV3;
}

void choose_deadline(Call& call, const DeadlineRules& rules) {
  if (!rules.has_correction(Correction::CommandsHaveEtcdctlDeadlines)) return;
  CallPlan& plan = call.plan;
  if (!plan.has_chosen_timeout) plan.timeout = {};
  // A client that keeps its token is a program, and has a timeout for each of its calls.
  if (call.login.keeps_token) return;
  if (!has_no_timeout(call)) {
    plan.timeout_covers_login = !call.login.name.empty() && !makes_client_first(call);
  } else if (can_wait_forever(rules)) {
    plan.waits_forever = true;
  } else {
    plan.timeout = std::max(plan.timeout, kSilenceLimit);
  }
}

// ---- The beginning

Call call_for(const BeginCall& command, const DeadlineRules& rules) {
  Call call;
  call.line = command.line;
  call.request = command.request;
  call.fixed_via = command.via != 0;
  call.endpoints = command.endpoints;
  call.each = command.each;
  call.via = command.via;
  if (!call.fixed_via) call.via = call.endpoints.empty() ? 1 : call.endpoints.front();
  call.login = command.login;
  call.style = command.style;
  call.plan = command.plan;
  call.plan.is_stream =
      call.style.as_etcdctl && is_request_of<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(call);
  choose_deadline(call, rules);
  return call;
}

// Each command is a process of its own, and knows nothing of what earlier ones have found out about the members.
std::uint64_t start_etcdctl(ClientContext& context, const Call& call) {
  ClientConn conn = conn_for(context, call.fixed_via ? call.via : 0, call.endpoints);
  conn.pings = true;
  if (call.fixed_via || call.is_at_own_endpoint()) conn.avoids_silent_members = false;
  return start_process(context, std::move(conn));
}

// ---- A result

// etcdctl exits if it cannot log in. Only `endpoint health` reports that for one endpoint, and goes on to the next.
CommandOutcome take_failed_login(ClientContext& context, Call& call, server::CallAnswer answer) {
  if (survives_failed_login(call)) return take_endpoint_result(context, call, std::move(answer));
  mark_login_failed(call);
  return answer;
}

// A command that does not retry reports a member that is down at once, with the error that the wait would have led to.
bool has_found_member_down(const Call& call, const CallResult& result) {
  const std::optional<Error>& error = result.answer.error;
  return !call.options.retries && error && error->code == Errc::Unavailable;
}

// Returns the answer with which the command ends, or nothing if it sends another request. A put that has succeeded
// passes the two tests for failures, and take_response returns its answer.
CommandOutcome take_result(ClientContext& context, Call& call, CallResult result) {
  server::CallAnswer& answer = result.answer;
  if (has_found_member_down(call, result))
    return take_endpoint_result(context, call, {answer.call, deadline_exceeded(context), {}});
  if (is_failed_login(call, result)) return take_failed_login(context, call, std::move(answer));
  if (!result.has_timed_out) return take_response(context, call, std::move(answer));
  // Each endpoint has a deadline of its own. Any other deadline ends the command.
  if (call.is_at_own_endpoint()) return take_endpoint_result(context, call, std::move(answer));
  return std::move(answer);
}

}  // namespace

// ---- The command

void begin_command(ClientContext& context, const BeginCall& command) {
  Call call = call_for(command, {context.client.kind, context.settings().model()});
  call.auth.token = kept_token(context, command.login);
  plan_first_request(call);
  call.auth.is_first = call.auth.is_pending && !call.login.keeps_token;
  if (context.is_simple()) return simple::begin_command(context, std::move(call));
  call.options = options_for(call, context.settings());
  call.process = start_etcdctl(context, call);
  open_call(context, std::move(call));
}

void on_command_result(ClientContext& context, std::uint64_t number, CallResult result) {
  Call& call = context.call(number);
  CommandOutcome outcome = take_result(context, call, std::move(result));
  if (outcome) return end_call(context, number, std::move(*outcome));
  call.options = options_for(call, context.settings());
  send_next_request(context, number);
}

// ---- Its options

CallOptions options_for(const Call& call, const server::Settings& settings) {
  const CallPlan& plan = call.plan;
  CallOptions options;
  if (!plan.waits_forever)
    options.timeout = plan.timeout != Nanos(0) ? plan.timeout : settings.calls.client_timeout;
  options.timeout_covers_login = plan.timeout_covers_login;
  options.sends_timeout = plan.has_chosen_timeout;
  options.is_stream = plan.is_stream;
  if (call.fixed_via) options.only_at = call.via;
  choose_endpoint_options(call, options);
  return options;
}

std::optional<Nanos> timeout_of(const BeginCall& command, const server::Settings& settings) {
  return options_for(call_for(command, {ClientKind::ClientV3, settings.model()}), settings).timeout;
}

Error error_at_deadline(const ClientContext& context, const Call& call) {
  const bool promotes = is_request_of<rpc::MemberPromoteRequest, rpc::ClusterRequest>(call);
  const server::EndpointStates& endpoints = context.effects.endpoints();
  const bool waits_for_leader = !call.auth.is_pending && endpoints.leaderless.has(call.via) &&
                                !endpoints.silent.has(call.via);
  if (promotes && call.style.as_etcdctl && waits_for_leader) return fail(Errc::NoLeader).error();
  return deadline_exceeded(context);
}

}  // namespace orrery::client
