// Bug: saves the index for every request that succeeded, even if it changed nothing.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  return !entry.is_refused;
}

}  // namespace orrery::server
