// Fails the calls of a Go Raft as the course's network does. A call has no timeout: it fails only if its request
// or reply is lost, after a delay that depends on the cause. The simulator sets a timer of the caller for that moment.
//   from: MIT 6.5840, labrpc/labrpc.go (processReq)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/external_node/node.h"

namespace orrery::external_node {

struct LostCall {
  std::uint32_t caller = 0;
  std::uint32_t callee = 0;
  std::string method;
  std::string id;
  std::uint64_t max_delay = 0;  // units: milliseconds
};

// Returns the call that fails with this packet. `is_unreachable` means a cut link or a member that is down.
std::optional<LostCall> call_lost_with(const server::Packet& packet, bool is_unreachable);
// Returns the calls that a member had received but not answered when it stopped.
std::vector<LostCall> unanswered_calls(const server::Member& callee);

// requires: the caller is up, and `now` is on its clock
void set_failure_timer(server::Member& caller, const LostCall& call, Nanos now);

}  // namespace orrery::external_node
