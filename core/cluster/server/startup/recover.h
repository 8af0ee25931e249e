// Rebuilds a member's memory from its backend, at a restart (restart.cc) and after installing a leader's snapshot.
//
// The backend stores only plain records. Whatever makes them fast to use is derived, and lives in memory: the index
// from keys to revisions, the keys of each lease, and each user's merged permissions. These functions derive it all
// again. The result must be exactly what a member that never stopped has, or the two will apply the next entry
// differently. Each function panics the member if the records are damaged. Internal to the server.
//
//   also in: bootstrap.cc (recreate_empty_backend), restart.cc (choose_behavior)
//   from: etcd server/etcdserver/server.go (NewServer, applySnapshot), bootstrap.go
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "server/context.h"

namespace orrery::server {

// Resolves the member's plan into its Behavior. It must precede any Context for a member that is starting.
void choose_behavior(const Effects& effects, Member& member);
// Initializes the backend file if its size is 0, as bbolt does.
void recreate_empty_backend(const Context& context);

backend::Backend open_backend(const Effects& effects, const disk::Disk& disk,
                              std::string_view path);
// Returns 0 if the backend has no consistent index yet.
Index consistent_index_of(const backend::Backend& backend);
void recover_index(VolatileState& memory, const backend::Backend& backend);
// Marks all entries that the snapshot covers as applied.
void recover_position(VolatileState& memory, const raftpb::Snapshot& snapshot);
void recover_lessor(const Context& context, const backend::Backend& backend);
// requires: the lessor was recovered
void recover_store(const Context& context);
void recover_alarms(const Context& context);
void recover_auth(const Context& context);
void recover_membership(const Context& context);
// Only at a restart: rebuilds the member list as of the snapshot, and settles its differences with the backend's.
void reconcile_member_lists(Context& context, const std::optional<raftpb::Snapshot>& snapshot);
// Returns the member list at the snapshot's index, or nothing if the snapshot has no v2 store.
std::optional<Membership> members_in_snapshot(const Context& context,
                                              const raftpb::Snapshot& snapshot);
// Returns the members with which the cluster was bootstrapped.
std::vector<rpc::Member> initial_members(const ClusterPlan& plan);

// The lifetime of the kind of token that this member issues. units: seconds
std::int64_t token_ttl_of(const Context& context);

}  // namespace orrery::server
