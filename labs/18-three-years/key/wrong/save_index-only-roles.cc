// Bug: saves the index for changes to roles, and forgets the users.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  return entry.changed_keys > 0 || get_if<rpc::AuthRoleAddRequest>(auth) != nullptr ||
         get_if<rpc::AuthRoleDeleteRequest>(auth) != nullptr ||
         get_if<rpc::AuthRoleGrantPermissionRequest>(auth) != nullptr ||
         get_if<rpc::AuthRoleRevokePermissionRequest>(auth) != nullptr;
}

}  // namespace orrery::server
