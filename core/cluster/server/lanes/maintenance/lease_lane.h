// The lease lane runs on the leader and proposes the revocation of expired leases.
//
//   find -> revoke (once for each lease found) -> find
//
//   find    every half second, collect the expired leases, and propose the checkpoints that are due
//   revoke  propose to revoke one of them; at most 16 such proposals are in flight
//
// The phase is `revoke` while `expired` is not empty.
//
//   from: etcd server/lease/lessor.go (runLoop), server/etcdserver/server.go (run, revokeExpiredLeases)
#pragma once

#include <cstdint>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

struct LeaseLane {
  Nanos next;
  Sequence<LeaseId> expired;  // found, and not yet proposed for revocation
  std::uint64_t workers = 0;  // revocations that are proposed and not yet applied

  ORRERY_FIELDS(next, expired, workers);
  friend bool operator==(const LeaseLane&, const LeaseLane&) = default;
};

Readiness lease_readiness(const ConstContext& context);
void run_lease(Context& context);

}  // namespace orrery::server
