// The lease lane runs on the leader and proposes the revocation of expired leases.
//   from: etcd server/lease/lessor.go (runLoop), server/etcdserver/server.go (run, revokeExpiredLeases)
#pragma once

#include <cstdint>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

// Its phase follows from `expired`:
//   find    (none there) the expired leases, and the checkpoints that are due, each half second
//   revoke  one proposal for one of them; at most 16 at a time
struct LeaseLane {
  Nanos next;
  Sequence<LeaseId> expired;  // found, and not yet proposed for revocation
  std::uint64_t workers = 0;  // proposals under way

  ORRERY_FIELDS(next, expired, workers);
  friend bool operator==(const LeaseLane&, const LeaseLane&) = default;
};

Readiness lease_readiness(const ConstContext& look);
void run_lease(Context& context);

}  // namespace orrery::server
