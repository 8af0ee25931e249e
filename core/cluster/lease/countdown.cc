// Decides when a lease expires. It is a separate file so that a lab can link a student's version instead.
#include "lease/countdown.h"

namespace orrery::lease {

Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry) {
  if (!lease.expiry) {
    // A new primary knows of no renewal. Only a checkpoint in the log tells it that less than the TTL was left.
    const std::int64_t left = lease.remaining > 0 ? lease.remaining : lease.ttl;
    const Nanos expiry = now + extend.value() + ttl_time(left).value();
    return {.expiry = expiry, .next_check = expiry};
  }
  if (now < lease.next_check) return {.expiry = *lease.expiry, .next_check = lease.next_check};
  // The revocation may be lost, so the lease is checked again. It stays expired, so that it cannot be renewed.
  return {.expiry = *lease.expiry, .next_check = now + retry.value(), .revoke = true};
}

}  // namespace orrery::lease
