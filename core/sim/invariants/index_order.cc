#include "sim/invariants/index_order.h"

#include "base/text.h"

namespace orrery::checks {

Violations order_violations(const sim::World& world) {
  Violations out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    const server::VolatileState& run = world.member(no).running();
    const raft::Log& log = run.raft.log();
    if (run.applied <= log.committed() && log.committed() <= log.last_index() &&
        run.consistent_on_disk <= run.consistent) {
      continue;
    }
    out.push_back({"OrderOfProgress",
                   text("n{} has applied {}, committed {} and logged {}; its file's consistent "
                        "index is {}, memory's {}",
                        no, run.applied.value(), log.committed().value(), log.last_index().value(),
                        run.consistent_on_disk.value(), run.consistent.value())});
  }
  return out;
}

}  // namespace orrery::checks
