// ExternalNodeInterface is the interface through which a simulation gets replies from external nodes (user-written Raft
// programs). A world never calls out. The code that steps it asks these callbacks between actions and performs each
// reply as an ordinary action (Reply in action.h).
//   in: external_node_reply.cc
#pragma once

#include <cstdint>

#include "base/result.h"
#include "sim/world.h"

namespace orrery::sim {

struct ExternalNodeInterface {
  // Returns the reply of the member's program to its pending event. Fails if the program cannot be started.
  using Answer = Result<Reply> (*)(void* whose, const World& world, std::uint32_t member);

  Answer answer = nullptr;  // null if external nodes cannot be started
  void* whose = nullptr;

  // requires: an event waits there
  Result<Reply> ask(const World& world, std::uint32_t member) const;
  // Obtains the replies to all pending events.
  Result<void> settle(World& world) const;
};

}  // namespace orrery::sim
