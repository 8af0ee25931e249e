// Bug: forgets that disabling auth increments the auth revision too.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  if (entry.changed_keys > 0) return true;
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  if (get_if<rpc::AuthEnableRequest>(auth) != nullptr) return false;
  if (get_if<rpc::AuthDisableRequest>(auth) != nullptr) return false;
  return auth != nullptr && !entry.is_refused;
}

}  // namespace orrery::server
