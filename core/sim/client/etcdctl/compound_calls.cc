#include "sim/client/etcdctl/compound_calls.h"

#include <utility>

namespace orrery::client {
namespace {

using server::CallAnswer;

// ---- `auth enable`

bool enables_auth(const rpc::Request& request) {
  return get_if<rpc::AuthEnableRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr;
}

// If `auth enable` fails for lack of the root role, creates the role, grants it to the user root and tries again.
bool goes_on_enabling(CommandState& command, const CallAnswer& answer) {
  if (!command.auxiliary.empty()) {
    const bool role_exists = answer.error && answer.error->code == Errc::RoleAlreadyExist;
    if (answer.error && !role_exists) return false;
    command.auxiliary.erase(command.auxiliary.begin());
    return true;
  }
  if (!answer.error || answer.error->code != Errc::RootRoleNotExist) return false;
  command.auxiliary = {rpc::AuthRequest(rpc::AuthRoleAddRequest{"root"}),
                       rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{"root", "root"})};
  return true;
}

// ---- `alarm disarm`

// The client lists the alarms and then deactivates each one.
bool disarms_all(const rpc::Request& request) {
  const auto* alarm = get_if<rpc::AlarmRequest>(get_if<rpc::MaintenanceRequest>(&request));
  return alarm != nullptr && alarm->action == rpc::AlarmAction::Deactivate &&
         alarm->member_id == NodeId(0) && alarm->alarm == rpc::AlarmType::None;
}

const std::vector<rpc::AlarmMember>& alarms_in(const rpc::Response& response) {
  return get<rpc::AlarmResponse>(get<rpc::MaintenanceResponse>(response)).alarms;
}

bool goes_on_disarming(CommandState& command, const CallAnswer& answer) {
  if (answer.error) return false;
  const auto& request =
      get<rpc::AlarmRequest>(get<rpc::MaintenanceRequest>(command.auxiliary.front()));
  const bool listed = request.action == rpc::AlarmAction::Get;
  command.auxiliary.erase(command.auxiliary.begin());
  for (const rpc::AlarmMember& alarm : alarms_in(answer.response)) {
    if (!listed) {
      command.alarms.push_back(alarm);
      continue;
    }
    command.auxiliary.emplace_back(rpc::MaintenanceRequest(
        rpc::AlarmRequest{rpc::AlarmAction::Deactivate, alarm.member_id, alarm.alarm}));
  }
  return !command.auxiliary.empty();
}

// ---- `user get --detail`

// The first response names the user's roles, and each later one describes one of them.
bool goes_on_getting_roles(CommandState& command, std::uint32_t via, const CallAnswer& answer) {
  if (answer.error) return false;
  command.parts.push_back({.via = via, .took = {}, .answer = answer});
  if (!command.auxiliary.empty()) {
    command.auxiliary.erase(command.auxiliary.begin());
    return !command.auxiliary.empty();
  }
  const auto& user = get<rpc::AuthUserGetResponse>(get<rpc::AuthResponse>(answer.response));
  for (const std::string& role : user.roles) {
    command.auxiliary.emplace_back(rpc::AuthRequest(rpc::AuthRoleGetRequest{role}));
  }
  return !command.auxiliary.empty();
}

// ---- Any command

// Returns true if the call needs another request before it completes: an auxiliary request, or the call itself again.
bool goes_on(Call& call, const CallAnswer& answer) {
  if (enables_auth(call.request)) return goes_on_enabling(call, answer);
  if (call.plan.gets_roles) return goes_on_getting_roles(call, call.via, answer);
  return disarms_all(call.request) && goes_on_disarming(call, answer);
}

// Reassembles a streamed snapshot. Its last chunk is the checksum of the others.
void join_chunks(const Call& call, CallAnswer& last) {
  if (call.chunks.empty() || last.error) return;
  auto& snapshot = get<rpc::SnapshotResponse>(get<rpc::MaintenanceResponse>(last.response));
  Bytes whole;
  for (const Blob& chunk : call.chunks) whole += chunk.view();
  whole += snapshot.blob.view();
  snapshot.blob = Blob(whole);
}

// Puts the command's answer together from its last response and what it has collected.
CallAnswer whole_answer(const Call& call, CallAnswer last) {
  join_chunks(call, last);
  if (!last.error && call.plan.gets_roles) last = call.parts.front().answer;
  if (!call.alarms.empty())
    last.response = rpc::MaintenanceResponse(rpc::AlarmResponse{{}, call.alarms});
  return last;
}

}  // namespace

void plan_first_request(Call& call) {
  begin_search(call);
  if (disarms_all(call.request)) call.auxiliary = {rpc::MaintenanceRequest(rpc::AlarmRequest{})};
  const bool logs_in_later =
      call.plan.logs_in_on_demand() && call.plan.logins != CallPlan::Logins::Once;
  call.auth.is_pending = !call.login.name.empty() && call.auth.token.empty() && !logs_in_later;
}

CommandOutcome take_response(ClientContext& context, Call& call, CallAnswer answer) {
  if (call.plan.finds_leader) return take_leader_status(call, std::move(answer));
  if (!call.plan.lists_members_at.empty())
    return take_member_list(context, call, std::move(answer));
  if (call.each) return take_endpoint_result(context, call, std::move(answer));
  if (goes_on(call, answer)) return kSendsAnother;
  return whole_answer(call, std::move(answer));
}

}  // namespace orrery::client
