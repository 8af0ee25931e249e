// The purge lane runs every 30 seconds and deletes the oldest WAL and snapshot files that are no longer needed, while
// there are more than five.
//   from: etcd server/etcdserver/server.go (purgeFile)
#pragma once

#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct PurgeLane {
  bool armed = false;  // a snapshot has released files since the last round
  Nanos next;

  ORRERY_FIELDS(armed, next);
  friend bool operator==(const PurgeLane&, const PurgeLane&) = default;
};

Readiness purge_readiness(const ConstContext& context);
void purge_loop(Context& context);

}  // namespace orrery::server
