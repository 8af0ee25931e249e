// Another design: builds one result, and revokes only a lease that is both expired and due.
#include "lease/countdown.h"

namespace orrery::lease {

Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry) {
  Countdown out{lease.expiry.value_or(now), lease.next_check, false};
  if (!lease.expiry.has_value()) {
    out.expiry += extend.value();
    out.expiry += seconds(lease.remaining > 0 ? lease.remaining : lease.ttl).value();
    out.next_check = out.expiry;
  } else if (now >= out.expiry && now >= out.next_check) {
    out.revoke = true;
    out.next_check = retry + now.value();
  }
  return out;
}

}  // namespace orrery::lease
