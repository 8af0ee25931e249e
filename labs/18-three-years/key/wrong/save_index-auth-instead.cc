// Bug: saves the index for changes to the auth store, and no longer for keys.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  return auth != nullptr && !entry.is_refused;
}

}  // namespace orrery::server
