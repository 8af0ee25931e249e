// Another design: rules out the other kinds of request.
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  if (entry.is_refused) return false;
  if (entry.request == nullptr || entry.changed_keys != 0) return entry.changed_keys != 0;
  return !get_if<rpc::LeaseRequest>(entry.request) && !get_if<rpc::ClusterRequest>(entry.request) &&
         !get_if<rpc::MaintenanceRequest>(entry.request);
}

}  // namespace orrery::server
