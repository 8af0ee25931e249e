#include "sim/invariants/index_order.h"

#include "base/text.h"

namespace orrery::invariants {

Violations order_violations(const sim::World& world) {
  Violations out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    const server::VolatileState& memory = world.member(no).running();
    const raft::Log& log = memory.raft.log();
    if (memory.applied <= log.committed() && log.committed() <= log.last_index() &&
        memory.consistent_on_disk <= memory.consistent) {
      continue;
    }
    out.push_back(
        {"OrderOfProgress",
         text("n{} has applied index {}, commit index {} and last index {}; its "
              "consistent index is {} on disk and {} in memory",
              no, memory.applied.value(), log.committed().value(), log.last_index().value(),
              memory.consistent_on_disk.value(), memory.consistent.value()),
         {.members = {no}}});
  }
  return out;
}

}  // namespace orrery::invariants
