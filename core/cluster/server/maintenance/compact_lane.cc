#include "server/maintenance/compact_lane.h"

#include "server/context.h"

namespace orrery::server {
namespace {

using CompactPhase = CompactLane::Phase;

// Takes the job off the queue, and answers its client if that is still waiting.
CompactPhase finish_compaction(Context& context, CompactLane& lane) {
  const CompactJob done = lane.jobs.front();
  lane.jobs.drop_front(1);
  context.note("has finished the compaction at {}", done.revision);
  if (done.waiter != 0) {
    rpc::CompactionResponse response;
    response.header.revision = context.memory.store.current_revision();
    wake_handler(context, done.waiter, std::nullopt, response);
  }
  return CompactPhase::IndexPass;
}

}  // namespace

CompactPhase compact_loop(Context& context, CompactLane& lane) {
  VolatileState& memory = context.memory;
  switch (lane.phase) {
    case CompactPhase::IndexPass:  // waits for a job
      memory.store.compact_index(lane.jobs.edit(0).job);
      return CompactPhase::Batch;

    case CompactPhase::Batch: {  // waits for the batch tx lock
      acquire(memory.batch_tx, LaneKind::Compact);
      const auto limit = static_cast<std::size_t>(context.settings().compaction.batch);
      const auto batch = memory.store.compact_batch(memory.backend, lane.jobs.edit(0).job, limit);
      context.note("compacts: {} rows read, {} deleted{}", batch.scanned, batch.deleted,
                   batch.done ? ", the last batch" : "");
      lane.last_batch_done = batch.done;
      // etcd forces a commit after every batch but the last. That one is committed now only if it deleted something.
      const bool forces_commit = !batch.done;
      if (end_batch_tx(context, forces_commit) == BatchTx::Released) {
        return finish_compaction(context, lane);
      }
      lane.commit = CommitFrame{};
      return CompactPhase::Commit;
    }

    // A commit has phases of its own (backend_commit.h), so we stay here until its last.
    case CompactPhase::Commit:  // waits for the disk
      if (!run_and_unlock(context, lane.commit)) return CompactPhase::Commit;
      if (lane.last_batch_done) return finish_compaction(context, lane);
      lane.due = context.now() + context.settings().compaction.sleep.value();
      return CompactPhase::Sleep;

    // Without the pause we could take the lock again at once, and starve the writes.
    case CompactPhase::Sleep:  // waits until lane.due
      return CompactPhase::Batch;
  }
  return lane.phase;
}

// Tells the scheduler whether what the next phase waits for has happened.
Readiness compact_readiness(const ConstContext& context) {
  const CompactLane& lane = context.memory.compact;
  /// Go on only if a compaction is scheduled.
  if (lane.jobs.empty()) return kBlocked;
  switch (lane.phase) {
    case CompactPhase::IndexPass: return kReady;
    case CompactPhase::Batch: return ready_if(batch_tx_is_free(context));
    case CompactPhase::Commit: return readiness(context, *lane.commit);
    case CompactPhase::Sleep: return ready_at(lane.due);
  }
  return kBlocked;
}

std::string_view to_text(CompactLane::Phase phase) {
  switch (phase) {
    case CompactPhase::IndexPass: return "index-pass";
    case CompactPhase::Batch: return "batch";
    case CompactPhase::Commit: return "commit";
    case CompactPhase::Sleep: return "sleep";
  }
  return "";
}

}  // namespace orrery::server
