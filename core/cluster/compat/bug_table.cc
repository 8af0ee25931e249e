// Lists the historic etcd bugs that can be switched on, with the releases that had them (docs/museum.md).
#include <array>
#include <span>

#include "compat/bug_switches.h"

namespace orrery::server {
namespace {

using enum Severity;
using enum Version;

// -- the releases that had each bug

constexpr std::array kLoneTombstone{Releases{V3_4, 34, 36}, Releases{V3_5, 16, 18}};
constexpr std::array kSkipCiSave{Releases{V3_4, 0, 8}};
constexpr std::array kDropsTombstone{Releases{V3_4, 0, 34}, Releases{V3_5, 0, 16}};
constexpr std::array kIgnoresScheduled{Releases{V3_4, 0, 32}, Releases{V3_5, 0, 14}};
constexpr std::array kStopsAtGeneration{Releases{V3_4, 34, kOpen}, Releases{V3_5, 16, kOpen},
                                        Releases{V3_6, 0, kOpen}, Releases{V3_7, 0, kOpen}};
constexpr std::array kStaleMinrev{Releases{V3_4, 0, 25}, Releases{V3_5, 0, 8}};
constexpr std::array kLowersMinrev{Releases{V3_4, 0, 38}, Releases{V3_5, 0, 22},
                                   Releases{V3_6, 0, 2}};
constexpr std::array kMarksUncancelled{Releases{V3_4, 0, 31}, Releases{V3_5, 0, 13}};
constexpr std::array kBypassesChannel{Releases{V3_4, 0, 25}, Releases{V3_5, 0, 8}};
constexpr std::array kDefersProgress{Releases{V3_4, 25, 31}, Releases{V3_5, 8, 13}};
constexpr std::array kMinusOne{Releases{V3_4, 0, 38}, Releases{V3_5, 0, 24}, Releases{V3_6, 0, 6}};
constexpr std::array kInterruptedHash{Releases{V3_5, 5, 10}};

// For bugs of older etcd versions, which are simulated on 3.4 although no 3.4 release is known to have them.
constexpr std::array kOfOlderLines{Releases{V3_4, 0, 0}};
// For a bug that etcd has not confirmed or fixed. It can be switched on in every minor version, but no preset includes
// it.
constexpr std::array kAnyLine{Releases{V3_4, 0, 0}, Releases{V3_5, 0, 0}, Releases{V3_6, 0, 0}};
constexpr std::array kCiHookUsesApplyingEntry{Releases{V3_5, 0, 3}};
constexpr std::array kDefragCommitSkipsHook{Releases{V3_5, 0, 6}};
constexpr std::array kCiNotMovedOnFailedApply{Releases{V3_5, 3, 4}};
constexpr std::array kCiNotMovedOnTxlessApply{Releases{V3_5, 3, 5}};
constexpr std::array kTxnStripRangesOnNonproposer{Releases{V3_4, 0, kOpen},
                                                  Releases{V3_5, 0, kOpen},
                                                  Releases{V3_6, 0, kOpen}, Releases{V3_7, 0, 0}};
constexpr std::array kAuthCacheNotRebuiltOnRestart{Releases{V3_4, 20, 21}};
constexpr std::array kAuthCacheNotRebuiltOnSnapshot{Releases{V3_4, 20, 22}, Releases{V3_5, 5, 6}};
constexpr std::array kDefragReusesTmpFile{Releases{V3_4, 0, 4}};
constexpr std::array kWalHardstateBeforeSnapshot{Releases{V3_4, 0, 8}};
constexpr std::array kDefragUnlockedVsSnapshot{Releases{V3_4, 0, 38}, Releases{V3_5, 0, 23},
                                               Releases{V3_6, 0, 5}};
constexpr std::array kDefragFailureLeavesNilTx{Releases{V3_4, 0, 35}, Releases{V3_5, 0, 17}};
constexpr std::array kTxnEndBeforePanic{Releases{V3_5, 5, 17}};
// The minor versions that have pre-vote on by default.
constexpr std::array kBeforePreVote{Releases{V3_5, 0, 0}, Releases{V3_6, 0, 0}};
constexpr std::array kRaftEmitsUnstableCommitted{Releases{V3_4, 0, 21}, Releases{V3_5, 0, 5}};
constexpr std::array kReadindexReusesRequestId{Releases{V3_4, 20, 42}, Releases{V3_5, 0, 28},
                                               Releases{V3_6, 0, 9}};
constexpr std::array kReadindexDroppedUntilTimeout{Releases{V3_4, 0, 20}};
constexpr std::array kRevokeWithoutLeadershipCheck{Releases{V3_4, 0, 31}, Releases{V3_5, 0, 13}};
constexpr std::array kLeaseRenewBeforeApplied{Releases{V3_4, 0, 20}, Releases{V3_5, 0, 3}};
constexpr std::array kLeaseRenewNoRecheck{Releases{V3_4, 0, 38}, Releases{V3_5, 0, 23},
                                          Releases{V3_6, 0, 5}};
constexpr std::array kLeaseCheckpointFirstLeaderOnly{Releases{V3_4, 0, 20}, Releases{V3_5, 0, 2}};
constexpr std::array kAuthRecoverKeepsTokenProviderOff{Releases{V3_4, 0, 19}, Releases{V3_5, 0, 5}};
constexpr std::array kMemberUpdateNotOverwritten{Releases{V3_5, 1, 20}};
constexpr std::array kMemberUpdateClearsLearner{Releases{V3_4, 0, kOpen}, Releases{V3_5, 0, 31},
                                                Releases{V3_6, 0, 12}};
constexpr std::array kPromoteReplayChecksBackend{Releases{V3_6, 0, 4}};
constexpr std::array kSnapdbRenameSkipsDirSync{Releases{V3_4, 0, kOpen}, Releases{V3_5, 0, 35},
                                               Releases{V3_6, 0, 15}, Releases{V3_7, 0, 2}};
constexpr std::array kDefragRenameSkipsDirSync{Releases{V3_4, 0, kOpen}, Releases{V3_5, 0, 37},
                                               Releases{V3_6, 0, 18}, Releases{V3_7, 0, 5}};
constexpr std::array kAcceptMsgForOtherId{Releases{V3_4, 0, 32}, Releases{V3_5, 0, 14}};

// Bugs in the store, watches and auth.
constexpr std::array kStore{
    BugRow{Bug::MvccRestoreIgnoresLoneTombstone,
           "mvcc_restore_ignores_lone_tombstone",
           "A1",
           "#19179",
           "#19188",
           Critical,
           "3.4.34 to 3.4.35, 3.5.16 to 3.5.17",
           "WatchResumable",
           "After a restart, the index rebuild skips a tombstone whose key has no other record. "
           "The resumed compaction then deletes the tombstone, so a watch from that revision "
           "misses the deletion.",
           kLoneTombstone,
           {},
           {Bug::CompactDropsTombstoneAtRev}},
    BugRow{Bug::AuthOpsSkipCiSave,
           "auth_ops_skip_ci_save",
           "A2",
           "#11651",
           "#11652",
           Critical,
           "3.0 to 3.3.20, 3.4.0 to 3.4.7",
           "CiCoupled",
           "Changes to users and roles are saved without the consistent index, so a restart "
           "applies them twice. That member's auth revision runs ahead, and it rejects writes that "
           "the others apply.",
           kSkipCiSave,
           {},
           {}},
    BugRow{
        Bug::LeaseRevokeWithoutRootToken,
        "lease_revoke_without_root_token",
        "A3",
        "#11689",
        "#11691",
        Critical,
        "3.2.0 to 3.2.30",
        "StateEq",
        "A 3.2 member proposes the revocation of an expired lease without credentials, and applies "
        "revocations without a permission check.",
        kOfOlderLines,
        {},
        {}},
    BugRow{Bug::ApplyChecksLeasePerm,
           "apply_checks_lease_perm",
           "A3",
           "#11689",
           "#11691",
           Critical,
           "3.3 and later, in a cluster with 3.2",
           "StateEq",
           "A 3.3 member checks the permission to delete a lease's keys when it applies the "
           "revocation. Older members do not, so the same entry has two outcomes.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::CompactDropsTombstoneAtRev,
           "compact_drops_tombstone_at_rev",
           "B1",
           "#18089",
           "#18274",
           High,
           "3.4.33 and before, 3.5.15 and before",
           "WatchResumable",
           "A compaction at the revision of a deletion also removes its tombstone. A watch from "
           "that revision is accepted but misses the deletion.",
           kDropsTombstone,
           {},
           {Bug::MvccRestoreIgnoresLoneTombstone, Bug::CompactStopsAtGenerationEndingAtRev}},
    BugRow{Bug::RestoreIgnoresScheduledCompact,
           "restore_ignores_scheduled_compact",
           "B2",
           "#17780",
           "#17815",
           Critical,
           "3.4.31 and before, 3.5.13 and before",
           "RevMonotone",
           "A restart derives the current revision from the remaining records. If a compaction "
           "removed the newest records before a crash, revisions are reused.",
           kIgnoresScheduled,
           {Bug::CompactDropsTombstoneAtRev},
           {}},
    BugRow{Bug::CompactStopsAtGenerationEndingAtRev,
           "compact_stops_at_generation_ending_at_rev",
           "B3",
           "#22376",
           "PR #22377",
           Critical,
           "3.4.34 and later, 3.5.16 and later, 3.6, 3.7",
           "WatchResumable",
           "If a key is deleted and re-created at the compaction revision, the compaction stops at "
           "the key's old generation and deletes the new record.",
           kStopsAtGeneration,
           {},
           {Bug::CompactDropsTombstoneAtRev}},
    BugRow{Bug::WatchMinrevStaleWhenSynced,
           "watch_minrev_stale_when_synced",
           "B10",
           "#15271",
           "#15492",
           High,
           "3.4.24 and before, 3.5.7 and before",
           "WatchUnique",
           "Sending events to a synced watcher does not advance its next revision, so it receives "
           "old events again after the member installs a snapshot.",
           kStaleMinrev,
           {},
           {}},
    BugRow{Bug::WatchRestoreLowersMinrev,
           "watch_restore_lowers_minrev",
           "B11",
           "#20221",
           "#20281",
           High,
           "3.4.37, 3.5.21, 3.6.1 and before",
           "WatchFilter",
           "After the member installs a snapshot, a watch with a future start revision receives "
           "events from before that revision.",
           kLowersMinrev,
           {},
           {}},
    BugRow{Bug::ProgressForFutureWatch,
           "progress_for_future_watch",
           "B11",
           "#20221",
           "#20229",
           High,
           "3.4.37, 3.5.21, 3.6.1 and before",
           "WatchBookmarkable",
           "A watch with a future start revision receives a progress notification for an earlier "
           "revision.",
           kLowersMinrev,
           {},
           {}},
    BugRow{Bug::WatchSyncMarksUncancelledCompacted,
           "watch_sync_marks_uncancelled_compacted",
           "B12",
           "#17529",
           "#17555",
           High,
           "3.4.30 and before, 3.5.12 and before",
           "WatchResumable",
           "A watcher that needs a compacted revision is marked as synced if its channel is full, "
           "so it receives neither the missed events nor the compaction error.",
           kMarksUncancelled,
           {},
           {}},
    BugRow{Bug::ProgressBypassesEventChannel,
           "progress_bypasses_event_channel",
           "B13",
           "#15220",
           "#15237",
           High,
           "3.4.24 and before, 3.5.7 and before",
           "WatchBookmarkable",
           "A requested progress notification can overtake the events that it covers.",
           kBypassesChannel,
           {},
           {Bug::ProgressDeferredToNextEvent}},
    BugRow{Bug::ProgressDeferredToNextEvent,
           "progress_deferred_to_next_event",
           "B13",
           "#17507",
           "#17557",
           High,
           "3.4.25 to 3.4.30, 3.5.8 to 3.5.12",
           "",
           "A progress notification that cannot be sent at once is deferred until the next event, "
           "which may never come.",
           kDefersProgress,
           {},
           {Bug::ProgressBypassesEventChannel}},
    BugRow{Bug::WatchAcceptsRevMinusOne,
           "watch_accepts_rev_minus_one",
           "B14",
           "#20693",
           "#20707",
           High,
           "3.4.37, 3.5.23, 3.6.5 and before",
           "WatchResumable",
           "A watch from revision -1 makes all unsynced watchers in the same catch-up scan miss "
           "their events.",
           kMinusOne,
           {},
           {}},
    BugRow{Bug::StoreHashAfterInterruptedCompaction,
           "store_hash_after_interrupted_compaction",
           "B27",
           "#15919",
           "#15985",
           Medium,
           "3.5.5 to 3.5.9",
           "AlarmIsTrue",
           "A compaction that resumes after a restart hashes only the remaining records, so the "
           "corruption check raises a false alarm.",
           kInterruptedHash,
           {},
           {}},
};

// Bugs in applying entries, committing, defragmenting and installing snapshots.
constexpr std::array kEntries{
    BugRow{Bug::CiHookUsesApplyingEntry,
           "ci_hook_uses_applying_entry",
           "B4",
           "#13766",
           "#13854",
           Critical,
           "3.5.0 to 3.5.2",
           "StateEq",
           "If the backend commits just before an entry is applied, it saves the entry's index "
           "without its changes. After a crash, the member skips that entry.",
           kCiHookUsesApplyingEntry,
           {},
           {}},
    BugRow{Bug::DefragCommitSkipsHook,
           "defrag_commit_skips_hook",
           "B5",
           "#14685",
           "#14730",
           Critical,
           "3.5.0 to 3.5.5",
           "CiCoupled",
           "Defragmentation commits pending writes without the consistent index. After a crash at "
           "that point, the restart applies those entries twice.",
           kDefragCommitSkipsHook,
           {},
           {}},
    BugRow{Bug::CiNotMovedOnFailedApply,
           "ci_not_moved_on_failed_apply",
           "B6",
           "#13937",
           "#13942",
           Medium,
           "3.5.3",
           "NobodyPanics",
           "Entries that fail to apply do not advance the consistent index. Once a Raft snapshot "
           "is ahead of that index, the member cannot restart.",
           kCiNotMovedOnFailedApply,
           {},
           {}},
    BugRow{Bug::CiNotMovedOnTxlessApply,
           "ci_not_moved_on_txless_apply",
           "B6",
           "#14382",
           "#14419",
           Medium,
           "3.5.3 to 3.5.4",
           "NobodyPanics",
           "Entries that write nothing, such as a health check's alarm list request, do not "
           "advance the consistent index. A cluster that receives only health checks eventually "
           "cannot restart.",
           kCiNotMovedOnTxlessApply,
           {},
           {}},
    BugRow{Bug::TxnStripRangesOnNonproposer,
           "txn_strip_ranges_on_nonproposer",
           "B8",
           "#18667",
           "#21432",
           Critical,
           "3.1 to 3.6",
           "StateEq",
           "A transaction's reads are validated only by the member that received it; the others "
           "skip them. That member can therefore reject a transaction that the others apply.",
           kTxnStripRangesOnNonproposer,
           {},
           {}},
    BugRow{Bug::AuthCacheNotRebuiltOnRestart,
           "auth_cache_not_rebuilt_on_restart",
           "B9",
           "#14355",
           "#14410",
           Critical,
           "3.4.20",
           "StateEq",
           "After a restart, a member denies every user except root until a user or role changes, "
           "so it rejects writes that the others apply.",
           kAuthCacheNotRebuiltOnRestart,
           {},
           {}},
    BugRow{Bug::AuthCacheNotRebuiltOnSnapshot,
           "auth_cache_not_rebuilt_on_snapshot",
           "B9",
           "#14571",
           "#14648",
           Critical,
           "3.4.20 to 3.4.21, 3.5.5",
           "StateEq",
           "After installing a snapshot, a member (such as a newly added one) denies every user "
           "except root and rejects writes that the others apply.",
           kAuthCacheNotRebuiltOnSnapshot,
           {},
           {}},
    BugRow{Bug::DefragReusesTmpFile,
           "defrag_reuses_tmp_file",
           "B21",
           "#11613",
           "#11613",
           Critical,
           "3.4.3 and before",
           "HashesAgree",
           "Defragmentation reuses the temporary file of an interrupted defragmentation, so keys "
           "that were deleted in between reappear.",
           kDefragReusesTmpFile,
           {},
           {}},
    BugRow{Bug::WalHardstateBeforeSnapshot,
           "wal_hardstate_before_snapshot",
           "B22",
           "#10219",
           "#11888",
           Medium,
           "3.4.7 and before",
           "NobodyPanics",
           "The HardState is written before the snapshot that it refers to. A crash in between "
           "leaves a log that ends before its commit index, and the member cannot restart.",
           kWalHardstateBeforeSnapshot,
           {},
           {}},
    BugRow{Bug::DefragUnlockedVsSnapshot,
           "defrag_unlocked_vs_snapshot",
           "B28",
           "#20271",
           "#20650",
           Medium,
           "3.4.37 and before, 3.5.22 and before, 3.6.4 and before",
           "StateEq",
           "Defragmentation of the old backend races with a snapshot installation and overwrites "
           "the received file, so the member opens its old data in place of the snapshot.",
           kDefragUnlockedVsSnapshot,
           {},
           {}},
    BugRow{Bug::DefragFailureLeavesNilTx,
           "defrag_failure_leaves_nil_tx",
           "B35",
           "#18810",
           "#18842",
           Medium,
           "3.4.34 and before, 3.5.16 and before",
           "NobodyPanics",
           "A defragmentation that fails, for example on a full disk, does not reopen the "
           "backend's transactions, so the next read or write panics.",
           kDefragFailureLeavesNilTx,
           {},
           {}},
    BugRow{Bug::SnapdbCleanupRacesApply,
           "snapdb_cleanup_races_apply",
           "B28",
           "#18055",
           "PR #20657",
           Medium,
           "open; since 3.4.8",
           "NobodyPanics",
           "A second snapshot arrives while the first is waiting to be installed, and the cleanup "
           "deletes the first snapshot's file as outdated.",
           kAnyLine,
           {},
           {}},
    BugRow{Bug::SnapdbRenameSkipsDirSync,
           "snapdb_rename_skips_dir_sync",
           "B33",
           "#22340",
           "#22314",
           Medium,
           "all of 3.4, 3.5.34 and before, 3.6.14 and before, 3.7.1 and before",
           "NobodyPanics",
           "A received snapshot is renamed into place without an fsync of its directory. A power "
           "failure can undo the rename although the WAL refers to the snapshot, and the member "
           "cannot restart.",
           kSnapdbRenameSkipsDirSync,
           {},
           {}},
    BugRow{Bug::DefragRenameSkipsDirSync,
           "defrag_rename_skips_dir_sync",
           "B34",
           "unknown",
           "3.5.37",
           Medium,
           "all of 3.4, 3.5.36 and before, 3.6.17 and before, 3.7.4 and before",
           "NobodyPanics",
           "The defragmented file is renamed into place without an fsync of its directory. A power "
           "failure can bring back the old file, and if a Raft snapshot was taken since, the "
           "member cannot restart.",
           kDefragRenameSkipsDirSync,
           {},
           {}},
    BugRow{Bug::TxnEndBeforePanic,
           "txn_end_before_panic",
           "B29",
           "#18749",
           "#18799",
           Critical,
           "3.5.5 to 3.5.16",
           "HashesAgree",
           "When a transaction fails halfway, the member commits its partial changes and then "
           "panics. After a restart, the transaction counts as fully applied.",
           kTxnEndBeforePanic,
           {},
           {}},
    BugRow{Bug::LeaseRevokeUnsorted,
           "lease_revoke_unsorted",
           "B30",
           "#6558",
           "#6558",
           Critical,
           "before 3.1.0",
           "HashesAgree",
           "Each member deletes the keys of a revoked lease in a different order, so the same "
           "revision consists of different records.",
           kOfOlderLines,
           {},
           {}}};

// Bugs in Raft, reads, leases and membership.
constexpr std::array kCluster{
    BugRow{Bug::RaftEmitsUnstableCommitted,
           "raft_emits_unstable_committed",
           "B7",
           "#14370",
           "#14400",
           Critical,
           "3.4.20 and before, 3.5.4 and before",
           "AcknowledgedWriteSurvives",
           "A single-member cluster commits an entry that is only in memory, so a crash can lose "
           "an acknowledged write.",
           kRaftEmitsUnstableCommitted,
           {},
           {}},
    BugRow{Bug::ReadindexReusesRequestId,
           "readindex_reuses_request_id",
           "B15",
           "#20418",
           "#21399",
           Critical,
           "3.4.20 to 3.4.41, 3.5.27 and before, 3.6.8 and before",
           "LinearizableReads",
           "A ReadIndex retry reuses its request ID. If the retry is delayed, an old heartbeat "
           "reply can confirm a newer read, and a deposed leader returns stale data.",
           kReadindexReusesRequestId,
           {},
           {}},
    // The race is older than the retry, but without a reused ID every answer is valid.
    BugRow{Bug::ReadindexAnswerBeatsLeaderChange,
           "readindex_answer_beats_leader_change",
           "B15",
           "#20418",
           "#21375",
           Critical,
           "3.4.20 to 3.4.41, 3.5.27 and before, 3.6.8 and before",
           "LinearizableReads",
           "If a read index and a leader change arrive together, Go's `select` may take the read "
           "index. If that index was wrongly confirmed through a reused request ID, the deposed "
           "leader serves a stale read.",
           kReadindexReusesRequestId,
           {Bug::ReadindexReusesRequestId},
           {}},
    BugRow{Bug::ReadindexBeforeTermCommit,
           "readindex_before_term_commit",
           "B16",
           "#7331",
           "#7332",
           Critical,
           "3.1.0 to 3.1.1",
           "LinearizableReads",
           "A new leader serves reads before it has committed an entry in its own term, so its "
           "commit index may still be behind the previous leader's.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::ReadindexDroppedUntilTimeout,
           "readindex_dropped_until_timeout",
           "B16",
           "#12680",
           "#12762",
           Medium,
           "3.4.19 and before",
           "",
           "Reads that arrive while there is no leader, or before a new leader's first commit, are "
           "dropped, and the client waits until it times out.",
           kReadindexDroppedUntilTimeout,
           {},
           {}},
    BugRow{Bug::RevokeWithoutLeadershipCheck,
           "revoke_without_leadership_check",
           "B17",
           "#15247",
           "#16822",
           Critical,
           "3.4.30 and before, 3.5.12 and before",
           "LeaseNeverEarly",
           "A leader that was paused and deposed revokes leases by its own clock, although their "
           "clients have renewed them with the new leader.",
           kRevokeWithoutLeadershipCheck,
           {},
           {}},
    BugRow{Bug::LeaseRenewBeforeApplied,
           "lease_renew_before_applied",
           "B18",
           "#13690",
           "#13932",
           High,
           "3.4.19 and before, 3.5.2 and before",
           "LeaseNeverEarly",
           "A leader that has not yet applied a lease's grant reports that the lease does not "
           "exist, although a follower has already acknowledged the grant.",
           kLeaseRenewBeforeApplied,
           {},
           {}},
    BugRow{Bug::LeaseRenewNoRecheck,
           "lease_renew_no_recheck",
           "B18",
           "#20590",
           "#20615",
           High,
           "3.4.37 and before, 3.5.22 and before, 3.6.4 and before",
           "LeaseNeverEarly",
           "If a lease is revoked after a renewal has looked it up, the renewal still returns the "
           "full TTL.",
           kLeaseRenewNoRecheck,
           {},
           {}},
    BugRow{Bug::LeaseCheckpointFirstLeaderOnly,
           "lease_checkpoint_first_leader_only",
           "B19",
           "#13491",
           "#13508",
           Medium,
           "3.4.19 and before, 3.5.1 and before",
           "LeaseEnds",
           "Only the first leader checkpoints a lease's remaining TTL, so every later leader "
           "restarts the countdown from that old checkpoint.",
           kLeaseCheckpointFirstLeaderOnly,
           {},
           {}},
    BugRow{Bug::AuthRecoverKeepsTokenProviderOff,
           "auth_recover_keeps_token_provider_off",
           "B20",
           "#13172",
           "#13205",
           Medium,
           "3.4.18 and before, 3.5.4 and before",
           "LeaseEnds",
           "A member that learns from a snapshot that auth is enabled does not enable its token "
           "provider. As leader it cannot authenticate its own revocations, so no lease expires.",
           kAuthRecoverKeepsTokenProviderOff,
           {},
           {}},
    BugRow{Bug::CampaignWithUnappliedConf,
           "campaign_with_unapplied_conf",
           "B23",
           "#7280",
           "#7706",
           Critical,
           "before 3.2.0",
           "State Machine Safety",
           "A member campaigns before applying the membership changes in its log, so two "
           "disjoint majorities commit different entries.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::PrevoteIgnoresLowerTermSilently,
           "prevote_ignores_lower_term_silently",
           "B24",
           "#8501",
           "#8525",
           Medium,
           "before 3.4.0",
           "Progress",
           "A member ignores a PreVote with a lower term instead of rejecting it. The only member "
           "that could win never learns of the higher term, so no leader is elected.",
           kBeforePreVote,
           {},
           {}},
    BugRow{Bug::LearnerRefusesVote,
           "learner_refuses_vote",
           "B25",
           "PR #10998",
           "PR #10998",
           Medium,
           "before 3.4.0",
           "Progress",
           "A learner never votes, even if it has been promoted without knowing it. If the "
           "quorum needs its vote, no leader is elected.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::MemberUpdateNotOverwritten,
           "member_update_not_overwritten",
           "B26",
           "#19557",
           "#19563",
           High,
           "3.5.1 to 3.5.19",
           "MemberEq",
           "A learner's promotion is not saved in the backend's member record. 3.5 does not read "
           "that record, but after an upgrade to 3.6 the voter is a learner again.",
           kMemberUpdateNotOverwritten,
           {},
           {}},
    BugRow{Bug::MemberUpdateClearsLearner,
           "member_update_clears_learner",
           "B26",
           "#21694",
           "#21736",
           High,
           "all of 3.4, 3.5.30 and before, 3.6.11 and before",
           "MemberEq",
           "Updating a learner's peer URLs makes it a voter in the member list but not in Raft's "
           "configuration, so it can no longer be promoted.",
           kMemberUpdateClearsLearner,
           {},
           {}},
    BugRow{Bug::PromoteReplayChecksBackend,
           "promote_replay_checks_backend",
           "B32",
           "#20340",
           "#20387",
           Medium,
           "3.6.1 to 3.6.3; 3.6.0 already panics at the promotion",
           "NobodyPanics",
           "Replay after a restart skips the promotion of a member that was later removed. The v2 "
           "store still counts that member as a learner, so it refuses a second learner. Replay "
           "then writes an incomplete record for the second learner and panics.",
           kPromoteReplayChecksBackend,
           {},
           {}},
    BugRow{Bug::AcceptMsgForOtherId,
           "accept_msg_for_other_id",
           "B31",
           "#17078",
           "#17813",
           High,
           "3.4.31 and before, 3.5.13 and before",
           "NobodyPanics",
           "A member that rejoined with a new ID and an empty log accepts messages that a peer "
           "still sends to its old ID.",
           kAcceptMsgForOtherId,
           {},
           {}}};

constexpr std::array kZombieMembers{Releases{V3_5, 1, 26}};
constexpr std::array kForceIgnoresApplied{Releases{V3_4, 0, kOpen}, Releases{V3_5, 0, 22},
                                          Releases{V3_6, 0, 1}};
constexpr std::array kForceKeepsLearners{Releases{V3_4, 0, kOpen}, Releases{V3_5, 0, 25},
                                         Releases{V3_6, 0, 6}};

// Bugs in disaster recovery.
constexpr std::array kRecovery{
    BugRow{Bug::ZombieMembersInBackend,
           "zombie_members_in_backend",
           "B36",
           "#20967",
           "#20995",
           High,
           "3.5.1 to 3.5.25",
           "MemberEq",
           "Member records that disaster recovery left in the backend are never removed. 3.5 does "
           "not read "
           "them, but after an upgrade to 3.6 the old members are back.",
           kZombieMembers,
           {},
           {}},
    BugRow{Bug::ForceNewClusterIgnoresApplied,
           "force_new_cluster_ignores_applied",
           "B36",
           "#20055",
           "#20055",
           High,
           "all of 3.4, 3.5.21 and before, 3.6.0",
           "MemberEq",
           "--force-new-cluster trusts the WAL's commit index, which can be behind the backend. A "
           "member removal that it appends then reuses an already applied index and is skipped.",
           kForceIgnoresApplied,
           {},
           {}},
    BugRow{
        Bug::ForceNewClusterKeepsLearners,
        "force_new_cluster_keeps_learners",
        "B37",
        "#20893",
        "#20896",
        Medium,
        "all of 3.4, 3.5.24 and before, 3.6.5 and before",
        "ForcedClusterIsAlone",
        "--force-new-cluster removes only the voters of the last snapshot, so a learner that was "
        "added before that snapshot stays a member.",
        kForceKeepsLearners,
        {},
        {}}};

// Sorts the rows into the order of their enumerators.
constexpr std::array<BugRow, kBugs> in_order() {
  std::array<BugRow, kBugs> out{};
  const auto place = [&](const auto& rows) {
    for (const BugRow& row : rows) out.at(static_cast<std::size_t>(row.bug)) = row;
  };
  place(kStore), place(kEntries), place(kCluster), place(kRecovery);
  return out;
}

constexpr std::array<BugRow, kBugs> kTable = in_order();

static_assert(kStore.size() + kEntries.size() + kCluster.size() + kRecovery.size() == kBugs);

}  // namespace

std::span<const BugRow> bug_table() {
  return kTable;
}

const BugRow& row_of(Bug bug) {
  return kTable.at(static_cast<std::size_t>(bug));
}

}  // namespace orrery::server
