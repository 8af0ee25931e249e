// Whether leases end when they should, and whether who renews one is told the truth about it.
//   used by: service_invariants.cc, world_checks.cc    uses: previous_state.h
//   ideas:   only the leader counts a lease's time, so another leader may give it more than was left: an election
//            timeout, and, where what is left is written down now and then, what has passed since. What it gives
//            beyond that never ends, if leaders change often enough.
//   claims:  LeaseEnds, LeaseNeverEarly
#pragma once

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "sim/invariants/previous_state.h"
#include "sim/world.h"

namespace orrery::checks {

// A renewal was answered by this step: a lease that a client was promised is there, and one that is gone is not
// promised.
void judge_renewals(const Past& before, const sim::World& after, Violations& out);

// The leader has found them expired, again and again, and they are still there.
Violations overdue_violations(const sim::World& world, const server::Member& member);

// From leader to leader, where what is left of leases is written down (LeaseSettings::checkpoints).
class LeaseEnds {
 public:
  void observe(const Past& before, const sim::World& after, Violations& out);

  ORRERY_FIELDS(ends_, counted_);
  friend bool operator==(const LeaseEnds&, const LeaseEnds&) = default;

 private:
  OrderedMap<LeaseId, Nanos> ends_;  // as the last leader had it
  Nanos counted_;                    // when a leader was last seen that counts the leases' time
};

}  // namespace orrery::checks
