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
//                          a pointer to the request if it is of that kind, and otherwise null. It accepts null
//   get_if<rpc::AuthEnableRequest>(get_if<rpc::AuthRequest>(entry.request))
//                          the same for one of the several requests of a kind
//
// Requirements:
//   1. No entry that changed a key is applied twice, because each such entry increments the store's revision.
//   2. No entry that changed the auth store is applied twice, because the members' auth revisions must stay equal.
//      Enabling auth is the one change that does not increment that revision, so it need not save the index.
//   3. A put, delete, transaction or compaction that succeeded without changing a key does not save the index, because
//      each save costs a write.
//
// Every other entry may save the index, and doing so is safer. etcd 3.4 does not save it when an alarm is cleared, so a
// restarted member can apply a put that the NOSPACE alarm had refused. etcd 3.5 saves it in every backend commit.
//
// The code below violates one of them. Find the bug and fix it.
//
// Grade it with: orrery grade 18 save_index.cc
#include "server/consistent_index.h"

namespace orrery::server {

bool must_save_index(const EndingEntry& entry) {
  return entry.changed_keys > 0;
}

}  // namespace orrery::server
