// Fix the saving of the consistent index (etcd 3.4, issue 11651).
//
// A restarted member applies every entry after the consistent index in its backend again. This function runs when an
// entry has made its changes, and returns whether the entry's index is saved in the same backend transaction. It can
// use:
//
//   entry.changed_keys     how many keys the entry put or deleted, also by revoking their lease (std::size_t)
//   entry.is_refused       whether the request failed, and so changed nothing
//   entry.request          null for a put, delete, transaction or compaction. Otherwise it points to one of:
//     rpc::LeaseRequest          grants, revokes or checkpoints a lease
//     rpc::AuthRequest           changes the auth store: its users, its roles, or whether auth is enabled.
//                                Logins and reads of the auth store never get here
//     rpc::ClusterRequest        stores a member's attributes or the cluster version
//     rpc::MaintenanceRequest    raises or clears an alarm
//   get_if<rpc::LeaseRequest>(entry.request)
//                          a pointer to the request if it is of that kind, and otherwise null. It accepts null. Each of
//                          the four kinds has several requests, such as rpc::AuthRoleGrantPermissionRequest, which
//                          get_if tells apart in the same way
//
// Requirements:
//   1. No entry that changed a key is applied twice, because each such entry increments the store's revision.
//   2. No entry that changed the auth store is applied twice, because the members' auth revisions must stay equal.
//   3. No other entry saves the index. A second application of it does no harm, and each save costs a write.
//
// The code below violates one of them. Find the bug and fix it.
//
// Grade it with: orrery grade three-years save_index.cc
#include "server/lanes/apply/save_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry, const switches::BugSet& /*bugs*/) {
  return entry.changed_keys > 0;
}

}  // namespace orrery::server
