// The compactor lane implements auto-compaction: the leader proposes compactions periodically or by revision count.
//   from: etcd server/etcdserver/api/v3compactor (periodic.go, revision.go)
#pragma once

#include <cstdint>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

struct CompactorLane {
  Nanos next;
  Sequence<std::int64_t> revisions;  // periodic: sampled, the oldest first
  Nanos last;                        // when it last compacted
  std::int64_t compacted = 0;        // to which revision it last asked

  ORRERY_FIELDS(next, revisions, last, compacted);
  friend bool operator==(const CompactorLane&, const CompactorLane&) = default;
};

Readiness compactor_readiness(const ConstContext& look);
void run_compactor(Context& context);

}  // namespace orrery::server
