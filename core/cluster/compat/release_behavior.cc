#include "compat/release_behavior.h"

namespace orrery::server {
namespace {

using enum Version;

datadir::StorageVersion entry_format_of(Version line) {
  if (line == V3_4) return datadir::StorageVersion::V3_4;
  return line == V3_5 ? datadir::StorageVersion::V3_5 : datadir::StorageVersion::V3_6;
}

StorageBehavior storage_behavior(Version line) {
  return {.entry_format = entry_format_of(line),
          .has_commit_hook = line >= V3_5,
          .bootstraps_auth_revision = line == V3_4,
          .writes_storage_version = line >= V3_6,
          .downgrade_erases_storage_version = true,
          .apply_waits_for_snapshot = line >= V3_6,
          .takes_memory_snapshots = line >= V3_6,
          .always_compacts_first_entry = line < V3_6,
          .default_snapshot_count = line >= V3_6 ? 10'000U : 100'000U};
}

AuthBehavior auth_behavior(Version line, const PatchChangeSet& rules) {
  const bool checks_all_calls = rules.has(PatchChange::AuthenticationRequired);
  return {.logs_plaintext_passwords = line == V3_4,
          .has_status_rpc = line >= V3_5,
          .status_is_public = line == V3_4 || line >= V3_7,
          .guards_all_maintenance = checks_all_calls || line >= V3_6,
          .guards_lease_proposals = checks_all_calls,
          .renewal_needs_write_permission = checks_all_calls,
          .root_may_read_any_lease = checks_all_calls,
          .checks_grant_and_compact_at_apply = false,
          .translates_maintenance_errors = line >= V3_6,
          .translates_alarm_errors = line >= V3_5};
}

LeaseBehavior lease_behavior(const BugSet& bugs) {
  return {.deposed_leader_refuses_renewals = !bugs.has(Bug::RevokeWithoutLeadershipCheck),
          .forwarded_renewals_wait_for_apply = true,
          .checkpoint_skips_missing_leases = true,
          .persists_checkpoints_by_cluster_version = true,
          .forced_checkpoint_persistence = {}};
}

ClusterBehavior cluster_behavior(Version line, const BugSet& bugs) {
  return {.version_numbers = {3, 4 + static_cast<int>(line)},
          .pre_vote_by_default = line >= V3_5,
          .update_clears_learner = line == V3_4 || bugs.has(Bug::MemberUpdateClearsLearner),
          .learners_come_from_log = line < V3_6,
          .republishes_at_restart = line < V3_6,
          .republishes_at_first_start = false,
          .reopens_silent_streams = true,
          .supports_downgrade = line >= V3_5,
          .ignores_needless_downgrade_cancel = line >= V3_6,
          .members_come_from_log = line < V3_6,
          .removes_zombie_members = line == V3_5 && !bugs.has(Bug::ZombieMembersInBackend),
          .restore_keeps_old_members = line == V3_4};
}

ResponseBehavior response_behavior(Version line) {
  return {.header_has_applied_term = true,
          .alarm_has_header = line >= V3_5,
          .status_has_storage_details = line >= V3_6,
          .status_ignores_installed_snapshots = true,
          .hashes_compacted_revision = line >= V3_5,
          .hash_has_revision = line >= V3_6,
          .snapshot_has_version = line >= V3_6,
          .downgrade_omits_patch = line >= V3_6};
}

mvcc::Rules store_rules(Version line, const BugSet& bugs) {
  return {
      .compact_drops_tombstone_at_rev = bugs.has(Bug::CompactDropsTombstoneAtRev),
      .restore_ignores_lone_tombstone = bugs.has(Bug::RestoreIgnoresLoneTombstone),
      .restore_ignores_scheduled_compact = bugs.has(Bug::RestoreIgnoresScheduledCompact),
      .compact_stops_at_generation_ending_at_rev =
          bugs.has(Bug::CompactStopsAtGenerationEndingAtRev),
      .store_hash_after_interrupted_compaction = bugs.has(Bug::StoreHashAfterInterruptedCompaction),
      .keys_only_from_index = line >= V3_7};
}

watch::WatchBugs watch_bugs(const BugSet& bugs) {
  return {.min_revision_stale_when_synced = bugs.has(Bug::WatchMinrevStaleWhenSynced),
          .restore_lowers_min_revision = bugs.has(Bug::WatchRestoreLowersMinrev),
          .progress_for_future_watch = bugs.has(Bug::ProgressForFutureWatch),
          .sync_marks_uncancelled_compacted = bugs.has(Bug::WatchSyncMarksUncancelledCompacted),
          .progress_bypasses_event_channel = bugs.has(Bug::ProgressBypassesEventChannel),
          .progress_deferred_to_next_event = bugs.has(Bug::ProgressDeferredToNextEvent),
          .accepts_negative_start = bugs.has(Bug::WatchAcceptsRevMinusOne)};
}

raft::Bugs raft_bugs(const BugSet& bugs) {
  return {.commits_unwritten = bugs.has(Bug::RaftEmitsUnstableCommitted),
          .reads_before_commit = bugs.has(Bug::ReadindexBeforeTermCommit),
          .drops_early_reads = bugs.has(Bug::ReadindexDroppedUntilTimeout),
          .ignores_old_pre_votes = bugs.has(Bug::PrevoteIgnoresLowerTermSilently),
          .learners_refuse_votes = bugs.has(Bug::LearnerRefusesVote)};
}

PatchChangeSet rules_of(const Release& release) {
  PatchChangeSet rules;
  for (const PatchChangeRow& row : rule_table()) rules.set(row.rule, follows(release, row.rule));
  return rules;
}

// -- Orrery 0.1. Nothing below describes etcd, and nothing below may change: saved digests depend on it.

PatchChangeSet legacy_rules_of(const Release& release, const LegacyModel& legacy) {
  PatchChangeSet rules = rules_of(release);
  if (!release.patch) {
    for (const PatchChangeRow& row : rule_table()) {
      rules.set(row.rule, row.legacy_since && release.line >= *row.legacy_since);
    }
  }
  if (legacy.asks_fewer) {
    rules.set(PatchChange::AuthenticationRequired, false);
    rules.set(PatchChange::StatusReportsDefaultQuota, false);
  }
  if (!legacy.etcd_details) rules.set(PatchChange::LearnersServeSnapshots, false);
  return rules;
}

void undo_switches_left_off(Behavior& behavior, const LegacyModel& legacy) {
  if (!legacy.etcd_details) {
    behavior.storage.writes_storage_version = false;
    behavior.auth.translates_alarm_errors = false;
    behavior.cluster.ignores_needless_downgrade_cancel = false;
    behavior.responses.header_has_applied_term = false;
  }
  if (!legacy.believes_log) {
    if (!behavior.has(Bug::MemberUpdateNotOverwritten)) {
      behavior.cluster.learners_come_from_log = false;
    }
    behavior.cluster.republishes_at_restart = false;
  }
  behavior.cluster.republishes_at_first_start = behavior.cluster.republishes_at_restart;
  if (!legacy.confirms_renewals) behavior.leases.deposed_leader_refuses_renewals = false;
  behavior.cluster.reopens_silent_streams = legacy.reopens_streams;
  behavior.frees_finished_lanes = legacy.drops_ended_lanes;
}

// Where 0.1 differed from etcd whatever its switches said.
void undo_corrections(Behavior& behavior) {
  behavior.rules.set(PatchChange::TxnsWithoutPutsSkipQuota, true);
  behavior.leases.forwarded_renewals_wait_for_apply = false;
  behavior.responses.status_ignores_installed_snapshots = false;
}

// A world that named no patch was a blend that matched no etcd release.
void undo_patch_fidelity(Behavior& behavior, Version line, const LegacyModel& legacy) {
  if (line == V3_5) behavior.storage.entry_format = datadir::StorageVersion::V3_6;
  behavior.storage.downgrade_erases_storage_version = false;
  AuthBehavior& auth = behavior.auth;
  if (line < V3_7) auth.guards_lease_proposals = false;
  auth.renewal_needs_write_permission = legacy.guards_renewals;
  auth.root_may_read_any_lease = false;
  auth.checks_grant_and_compact_at_apply = behavior.follows(PatchChange::AuthenticationRequired);
  auth.translates_maintenance_errors = auth.guards_all_maintenance;
  behavior.leases.checkpoint_skips_missing_leases = false;
  behavior.leases.persists_checkpoints_by_cluster_version = false;
  behavior.leases.forced_checkpoint_persistence = line >= V3_6;
  behavior.responses.downgrade_omits_patch = false;
}

}  // namespace

std::optional<LegacyModel> legacy_model_of(std::string_view orrery_release) {
  const bool is_old = orrery_release.empty() || orrery_release.starts_with("0.0.") ||
                      orrery_release.starts_with("0.1.");
  return is_old ? std::optional(LegacyModel{}) : std::nullopt;
}

Behavior resolve_behavior(const Release& release, const BugSet& bugs,
                          const std::optional<LegacyModel>& legacy, SafetyRuleSet omitted_rules) {
  const Version line = release.line;
  const PatchChangeSet rules = legacy ? legacy_rules_of(release, *legacy) : rules_of(release);
  Behavior behavior{.bugs = bugs,
                    .rules = rules,
                    .storage = storage_behavior(line),
                    .auth = auth_behavior(line, rules),
                    .leases = lease_behavior(bugs),
                    .cluster = cluster_behavior(line, bugs),
                    .responses = response_behavior(line),
                    .store_rules = store_rules(line, bugs),
                    .watch_bugs = watch_bugs(bugs),
                    .raft_bugs = raft_bugs(bugs),
                    .frees_finished_lanes = true,
                    .omitted_rules = omitted_rules};
  if (legacy) undo_corrections(behavior);
  if (legacy) undo_switches_left_off(behavior, *legacy);
  if (legacy && !release.patch) undo_patch_fidelity(behavior, line, *legacy);
  return behavior;
}

}  // namespace orrery::server
