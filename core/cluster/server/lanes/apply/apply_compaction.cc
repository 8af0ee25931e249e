// Applies a compaction request. That only moves the compaction revision. The compact lane deletes the records later.
//   from: etcd server/etcdserver/apply/apply.go (Compaction)
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

ApplyPhase plan_compaction(ApplyLane& lane) {
  lane.work = ApplyLane::Work::Operations;
  lane.schedules_compaction = true;
  return ApplyPhase::TakeTx;
}

void schedule_compaction(Context& context) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  const auto& request = get<rpc::CompactionRequest>(lane.request.request);
  const auto job = memory.store.schedule_compaction(memory.backend, request.revision);
  if (!job) {
    lane.error = job.error();
  } else {
    memory.compact.jobs.push_back({.revision = request.revision,
                                   .waiter = request.physical ? lane.request_id : 0,
                                   .job = *job});
  }
  rpc::CompactionResponse response;
  response.header.revision = memory.store.current_revision();
  lane.response = response;
}

bool is_answered_by_compact_lane(const ApplyLane& lane) {
  return lane.schedules_compaction && !lane.error &&
         get<rpc::CompactionRequest>(lane.request.request).physical;
}

}  // namespace orrery::server
