// Another design: also saves the index for leases, alarms and refused requests, so that none of them is replayed.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  return entry.changed_keys > 0 || entry.request != nullptr || entry.is_refused;
}

}  // namespace orrery::server
