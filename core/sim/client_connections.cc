// Stands in for the handshakes and pings of the clients' gRPC connections, which the simulated network does not carry.
#include "sim/client_connections.h"

#include <vector>

#include "server/watches/stream_lanes.h"
#include "sim/world.h"

namespace orrery::sim {
namespace {

bool serves_clients(const server::Member& member) {
  return member.up() && !member.faults().paused && member.running().client_port.is_open;
}

bool is_silent_to(const World& world, const server::Member& member, std::uint32_t client) {
  if (member.up() && !serves_clients(member)) return true;
  const Network& network = world.network();
  const server::Address one = server::client_address(client);
  const server::Address other = server::member_address(member.no());
  return !network.cuts().empty() && (network.is_cut(one, other) || network.is_cut(other, one));
}

client::MemberReach reach_of(const World& world, const server::Member& member,
                             std::uint32_t client) {
  using client::MemberReach;
  const Network& network = world.network();
  const server::Address from = server::client_address(client);
  const server::Address to = server::member_address(member.no());
  MemberReach reach = MemberReach::Serving;
  if (!member.up() || network.is_reset({from, to, server::Channel::Calls, {}})) {
    reach = MemberReach::Refusing;
  } else if (!serves_clients(member)) {
    reach = MemberReach::Stalled;
  }
  if (network.is_cut(from, to) || network.is_silent(to, from)) return MemberReach::Unreachable;
  if (!network.is_cut(to, from)) return reach;
  return reach == MemberReach::Serving ? MemberReach::Mute : MemberReach::Unreachable;
}

}  // namespace

client::ClientKind World::client_kind() const {
  const bool is_simple =
      !config_.program.empty() || server::clients_lack_connections(config_.settings.model());
  return is_simple ? client::ClientKind::Simple : client::ClientKind::ClientV3;
}

server::Effects World::client_step(const ActionContext& effects, std::uint32_t client) const {
  server::Effects out = effects.step(*this);
  // External nodes exchange datagrams, without connections.
  if (server::clients_ignore_silence(config_.settings.model()) || !config_.program.empty())
    return out;
  server::EndpointStates states;
  states.release = config_.release();
  for (const auto& member : members_) {
    if (is_silent_to(*this, *member, client)) states.silent.add(member->no());
    if (!member->up()) {
      states.down.add(member->no());
    } else if (server::has_lost_leader(member->running())) {
      states.leaderless.add(member->no());
    }
  }
  out.see_endpoints(states);
  return out;
}

client::Reachability World::reachability(std::uint32_t client) const {
  client::Reachability out;
  for (const auto& member : members_) out.set(member->no(), reach_of(*this, *member, client));
  return out;
}

std::uint64_t endpoint_state(const server::Member& member) {
  if (!serves_clients(member)) return member.up() ? 1 : 0;
  return server::has_lost_leader(member.running()) ? 2 : 3;
}

std::uint64_t World::endpoint_summary() const {
  std::uint64_t out = 0;
  for (const auto& member : members_) out = out * 5 + endpoint_state(*member);
  return out;
}

void World::announce_endpoints(ActionContext& effects) {
  std::vector<std::uint32_t> listening;
  for (const auto& [no, client] : clients_) {
    if (client->follows_endpoints()) listening.push_back(no);
  }
  for (const std::uint32_t no : listening) {
    server::Effects client_effects = client_step(effects, no);
    edit_client(no).endpoints_changed(client_effects, reachability(no));
    do_client_work(effects, client_effects, no);
  }
}

void World::withdraw_request(std::uint32_t client, std::uint32_t member, std::uint64_t call) {
  const ChannelId id{server::client_address(client), server::member_address(member),
                     server::Channel::Calls};
  const ChannelState* channel = network_.channels().find(id);
  if (channel == nullptr) return;
  for (const InFlight& message : channel->queue) {
    const auto* request = get_if<server::CallRequest>(&message.payload);
    if (request == nullptr || request->call != call) continue;
    const MessageId withdrawn{id.from, id.to, id.channel, message.number};
    unschedule_head(id);
    (void)network_.take(withdrawn);
    return schedule_head(id);
  }
}

}  // namespace orrery::sim
