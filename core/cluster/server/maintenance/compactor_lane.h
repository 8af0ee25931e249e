// The compactor lane implements auto-compaction: the leader proposes compactions periodically or by revision count.
//
// Its one phase, Sample, runs on a timer. In periodic mode it notes the current revision, and compacts to the one noted
// a retention period ago. In revision mode it compacts to the current revision minus the retention.
//
//   from: etcd server/etcdserver/api/v3compactor (periodic.go, revision.go)
#pragma once

#include <cstdint>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct CompactorLane {
  Nanos next;
  Sequence<std::int64_t> revisions;  // in periodic mode, the sampled revisions, oldest first
  Nanos last;                        // when it last compacted
  std::int64_t compacted = 0;        // the revision of the last compaction that it proposed

  ORRERY_FIELDS(next, revisions, last, compacted);
  friend bool operator==(const CompactorLane&, const CompactorLane&) = default;
};

Readiness compactor_readiness(const ConstContext& context);
void compactor_loop(Context& context);
// Makes the next sample propose a compaction again, after the last one has failed.
void retry_compaction(Context& context);

}  // namespace orrery::server
