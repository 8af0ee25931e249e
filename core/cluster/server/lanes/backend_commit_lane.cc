#include "server/lanes/backend_commit_lane.h"

#include "base/assert.h"
#include "server/context.h"

namespace orrery::server {

Readiness commit_readiness(const ConstContext& context) {
  const CommitLane& lane = context.memory.commit;
  if (lane.commit) return readiness(context, *lane.commit);
  // A tick with nothing to commit has no effect, so it is not simulated.
  /// Go on only if changes are pending in the batch.
  if (context.memory.backend.pending() <= 0) {
    return kBlocked;
  }
  if (!batch_tx_is_free(context)) return kBlocked;
  return ready_at(lane.next);
}

void run_commit(Context& context) {
  CommitLane& lane = context.memory.commit;
  if (!lane.commit) {
    acquire(context.memory.batch_tx, LaneKind::Commit);
    lane.commit = CommitFrame{};
  }
  if (!run_and_unlock(context, lane.commit)) return;
  lane.next = next_tick_after(context.now(), context.settings().store.commit_interval);
}

}  // namespace orrery::server
