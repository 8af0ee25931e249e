#include "sim/client/etcdctl/command.h"

#include <algorithm>
#include <utility>

#include "sim/client/client.h"
#include "sim/client/connections/unary_call.h"
#include "sim/client/etcdctl/compound_calls.h"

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

// The simple client has no connection that retransmits or breaks, so only a deadline ends a request that was lost.
bool can_wait_forever(ClientKind kind, const server::Settings& settings) {
  if (server::clients_invent_deadlines(settings.model())) return false;
  return kind == ClientKind::ClientV3;
}

void choose_deadline(Call& call, ClientKind kind, const server::Settings& settings) {
  CallPlan& plan = call.plan;
  if (!plan.has_chosen_timeout) plan.timeout = {};
  // A client that keeps its token is a program, and has a timeout for each of its calls.
  if (call.login.keeps_token) return;
  if (!has_no_timeout(call)) {
    plan.timeout_covers_login = !call.login.name.empty() && !makes_client_first(call);
  } else if (can_wait_forever(kind, settings)) {
    plan.waits_forever = true;
  } else {
    plan.timeout = std::max(plan.timeout, kSilenceLimit);
  }
}

Call call_for(const BeginCall& command, ClientKind kind, const server::Settings& settings) {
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
  if (!server::clients_approximate_etcdctl(settings.model())) choose_deadline(call, kind, settings);
  return call;
}

}  // namespace

void Client::begin(ClientContext& context, const BeginCall& command) {
  Call call = call_for(command, context.client.kind, context.settings());
  call.auth.token = kept_token(context, command.login);
  plan_first_request(call);
  call.auth.is_first = call.auth.is_pending && !call.login.keeps_token;
  context.library.open_call(context, std::move(call));
}

std::optional<Nanos> timeout_of(const BeginCall& command, const server::Settings& settings) {
  const CallPlan plan = call_for(command, ClientKind::ClientV3, settings).plan;
  if (plan.waits_forever) return std::nullopt;
  return plan.timeout != Nanos(0) ? plan.timeout : settings.calls.client_timeout;
}

// Only `endpoint` and `defrag` can skip the wait, and only if they do not stand for etcdctl. They then report at once
// that an endpoint is down, where etcdctl would wait for its deadline.
bool waits_for_ready(const Call& call) {
  return !call.is_at_own_endpoint() || call.style.as_etcdctl || call.plan.has_chosen_timeout;
}

bool survives_failed_login(const Call& call) {
  return call.is_at_own_endpoint() && call.plan.logins == CallPlan::Logins::EachOrReport;
}

bool blames_login_for_deadline(const Call& call) {
  return call.style.as_etcdctl;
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
