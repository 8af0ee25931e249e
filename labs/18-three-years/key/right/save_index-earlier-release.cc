// The solution in the form of Orrery 0.4.4's starter code, which must keep its points.
#include "server/lanes/apply/save_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry, const switches::BugSet& /*bugs*/) {
  if (entry.changed_keys > 0) return true;
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  return auth != nullptr && !entry.is_refused;
}

}  // namespace orrery::server
