// Bug: blames the leases.
#include "server/lanes/apply/save_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry, const switches::BugSet& /*bugs*/) {
  if (entry.changed_keys > 0) return true;
  const auto* lease = get_if<rpc::LeaseRequest>(entry.request);
  return lease != nullptr && !entry.is_refused;
}

}  // namespace orrery::server
