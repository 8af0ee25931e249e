// Applies a compaction request. It comes through the log like any write, so that all members give up the same history.
// Applying it deletes nothing: it moves the compaction revision, and leaves a job for the compact lane.
//   from: etcd server/etcdserver/apply/apply.go (Compaction)
#include "server/writes/apply_parts.h"

namespace orrery::server {

// No key changes, so there are no watchers to tell. But we write a note to the backend, and need its lock.
ApplyPhase plan_compaction(ApplyLane& lane, const rpc::InternalRequest& entry) {
  lane.work = CompactionWork{entry};
  return ApplyPhase::TakeTx;
}

// The apply loop commits the note before it releases the lock, so it is on disk before the job can delete a record.
void schedule_compaction(Context& context, const CompactionWork& work) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  const auto& request = get<rpc::CompactionRequest>(work.entry.request);
  const auto job = memory.store.schedule_compaction(memory.backend, request.revision);
  if (job) {
    // A client that asks for a physical compaction wants no answer until the records are gone.
    const std::uint64_t waiter = request.physical ? lane.request_id : 0;
    memory.compact.jobs.push_back({.revision = request.revision, .waiter = waiter, .job = *job});
  } else {
    lane.error = job.error();
  }
  rpc::CompactionResponse response;
  response.header.revision = memory.store.current_revision();
  lane.response = response;
}

bool is_answered_by_compact_lane(const ApplyLane& lane) {
  const auto* work = get_if<CompactionWork>(&lane.work);
  return work != nullptr && !lane.error &&
         get<rpc::CompactionRequest>(work->entry.request).physical;
}

}  // namespace orrery::server
