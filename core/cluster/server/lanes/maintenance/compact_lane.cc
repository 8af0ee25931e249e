#include "server/lanes/maintenance/compact_lane.h"

#include "base/assert.h"
#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using CompactPhase = CompactLane::Phase;

void finish_compaction(Context& context) {
  VolatileState& memory = context.memory;
  CompactLane& lane = memory.compact;
  const CompactJob done = lane.jobs.front();
  lane.jobs.drop_front(1);
  lane.phase = CompactPhase::IndexPass;
  context.note("has finished the compaction at {}", done.revision);
  if (done.waiter == 0) return;
  rpc::CompactionResponse response;
  response.header.revision = memory.store.current_revision();
  wake_handler(context, done.waiter, std::nullopt, response);
}

void index_pass(Context& context) {
  CompactLane& lane = context.memory.compact;
  context.memory.store.compact_index(lane.jobs.edit(0).job);
  lane.phase = CompactPhase::Batch;
}

void batch(Context& context) {
  VolatileState& memory = context.memory;
  CompactLane& lane = memory.compact;
  acquire(memory.batch_tx, LaneKind::Compact);
  const auto limit = static_cast<std::size_t>(context.settings().compaction.batch);
  const auto result = memory.store.compact_batch(memory.backend, lane.jobs.edit(0).job, limit);
  context.note("compacts: {} rows read, {} deleted{}", result.scanned, result.deleted,
               result.done ? ", the last batch" : "");
  lane.last_batch_done = result.done;
  // A batch that deleted records must be committed. etcd also commits after every batch but the last.
  if (end_batch_tx(context, !result.done) == BatchTx::HeldForCommit) {
    lane.commit = CommitFrame{};
    lane.phase = CompactPhase::Commit;
    return;
  }
  finish_compaction(context);
}

void commit_rows(Context& context) {
  CompactLane& lane = context.memory.compact;
  if (!run_and_unlock(context, lane.commit)) return;
  if (lane.last_batch_done) {
    finish_compaction(context);
    return;
  }
  lane.due = context.now() + context.settings().compaction.sleep.value();
  lane.phase = CompactPhase::Sleep;
}

}  // namespace

std::string_view to_text(CompactLane::Phase phase) {
  switch (phase) {
    case CompactPhase::IndexPass: return "index-pass";
    case CompactPhase::Batch: return "batch";
    case CompactPhase::Commit: return "commit";
    case CompactPhase::Sleep: return "sleep";
  }
  return "";
}

Readiness compact_readiness(const ConstContext& context) {
  const CompactLane& lane = context.memory.compact;
  /// Go on only if a compaction is scheduled. Shows `context.memory.store.compact_revision()`.
  if (lane.jobs.empty()) {
    return kBlocked;
  }
  switch (lane.phase) {
    case CompactPhase::IndexPass: return kReady;
    case CompactPhase::Batch: return ready_if(batch_tx_is_free(context));
    case CompactPhase::Commit: return readiness(context, *lane.commit);
    case CompactPhase::Sleep: return ready_at(lane.due);
  }
  return kBlocked;
}

void run_compact(Context& context) {
  switch (context.memory.compact.phase) {
    case CompactPhase::IndexPass: return index_pass(context);
    case CompactPhase::Batch: return batch(context);
    case CompactPhase::Commit: return commit_rows(context);
    case CompactPhase::Sleep: context.memory.compact.phase = CompactPhase::Batch; return;
  }
}

}  // namespace orrery::server
