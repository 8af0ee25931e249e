// Fails the calls of a Go Raft whose messages the network has lost (external_node/lost_calls.h).
#include "sim/external_node/go_raft.h"
#include "sim/external_node/lost_calls.h"
#include "sim/world.h"

namespace orrery::sim {

void World::fail_call(const server::Packet& lost, bool is_unreachable) {
  if (!external_node::is_go_raft(config_.program)) return;
  const auto call = external_node::call_lost_with(lost, is_unreachable);
  if (!call || !member(call->caller).up()) return;
  external_node::set_failure_timer(edit_member(call->caller), *call, clock_of(call->caller));
  refresh_member(call->caller);
}

void World::fail_calls_on(const server::Address& from, const server::Address& to) {
  for (const auto& [id, channel] : network_.channels()) {
    if (id.from != from || id.to != to) continue;
    for (const InFlight& message : channel.queue)
      fail_call({from, to, id.channel, message.payload}, true);
  }
}

void World::fail_calls_to(std::uint32_t dead) {
  if (!external_node::is_go_raft(config_.program)) return;
  for (const external_node::LostCall& call : external_node::unanswered_calls(member(dead))) {
    if (call.caller == dead || !member(call.caller).up()) continue;
    external_node::set_failure_timer(edit_member(call.caller), call, clock_of(call.caller));
    refresh_member(call.caller);
  }
}

}  // namespace orrery::sim
