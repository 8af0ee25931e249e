#include "server/maintenance/compactor_lane.h"

#include <algorithm>

#include "server/context.h"

namespace orrery::server {
namespace {

constexpr Nanos kRevisionInterval = seconds(300);
constexpr std::int64_t kSamples = 10;  // per retention period, or per hour if that is shorter

Nanos compact_interval(Nanos period) {
  return std::min(period, seconds(3600));
}

void ask(Context& context, std::int64_t revision) {
  CompactorLane& lane = context.memory.compactor;
  if (revision <= 0 || revision <= lane.compacted) return;
  lane.compacted = revision;
  begin_own_call(context, rpc::CompactionRequest{.revision = revision, .physical = false});
}

// Samples the current revision. Once the samples span a whole retention period, it compacts to the oldest.
void periodic(Context& context) {
  CompactorLane& lane = context.memory.compactor;
  const Nanos period = context.settings().compaction.every;
  const Nanos interval = compact_interval(period);
  const Nanos sample = Nanos(interval.value() / kSamples);
  const auto kept = static_cast<std::size_t>(period.value() / sample.value() + 1);
  const Nanos now = context.now();
  lane.next = now + sample.value();
  lane.revisions.push_back(context.memory.store.current_revision());
  if (lane.revisions.size() > kept) lane.revisions.drop_front(lane.revisions.size() - kept);
  /// Go on only if this member leads.
  if (!is_leader(context.memory)) return;
  /// Go on only if revisions have been sampled for a whole retention period, and the next compaction is due.
  if (lane.revisions.size() != kept || now - lane.last < interval.value()) return;
  if (context.release_does(Change::CompactorSkipsIdleRounds) &&
      lane.revisions.front() == lane.compacted)
    return;
  lane.last = now;
  ask(context, lane.revisions.front());
}

void by_revision(Context& context) {
  context.memory.compactor.next = context.now() + kRevisionInterval.value();
  /// Go on only if this member leads.
  if (!is_leader(context.memory)) return;
  ask(context,
      context.memory.store.current_revision() - context.settings().compaction.keep_revisions);
}

}  // namespace

Readiness compactor_readiness(const ConstContext& context) {
  const Nanos next = context.memory.compactor.next;
  /// Go on only if automatic compaction is on.
  if (next == Nanos(0)) return kBlocked;
  return ready_at(next);
}

void compactor_loop(Context& context) {
  if (context.settings().compaction.every != Nanos(0)) return periodic(context);
  by_revision(context);
}

void retry_compaction(Context& context) {
  if (!context.has_correction(Correction::CompactorRetries)) return;
  context.memory.compactor.last = Nanos(0);
  context.memory.compactor.compacted = 0;
}

}  // namespace orrery::server
