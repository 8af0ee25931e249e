// Handles zombie members: records in the backend's `members` bucket that the v2 store does not have. Disaster recovery
// can leave them behind. etcd 3.4 and 3.5 take the member list from the v2 store and never notice, but 3.6 takes it
// from the backend, where the old members reappear (etcd #20967).
//   differs: Orrery compares the v2 store's member list with the backend's only after a simulated `snapshot restore` or
//            --force-new-cluster. When it opens a real data directory, it always uses the backend's list, whereas etcd
//            3.4 and 3.5 use the v2 store's.
//   from: etcd server/etcdserver/api/membership/cluster.go (Recover, CleanupZombieMembersIfNeeded) of 3.5.26
#pragma once

#include "server/context.h"

namespace orrery::server {

// Replaces the member list with the v2 store's.
// requires: both were just recovered, at startup or from a snapshot
void take_members_from_v2_store(const Context& context);

// Makes a voter of every learner in the backend that the v2 store lists as a voter, which etcd #19557 leaves behind.
// requires: the batch lock is free
void repair_learner_records(Context& context);
// The same for one member, whose promotion is being replayed.
void repair_learner_record(Context& context, NodeId id);
// Reports whether the member does both when it starts, as 3.6.0 and later do.
//   differs: without a patch number, a 3.6 member does not repair learner records (etcd #19557) when it starts,
//            like 3.6's first release candidates, so that the museum can show that bug.
bool repairs_learners_at_start(const Context& context);

// Reports whether the v2 store can apply a valid change. It cannot remove or update a zombie, and 3.6 then panics.
bool has_v2_record_for(const Context& context, const raftpb::ConfChange& change);

// Deletes the zombies' records, as 3.5.26 does after it publishes its attributes, changes the configuration or installs
// a snapshot. Returns whether there were any.
// requires: the v2 store has applied as much as the backend, and the caller ends the batch transaction
bool remove_zombie_members(const Context& context);

}  // namespace orrery::server
