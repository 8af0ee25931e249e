// Checks that leases expire on time and that renewals get truthful responses (LeaseEnds and LeaseNeverEarly). Only
// the leader tracks expiry, so a new leader may legitimately extend a lease by an election timeout plus, with
// checkpointing, the time since the last checkpoint. Any larger extension lets a lease live forever under frequent
// leader changes.
#pragma once

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "sim/invariants/previous_state.h"
#include "sim/world.h"

namespace orrery::invariants {

// Checks a renewal that this step answered: a lease still within its TTL must be found, and a revoked one must not be
// renewed.
void check_renewals(const PreviousState& before, const sim::World& after, Violations& out);

// Reports leases that still exist although the leader has repeatedly found them expired.
Violations overdue_violations(const sim::World& world, const server::Member& member);

// Tracks lease expiry across leader changes, when remaining TTLs are checkpointed (LeaseSettings::checkpoints).
class LeaseEnds {
 public:
  void observe(const PreviousState& before, const sim::World& after, Violations& out);

  ORRERY_FIELDS(ends_, counted_);
  friend bool operator==(const LeaseEnds&, const LeaseEnds&) = default;

 private:
  OrderedMap<LeaseId, Nanos> ends_;  // each lease's expiry according to the last leader
  Nanos counted_;                    // when a leader was last seen with all its checkpoints applied
};

}  // namespace orrery::invariants
