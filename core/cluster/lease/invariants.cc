// Checks the invariants that lessor.h states. Only tests call this.
#include "base/text.h"
#include "lease/lessor.h"

namespace orrery::lease {

Violations violations(const Lessor& lessor) {
  Violations out;
  std::size_t attached = 0;
  for (const auto& [id, lease] : lessor.leases_) {
    attached += lease.keys.size();
    for (const auto& [key, unused] : lease.keys) {
      if (lessor.lease_of(key) == id) continue;
      out.push_back({"KeyNamesItsLease", text("{} of lease {}", quoted(key.view()), id.value())});
    }
    const bool has_countdown = lease.expiry && lease.queued;
    if (has_countdown == lessor.primary_) continue;
    out.push_back({"OnlyThePrimaryCounts", text("lease {}", id.value())});
  }
  if (attached != lessor.items_.size()) {
    out.push_back({"ItemsAreAttached", text("{} of {}", attached, lessor.items_.size())});
  }
  return out;
}

}  // namespace orrery::lease
