// Purge lane: each 30 s, the oldest files that need not be kept go while there are more than five.
//   used by: member.h (holds it), release_snapshot (arms it)
//   from: etcd server/etcdserver/server.go (purgeFile)
#pragma once

#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

struct PurgeLane {
  bool armed = false;  // something was released since the last round
  Nanos next;

  ORRERY_FIELDS(armed, next);
  friend bool operator==(const PurgeLane&, const PurgeLane&) = default;
};

Readiness purge_readiness(const ConstContext& look);
void run_purge(Context& context);

}  // namespace orrery::server
