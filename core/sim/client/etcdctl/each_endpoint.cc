// The commands that go to several endpoints in turn: `endpoint` and `defrag`, which report on each, and `move-leader`,
// which looks for the leader.
//
//   with --cluster, ask any endpoint for the list of members         take_member_list
//   for each endpoint: make a client, log in, and send the request   take_endpoint_result
//     `endpoint health` also asks for its alarms
//
//   differs: etcdctl checks the health of all endpoints at once and prints the results as they come. Orrery's checks
//            them in turn, so it takes five seconds for each one that does not answer, and prints those last.
//   from: etcd etcdctl/ctlv3/command (ep_command.go, defrag_command.go, move_leader_command.go)
#include <algorithm>
#include <utility>

#include "sim/client/etcdctl/compound_calls.h"

namespace orrery::client {
namespace {

// The members that have published a client URL, in the order of the list.
std::vector<std::uint32_t> listed_endpoints(const CallPlan& plan, const rpc::Response& response) {
  std::vector<std::uint32_t> out;
  const auto& list = get<rpc::MemberListResponse>(get<rpc::ClusterResponse>(response));
  for (const rpc::Member& member : list.members) {
    if (member.client_urls.empty()) continue;
    const auto known = std::ranges::find(plan.client_urls, member.client_urls.front());
    if (known == plan.client_urls.end()) continue;
    out.push_back(static_cast<std::uint32_t>(known - plan.client_urls.begin()) + 1);
  }
  return out;
}

bool says_it_leads(const rpc::Response& response) {
  const auto& status = get<rpc::StatusResponse>(get<rpc::MaintenanceResponse>(response));
  return status.leader == NodeId(status.header.member_id);
}

// An endpoint that has answered is unhealthy after all if it has alarms, or cannot list them. Returns its first answer.
server::CallAnswer add_alarms(CallPart& part, server::CallAnswer alarms) {
  const bool is_clear =
      !alarms.error &&
      get<rpc::AlarmResponse>(get<rpc::MaintenanceResponse>(alarms.response)).alarms.empty();
  if (is_clear) return part.answer;
  part.stage = CallPart::Stage::Alarms;
  return std::exchange(part.answer, std::move(alarms));
}

// Points the call at the next endpoint on its list. etcdctl makes a new client for each.
void turn_to_next_endpoint(ClientContext& context, Call& call) {
  if (call.process != 0) context.conn_of(call.process).connections.clear();
  call.setback.reset();
  call.asked = context.now();
  call.via = call.endpoints[call.parts.size()];
  call.auxiliary.clear();
  if (call.plan.logins == CallPlan::Logins::Once || call.login.keeps_token) {
    call.auth.is_pending = !call.login.name.empty() && call.auth.token.empty();
    return;
  }
  call.auth.is_pending = !call.login.name.empty();
  call.auth.token.clear();
}

}  // namespace

// ---- Finding the endpoints

void begin_search(Call& call) {
  if (call.plan.finds_leader) {
    call.auxiliary = {rpc::MaintenanceRequest(rpc::StatusRequest{})};
    call.via = call.endpoints.front();
    call.fixed_via = true;
  }
  if (call.plan.lists_members_at.empty()) return;
  const bool linearizable = call.style.version >= EtcdctlVersion::V3_5;
  call.auxiliary = {rpc::ClusterRequest(rpc::MemberListRequest{.linearizable = linearizable})};
  call.endpoints = call.plan.lists_members_at;
  call.via = call.endpoints.front();
}

CommandOutcome take_member_list(ClientContext& context, Call& call, server::CallAnswer answer) {
  if (answer.error) return answer;
  std::vector<std::uint32_t> members = listed_endpoints(call.plan, answer.response);
  if (!members.empty()) call.endpoints = std::move(members);
  call.plan.lists_members_at.clear();
  turn_to_next_endpoint(context, call);
  restart_deadline(context, call);
  return kSendsAnother;
}

// Only the leader can hand over its office, so `move-leader` asks each endpoint in turn whether it leads.
CommandOutcome take_leader_status(Call& call, server::CallAnswer answer) {
  if (answer.error) return answer;
  if (says_it_leads(answer.response)) {
    call.plan.finds_leader = false;
    call.auxiliary.clear();
    return kSendsAnother;
  }
  // Each endpoint counts as one attempt, however often its request was retried.
  if (call.attempts >= call.endpoints.size())
    return server::CallAnswer{answer.call, fail(Errc::NotLeader).error(), {}};
  call.via = call.endpoints[call.attempts++];
  return kSendsAnother;
}

// ---- Going to each

CommandOutcome take_endpoint_result(ClientContext& context, Call& call, server::CallAnswer answer) {
  const bool has_asked_for_alarms = !call.auxiliary.empty();
  if (has_asked_for_alarms) {
    answer = add_alarms(call.parts.back(), std::move(answer));
  } else {
    call.parts.push_back(
        {.via = call.via,
         .took = context.now() - call.asked.value(),
         .answer = answer,
         .stage = call.auth.is_pending ? CallPart::Stage::Login : CallPart::Stage::Request});
    const bool has_answered = !answer.error || answer.error->code == Errc::PermissionDenied;
    if (call.plan.checks_alarms && has_answered && !call.auth.is_pending) {
      call.auxiliary = {rpc::MaintenanceRequest(rpc::AlarmRequest{})};
      return kSendsAnother;
    }
  }
  if (call.parts.size() >= call.endpoints.size()) return answer;
  turn_to_next_endpoint(context, call);
  if (call.style.as_etcdctl || context.now() >= call.deadline) restart_deadline(context, call);
  return kSendsAnother;
}

bool survives_failed_login(const Call& call) {
  return call.is_at_own_endpoint() && call.plan.logins == CallPlan::Logins::EachOrReport;
}

void choose_endpoint_options(const Call& call, CallOptions& options) {
  const CallPlan& plan = call.plan;
  options.counts_attempts = !plan.finds_leader;
  options.logs_in_on_demand = plan.logs_in_on_demand();
  if (!call.each || !plan.lists_members_at.empty()) return;
  options.only_at = call.via;
  options.logs_in_anywhere = plan.logins == CallPlan::Logins::Once;
  // etcdctl waits until its deadline for an endpoint that is down. The console's own commands report that at once.
  options.retries = call.style.as_etcdctl || plan.has_chosen_timeout;
}

}  // namespace orrery::client
