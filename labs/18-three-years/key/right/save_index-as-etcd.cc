// Another design: etcd's own fix, which does not save the index when auth is enabled.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  if (entry.changed_keys > 0) return true;
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  return auth != nullptr && !entry.is_refused && get_if<rpc::AuthEnableRequest>(auth) == nullptr;
}

}  // namespace orrery::server
