// Bug: ignores checkpoints, so each election restarts the whole TTL.
#include "lease/countdown.h"

namespace orrery::lease {

Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry) {
  if (!lease.expiry) {
    const Nanos left = ttl_time(lease.ttl);
    const Nanos expiry = now + left.value() + extend.value();
    return {.expiry = expiry, .next_check = expiry, .revoke = false};
  }
  if (now < lease.next_check) {
    return {.expiry = *lease.expiry, .next_check = lease.next_check, .revoke = false};
  }
  return {.expiry = *lease.expiry, .next_check = now + retry.value(), .revoke = true};
}

}  // namespace orrery::lease
