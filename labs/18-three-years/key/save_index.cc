// Reference solution: a change to the auth store saves the consistent index too.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  if (entry.changed_keys > 0) return true;
  const auto* auth = get_if<rpc::AuthRequest>(entry.request);
  return auth != nullptr && !entry.is_refused;
}

}  // namespace orrery::server
