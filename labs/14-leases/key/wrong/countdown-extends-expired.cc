// Bug: moves the expiry along with the retry, which revives the lease.
#include "lease/countdown.h"

namespace orrery::lease {

Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry) {
  if (!lease.expiry) {
    const bool has_checkpoint = lease.remaining != 0;
    const Nanos left = ttl_time(has_checkpoint ? lease.remaining : lease.ttl);
    const Nanos expiry = now + left.value() + extend.value();
    return {.expiry = expiry, .next_check = expiry, .revoke = false};
  }
  if (now < lease.next_check) {
    return {.expiry = *lease.expiry, .next_check = lease.next_check, .revoke = false};
  }
  return {.expiry = now + retry.value(), .next_check = now + retry.value(), .revoke = true};
}

}  // namespace orrery::lease
