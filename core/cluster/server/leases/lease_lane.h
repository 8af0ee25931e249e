// The lease lane is the goroutine that makes leases expire (lease/lessor.h). It has work only on the leader, and it
// deletes nothing. It proposes a revocation, just as a client would, so that all members delete the lease's keys at the
// same place in the log.
//
//   every half second, if this member is sure that it still leads:
//     ask the lessor which leases have expired                     Find
//     propose the checkpoints that are due                         Find
//     for each expired lease:
//       wait until fewer than 16 revocations are under way
//       propose to revoke it                                       Revoke
//
// On the right are the phases that lease_expiry_loop cuts this into. Each is atomic, and anything can happen between
// two, so the loop's variables live in a LeaseLane.
//
//   from: etcd server/lease/lessor.go (runLoop), server/etcdserver/server.go (run, revokeExpiredLeases)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct LeaseLane {
  enum class Phase : std::uint8_t { Find, Revoke };
  Nanos next;                 // the earliest time of the next Find
  Sequence<LeaseId> expired;  // found, and not yet proposed for revocation
  std::uint64_t workers =
      0;  // revocations that are proposed, and have neither been applied nor timed out

  Phase phase() const { return expired.empty() ? Phase::Find : Phase::Revoke; }

  ORRERY_FIELDS(next, expired, workers);
  friend bool operator==(const LeaseLane&, const LeaseLane&) = default;
};
std::string_view to_text(LeaseLane::Phase phase);

// Runs one phase.
void lease_expiry_loop(Context& context, LeaseLane& lane);
// Tells the simulator when the next phase can run.
Readiness lease_readiness(const ConstContext& context);

}  // namespace orrery::server
