// Defines Behavior, the one value that says how a member differs from other builds of etcd.
// The minor version, the patch release, the bug switches and the omitted safety rules are resolved into it when the
// member starts. Lanes query it by name and never compare versions, so release_behavior.cc is the only place that knows
// which release does what.
// A Behavior follows from the member's plan and the world's settings, and is therefore not part of any digest.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "base/safety_rule_set.h"
#include "compat/bug_switches.h"
#include "compat/patch_release_changes.h"
#include "compat/saved_run_compatibility.h"
#include "compat/version.h"
#include "datadir/storage_version.h"
#include "mvcc/compat_switches.h"
#include "raft/config.h"
#include "watch/bug_switches.h"

namespace orrery::server {

// What a member writes to its WAL and backend, and when it takes snapshots.
struct StorageBehavior {
  datadir::StorageVersion entry_format = datadir::StorageVersion::V3_6;
  // A pre-commit hook saves the consistent index. Without it, each write transaction has to.
  bool has_commit_hook = false;
  // A new backend starts with auth revision 1 instead of getting the key with its first user or role.
  bool bootstraps_auth_revision = false;
  bool writes_storage_version = false;
  bool downgrade_erases_storage_version = false;
  // The apply lane waits for each Raft snapshot instead of leaving it to a separate goroutine.
  bool apply_waits_for_snapshot = false;
  // Raft's log is also compacted between snapshots on disk, behind snapshots that exist only in memory.
  bool takes_memory_snapshots = false;
  // Even a log shorter than the catch-up window is compacted to index 1.
  bool always_compacts_first_entry = false;
  std::uint64_t default_snapshot_count = 0;

  friend bool operator==(const StorageBehavior&, const StorageBehavior&) = default;
};

// Who may call what, beyond the rules of patch_release_changes.h, and how a refusal is worded.
struct AuthBehavior {
  bool logs_plaintext_passwords = false;
  bool has_status_rpc = false;
  bool status_is_public = false;
  // Status, MoveLeader and Downgrade check their caller, too.
  bool guards_all_maintenance = false;
  // LeaseGrant and LeaseRevoke require an authenticated user before they are proposed.
  bool guards_lease_proposals = false;
  bool renewal_needs_write_permission = false;
  bool root_may_read_any_lease = false;
  // LeaseGrant and Compact check their caller when they are applied. etcd checks before it proposes them.
  bool checks_grant_and_compact_at_apply = false;
  // A refusal is translated to its gRPC error instead of leaking the auth package's own text.
  bool translates_maintenance_errors = false;
  bool translates_alarm_errors = false;

  friend bool operator==(const AuthBehavior&, const AuthBehavior&) = default;
};

// Lease renewals and checkpoints.
struct LeaseBehavior {
  // A leader that Raft has already deposed refuses renewals, which its successor would never learn of.
  bool deposed_leader_refuses_renewals = false;
  // A renewal that a follower forwards waits for the leader's apply loop, even in releases with etcd #13690.
  bool forwarded_renewals_wait_for_apply = false;
  // A checkpoint entry continues past a lease that no longer exists.
  bool checkpoint_skips_missing_leases = false;
  // The remaining TTL is persisted once the cluster version is 3.6, and is read back at every start.
  bool persists_checkpoints_by_cluster_version = false;
  // Replaces the LeaseCheckpointPersist setting if present.
  std::optional<bool> forced_checkpoint_persistence;

  friend bool operator==(const LeaseBehavior&, const LeaseBehavior&) = default;
};

// Elections, membership and cluster versions.
struct ClusterBehavior {
  std::pair<int, int> version_numbers;  // major and minor
  bool pre_vote_by_default = false;
  // Updating a learner's peer URLs turns it into a voter in the member list (etcd #21694).
  bool update_clears_learner = false;
  // At startup, learner status comes from the log and not from the members bucket, which hides etcd #19557.
  bool learners_come_from_log = false;
  // After a restart, the member publishes its attributes even if the cluster knows them, which rewrites its record.
  bool republishes_at_restart = false;
  // The same at the first start, although the simulator's bootstrap has already recorded them on every member.
  bool republishes_at_first_start = false;
  // A learner that hears from no peer reopens its streams, which is how it finds out that it was removed.
  bool reopens_silent_streams = false;
  bool supports_downgrade = false;
  // Canceling a downgrade that is not in progress succeeds.
  bool ignores_needless_downgrade_cancel = false;
  // The member list comes from the v2 store, which hides zombie members in the backend (server/zombie_members.h).
  bool members_come_from_log = false;
  bool removes_zombie_members = false;
  // `snapshot restore` fails to delete the old cluster's member records, and adds no new ones.
  bool restore_keeps_old_members = false;

  friend bool operator==(const ClusterBehavior&, const ClusterBehavior&) = default;
};

// What responses contain.
struct ResponseBehavior {
  // The header has the term of the last applied entry instead of Raft's current term.
  bool header_has_applied_term = false;
  bool alarm_has_header = false;
  // Status reports the storage version, the downgrade state and the quota.
  bool status_has_storage_details = false;
  // The applied index in Status moves only with entries, and not when a snapshot is installed.
  bool status_ignores_installed_snapshots = false;
  bool hashes_compacted_revision = false;
  bool hash_has_revision = false;
  bool snapshot_has_version = false;
  // Downgrade answers "3.6" instead of "3.6.0".
  bool downgrade_omits_patch = false;

  friend bool operator==(const ResponseBehavior&, const ResponseBehavior&) = default;
};

struct Behavior {
  BugSet bugs;
  PatchChangeSet rules;
  StorageBehavior storage;
  AuthBehavior auth;
  LeaseBehavior leases;
  ClusterBehavior cluster;
  ResponseBehavior responses;

  // The switches of the modules below the server, which do not depend on this library.
  mvcc::Rules store_rules;
  watch::WatchBugs watch_bugs;
  raft::Bugs raft_bugs;

  // The simulator frees the event queue slot of a finished handler. Otherwise a long-running server would leak them.
  bool frees_finished_lanes = false;

  // The only part that can change while the member runs. Guards carries it to the modules below the server.
  SafetyRuleSet omitted_rules = {};

  bool has(Bug bug) const { return bugs.has(bug); }
  bool follows(PatchChange rule) const { return rules.has(rule); }

  friend bool operator==(const Behavior&, const Behavior&) = default;
};

// Returns how the given etcd release behaves with the given bugs switched on. `legacy` is present only in worlds that
// were loaded from a file of Orrery 0.1.
Behavior resolve_behavior(const Release& release, const BugSet& bugs,
                          const std::optional<LegacyModel>& legacy = {},
                          SafetyRuleSet omitted_rules = {});

}  // namespace orrery::server
