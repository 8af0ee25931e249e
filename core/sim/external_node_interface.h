// ExternalNodeInterface is the interface through which a simulation gets replies from external nodes (user-written Raft
// programs). A world never calls out. The code that steps it asks these callbacks between actions and performs each
// reply as an ordinary action (Reply in action.h).
//   in: external_node_reply.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "sim/world.h"

namespace orrery::sim {

struct ExternalNodeInterface {
  // Returns the reply of the member's program to its pending event. Fails if the program cannot be started.
  // Empty if external nodes cannot be started.
  std::function<Result<Reply>(const World& world, std::uint32_t member)> answer = {};

  // Sends the member's answered events from index `from` on to a second copy of the program, with tracing on, and
  // returns its replies; fewer if it ends. With `from` 0 that copy starts afresh, and otherwise it continues from the
  // last call. If there are no such events, it starts nothing and only takes note of what the programs have read.
  // Empty if programs cannot be traced.
  std::function<Result<std::vector<std::string>>(const World& world, std::uint32_t member,
                                                 std::size_t from)>
      trace = {};
  // Ends all processes, so that the next request starts the program as its files are then. May be empty.
  std::function<void()> restart = {};

  // Restarts in order to repeat a run. A variable or file that the run has read, and that is now gone, keeps its value.
  void restart_for(const World& recorded) const;
  // requires: an event waits there
  Result<Reply> ask(const World& world, std::uint32_t member) const;
  // Obtains the replies to all pending events.
  Result<void> settle(World& world) const;
};

// The `seed` in the member's last start event.
std::uint32_t start_seed(const World& world, std::uint32_t member);
// One of the member's events since its last start, as its program must receive it. This adds `seed` and `trace` to the
// start event. The world leaves them out, because its events are part of the digests in saved runs.
std::string wire_event(const World& world, std::uint32_t member, std::size_t index,
                       bool is_traced = false);

}  // namespace orrery::sim
