// Programs: how a world whose members are played by somebody's programs gets their answers.
//   used by: whoever cranks: console, story (looks ahead), hunt, gui    uses: world.h    in: external_node_reply.cc
//   ideas:   a world never calls anybody. Whoever owns the processes hands over this pair, and lets them answer between
//            two actions; an answer is an action like any other (action.h: Reply).
#pragma once

#include <cstdint>

#include "base/result.h"
#include "sim/world.h"

namespace orrery::sim {

struct Programs {
  // What the member's program says to the event that waits there. Errors: it can't be started.
  using Answer = Result<Reply> (*)(void* whose, const World& world, std::uint32_t member);

  Answer answer = nullptr;  // null = nobody starts programs here
  void* whose = nullptr;

  // requires: an event waits there
  Result<Reply> ask(const World& world, std::uint32_t member) const;
  // All that wait are answered.
  Result<void> settle(World& world) const;
};

}  // namespace orrery::sim
