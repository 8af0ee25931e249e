// Countdown is the primary lessor's decision about one lease: when it expires, and whether to revoke it now.
//   from: etcd server/lease/lessor.go (refresh, findExpiredLeases)
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::lease {

// The times of one Lease (lessor.h).
struct LeaseTimes {
  std::int64_t ttl = 0;        // as granted. units: seconds
  std::int64_t remaining = 0;  // as last checkpointed; 0 = the whole TTL
  // Unset if the countdown must start: the lease was granted or renewed, or this member has become the primary.
  std::optional<Nanos> expiry = {};
  Nanos next_check = {};  // its time in the expiry queue, if it has an expiry

  ORRERY_FIELDS(ttl, remaining, expiry, next_check);
};

struct Countdown {
  Nanos expiry;
  Nanos next_check;
  bool revoke = false;

  ORRERY_FIELDS(expiry, next_check, revoke);

  friend bool operator==(const Countdown&, const Countdown&) = default;
};

// `extend` is added to a countdown that starts. A revocation is repeated after `retry`.
Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry);

// Converts seconds to a duration, saturating at the maximum. In lessor.cc.
Nanos ttl_time(std::int64_t ttl);

}  // namespace orrery::lease
