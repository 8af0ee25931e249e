// Removes the client of a closed connection from the World, so that a long-running server does not grow with every
// caller.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "sim/world.h"

namespace orrery::sim {
namespace {

std::array<ChannelId, 2> channels_between(std::uint32_t client, std::uint32_t member) {
  const server::Address one = server::client_address(client);
  const server::Address other = server::member_address(member);
  return {{{one, other, server::Channel::Calls}, {other, one, server::Channel::Calls}}};
}

// Whether the client has no state to keep. One that the user has typed commands for is kept for inspection.
bool has_nothing(const client::Client& client) {
  return client.external_clients().calls().empty() && client.external_clients().streams().empty() &&
         client.calls().empty() && client.watches().empty() && client.polls().empty() &&
         client.programs().empty();
}

bool works_for(const server::Member& member, std::uint32_t client) {
  const auto is_its = [&](const auto& lane) {
    return lane.second.client == server::client_address(client);
  };
  return member.up() && (std::ranges::any_of(member.running().handlers, is_its) ||
                         std::ranges::any_of(member.running().streams, is_its));
}

}  // namespace

bool World::can_leave(std::uint32_t client) const {
  const auto* found = clients_.find(client);
  if (found == nullptr || !has_nothing(**found)) return false;
  for (std::uint32_t no = 1; no <= member_count(); ++no) {
    if (works_for(member(no), client)) return false;
    for (const ChannelId& id : channels_between(client, no)) {
      if (network_.front(id) != nullptr) return false;
    }
  }
  return true;
}

Result<void> World::leave(std::uint32_t client) {
  if (!can_leave(client)) {
    return fail(
        Errc::InvalidState,
        text("c{} cannot disconnect: it does not exist, or has a request in progress", client));
  }
  clients_.erase(client);
  for (std::uint32_t no = 1; no <= member_count(); ++no) {
    for (const ChannelId& id : channels_between(client, no)) network_.forget(id);
  }
  return {};
}

}  // namespace orrery::sim
