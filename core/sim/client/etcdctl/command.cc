#include "sim/client/etcdctl/command.h"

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

}  // namespace

void Client::begin(ClientContext& context, const BeginCall& command) {
  Call call;
  call.line = command.line;
  call.request = command.request;
  call.fixed_via = command.via != 0;
  call.endpoints = command.endpoints;
  call.each = command.each;
  call.via = command.via;
  if (!call.fixed_via) call.via = call.endpoints.empty() ? 1 : call.endpoints.front();
  call.login = command.login;
  call.auth.token = kept_token(context, command.login);
  call.style = command.style;
  call.plan = command.plan;
  call.plan.is_stream =
      call.style.as_etcdctl && is_request_of<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(call);
  plan_first_request(call);
  call.auth.is_first = call.auth.is_pending && !call.login.keeps_token;
  context.library.open_call(context, std::move(call));
}

// A plain command that reports on each endpoint names one that is down at once. etcdctl would wait for its deadline.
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
  if (promotes && call.style.as_etcdctl && waits_for_leader) return fail(Errc::NoLeader).value();
  return deadline_exceeded(context);
}

}  // namespace orrery::client
