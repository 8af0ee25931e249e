// Finds the causes of steps of external node programs. core/debugger/why/handler_rules.h finds their mistakes.
#include "server/simulator/external_node_state.h"
#include "why/steps/causal_chain.h"

namespace orrery::narration {

// The cause of a program's response is the step that delivered the event.
std::size_t CausalChain::of_reply(std::size_t position, std::uint32_t member) {
  const server::ProgramState* program = at(position - 1).member(member).program();
  if (program == nullptr || !program->awaits_answer()) return 0;
  const std::uint64_t number = program->next_number();
  return past_.since(position - 1, [&](const sim::World& world) {
    const server::ProgramState* then = world.member(member).program();
    return then != nullptr && then->event_count >= number;
  });
}

// The cause of a timer or a disk write is the response that last scheduled it.
std::size_t CausalChain::of_program_lane(std::size_t position, const sim::RunLane& run) {
  return past_.lately(position - 1, [&](const sim::World& world) {
    const server::Slot* slot = world.member(run.member).find_slot(run.lane);
    const server::Slot* now = at(position - 1).member(run.member).find_slot(run.lane);
    return slot != nullptr && now != nullptr && *slot == *now;
  });
}

}  // namespace orrery::narration
