#include "serve/server/open_client_calls.h"

#include <algorithm>
#include <utility>

#include "script/requests/password_hashing.h"
#include "sim/world_lookups.h"

namespace orrery::net {

namespace {

bool lacks_leader(const Caller& caller, const sim::World& world) {
  if (!caller.needs_leader || caller.member > world.member_count()) return false;
  const server::VolatileState* memory = sim::find_running(world, caller.member);
  return memory == nullptr || memory->raft.leader() == NodeId(0);
}

// A learner has no streams but for snapshots.
bool is_learner(const Caller& caller, const sim::World& world) {
  const server::VolatileState* memory = sim::find_running(world, caller.member);
  return memory != nullptr && memory->membership.is_learner(world.member(caller.member).id());
}

}  // namespace

CallTable::MaybeAction CallTable::action_for(const RpcEvent& event, const sim::World& world) {
  return visit([&](const auto& held) { return on(held, world); }, event);
}

CallTable::MaybeAction CallTable::on(const RpcRequest& call, const sim::World& world) {
  if (lacks_leader(call.caller, world)) return fail(Errc::NoLeader);
  if (call.caller.is_member && world.config().settings.members.others_outside) {
    own_.insert(call.call_id);
    server::CallRequest request{.call = call.call_id, .request = call.request, .token = {}};
    return sim::Arrive{.sender = NodeId(0),
                       .member = call.caller.member,
                       .channel = server::Channel::Calls,
                       .payload = CopyOnWrite<server::Payload>(std::move(request))};
  }
  auto request = script::without_passwords(call.request, world);
  if (!request) return fail(request.error());
  const std::uint32_t client = client_for(call.call_id, call.caller, world);
  client::ExternalClientRequest ask{.ticket = call.call_id,
                                    .via = call.caller.member,
                                    .request = std::move(*request),
                                    .token = call.caller.token};
  return sim::Submit{.client = client, .command = client::ExternalClientCommand(std::move(ask))};
}

CallTable::MaybeAction CallTable::on(const RpcWatchRequest& call, const sim::World& world) {
  const bool is_new = !client_by_call_.contains(call.call_id);
  if (is_new && is_learner(call.caller, world)) return fail(Errc::NotForLearner);
  if (is_new && lacks_leader(call.caller, world)) return fail(Errc::NoLeader);
  const std::uint32_t client = client_for(call.call_id, call.caller, world);
  client::ExternalClientWatch watch{.ticket = call.call_id,
                                    .via = call.caller.member,
                                    .request = call.request,
                                    .token = call.caller.token};
  return sim::Submit{.client = client, .command = client::ExternalClientCommand(std::move(watch))};
}

CallTable::MaybeAction CallTable::on(const RpcBytesRead& read_bytes, const sim::World& /*world*/) {
  const std::uint32_t client = client_of(read_bytes.call_id);
  if (client == 0) return std::nullopt;
  const client::ExternalClientRead read{.ticket = read_bytes.call_id, .bytes = read_bytes.bytes};
  return sim::Submit{.client = client, .command = client::ExternalClientCommand(read)};
}

CallTable::MaybeAction CallTable::on(const RpcCancelled& cancelled, const sim::World& /*world*/) {
  own_.erase(cancelled.call_id);
  const std::uint32_t client = client_of(cancelled.call_id);
  if (client == 0) return std::nullopt;
  client_by_call_.erase(cancelled.call_id);
  return sim::Submit{.client = client,
                     .command = client::ExternalClientCommand(
                         client::ExternalClientEnd{.ticket = cancelled.call_id})};
}

std::optional<client::ExternalClientResponse> CallTable::own_answer(const server::Packet& packet) {
  const auto* answer = get_if<server::CallAnswer>(&packet.payload);
  if (answer == nullptr || own_.erase(answer->call) == 0) return std::nullopt;
  return client::ExternalClientResponse{
      .ticket = answer->call, .what = answer->response, .error = answer->error};
}

void CallTable::on_response(const client::ExternalClientResponse& response) {
  if (response.is_last) client_by_call_.erase(response.ticket);
}

std::uint32_t CallTable::client_of(CallId call_id) const {
  const auto found = client_by_call_.find(call_id);
  return found == client_by_call_.end() ? 0 : found->second;
}

std::uint32_t CallTable::client_for(CallId call_id, const Caller& caller, const sim::World& world) {
  Connection& connection = connections_[caller.peer];
  if (connection.client == 0) {
    // The run may already have external clients from before this server started.
    if (const auto* last = world.clients().last()) next_ = std::max(next_, last->first + 1);
    next_ = std::max(next_, kFirstExternalClientId);
    connection.client = next_++;
    if (caller.presence) connection.presence = caller.presence;
    has_newcomer_ = true;
  }
  client_by_call_.emplace(call_id, connection.client);
  return connection.client;
}

// A client with messages still in flight is reconsidered when the next connection arrives.
std::vector<sim::Action> CallTable::departures(const sim::World& world) {
  std::vector<sim::Action> out;
  if (!std::exchange(has_newcomer_, false)) return out;
  std::erase_if(connections_, [&](const auto& entry) {
    const auto& [no, presence] = entry.second;
    if (!presence || !presence->expired()) return false;
    if (!world.can_leave(no)) return !world.clients().contains(no);
    out.emplace_back(sim::Submit{
        .client = no, .command = client::ExternalClientCommand(client::ExternalClientLeft{})});
    return true;
  });
  return out;
}

}  // namespace orrery::net
