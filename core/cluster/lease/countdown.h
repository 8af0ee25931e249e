// A countdown is the time that the primary keeps for one lease. It has two parts: the expiry, from which on the lease
// cannot be renewed, and the next check, at which the primary looks at the lease again.
//
// The two are equal until the lease expires. The primary then proposes a revocation, but a proposal can be lost. So the
// next check moves on, while the expiry stays in the past. With a TTL of 10 s, and a retry after 3 s:
//
//   time                                         expiry  next check  revoke
//   0     the lease is granted                   10      10          no
//   4     it is renewed                          14      14          no
//   14    it is checked; that proposal is lost   14      17          yes
//   17    it is checked again                    14      20          yes
//
//   from: etcd server/lease/lessor.go (refresh, findExpiredLeases)
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::lease {

// What count_down needs to know of a Lease (lessor.h).
struct LeaseTimes {
  std::int64_t ttl = 0;        // as granted. units: seconds
  std::int64_t remaining = 0;  // the seconds left at its last checkpoint, or 0 if it has none
  // Unset if the countdown must start: the lease was granted or renewed, or this member has become the primary.
  std::optional<Nanos> expiry = {};
  Nanos next_check = {};  // meaningful only with an expiry

  ORRERY_FIELDS(ttl, remaining, expiry, next_check);
};

struct Countdown {
  Nanos expiry;
  Nanos next_check;
  bool revoke = false;  // the primary is to propose the revocation now

  ORRERY_FIELDS(expiry, next_check, revoke);
  friend bool operator==(const Countdown&, const Countdown&) = default;
};

// Starts a countdown, with `extend` on top, or checks one that is running. Each row of the table above is one call.
// It only computes, and the lessor stores the result.
Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry);

// Converts seconds to a duration that is short enough to be added to any time.
Nanos ttl_time(std::int64_t ttl);

}  // namespace orrery::lease
