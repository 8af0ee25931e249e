// Bug: saves the index only for the request in the bug report.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  if (entry.changed_keys > 0) return true;
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  return get_if<rpc::AuthRoleGrantPermissionRequest>(auth) != nullptr && !entry.is_refused;
}

}  // namespace orrery::server
