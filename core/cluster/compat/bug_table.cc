// Lists the historic etcd bugs that can be switched on, with the releases that had them (docs/museum.md).
#include <array>
#include <span>

#include "compat/bug_switches.h"

namespace orrery::server {
namespace {

using enum Severity;
using enum Version;

// -- which releases had it: facts of the museum's cards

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

// The line stands in for an older one; no release of it is known to have the defect.
constexpr std::array kOfOlderLines{Releases{V3_4, 0, 0}};
// Not settled upstream: a switch in all of them, and a part of no release.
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
constexpr std::array kTxnEndBeforePanic{Releases{V3_5, 5, 17}};
// The lines here that ask first whether an election could be won.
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
constexpr std::array kMemberUpdateClearsLearner{Releases{V3_5, 0, 31}, Releases{V3_6, 0, 12}};
constexpr std::array kAcceptMsgForOtherId{Releases{V3_4, 0, 32}, Releases{V3_5, 0, 14}};

// Bugs in the store, watches and auth.
constexpr std::array kStore{
    BugRow{Bug::RestoreIgnoresLoneTombstone,
           "mvcc_restore_ignores_lone_tombstone",
           "A1",
           "#19179",
           "#19188",
           Critical,
           "3.4.34 to 3.4.35, 3.5.16 to 3.5.17",
           "WatchResumable",
           "A restart skips a tombstone whose key it has not met; the compaction that goes on "
           "then deletes it, and a watch from that revision never hears of the deletion.",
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
           "Changes of users and roles reach the file without the consistent index, so a restart "
           "applies them twice: the auth revision grows on that member alone, and it refuses "
           "writes that the others take.",
           kSkipCiSave,
           {},
           {}},
    BugRow{Bug::LeaseRevokeWithoutRootToken,
           "lease_revoke_without_root_token",
           "A3",
           "#11689",
           "#11691",
           Critical,
           "3.2.0 to 3.2.30",
           "StateEq",
           "A member of 3.2 proposes the end of a lease in nobody's name, and ends leases without "
           "asking who wants it.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::ApplyChecksLeasePerm,
           "apply_checks_lease_perm",
           "A3",
           "#11689",
           "#11691",
           Critical,
           "3.3 and later, beside 3.2",
           "StateEq",
           "A member of 3.3 asks, when it applies the end of a lease, whether its keys may be "
           "deleted; beside members that do not ask, the same entry has two outcomes.",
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
           "A compaction at the revision of a deletion removes the tombstone too: a watch from "
           "that revision, which is not refused, misses the deletion.",
           kDropsTombstone,
           {},
           {Bug::RestoreIgnoresLoneTombstone, Bug::CompactStopsAtGenerationEndingAtRev}},
    BugRow{Bug::RestoreIgnoresScheduledCompact,
           "restore_ignores_scheduled_compact",
           "B2",
           "#17780",
           "#17815",
           Critical,
           "3.4.31 and before, 3.5.13 and before",
           "RevMonotone",
           "A restart takes the current revision from the rows that are left; where a compaction "
           "had removed the newest ones before a crash, revisions are given out twice.",
           kIgnoresScheduled,
           {Bug::CompactDropsTombstoneAtRev},
           {}},
    BugRow{Bug::CompactStopsAtGenerationEndingAtRev,
           "compact_stops_at_generation_ending_at_rev",
           "B3",
           "#22376",
           "PR #22377",
           Critical,
           "3.4.34 and later, 3.5.16 and later, 3.6",
           "WatchResumable",
           "A compaction stops at the generation that ends at its revision and deletes the row of "
           "a key that was created again in that very revision.",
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
           "What a watcher was told does not move its next revision, so an installed snapshot "
           "makes it hear old events again.",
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
           "After a snapshot was installed, a watch that begins in the future hears of what comes "
           "before its beginning.",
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
           "A watch that begins in the future is told of progress below its beginning.",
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
           "A watcher behind a compaction whose channel is full counts as having caught up: no "
           "events, and no word of the compaction.",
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
           "Progress that was asked for overtakes the events it speaks of.",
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
           "Progress that cannot be given at once waits for the next event, which may never come.",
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
           "One watch from revision -1 makes the scan for all watchers chosen with it come back "
           "empty.",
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
           "A compaction that goes on after a restart keeps a hash of the rows that were left, "
           "and the members' comparison raises a false alarm.",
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
           "A commit in the moment between an entry's turn and its lock saves the entry's index "
           "without its changes: a crash then, and the restart leaves the entry out.",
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
           "A defragmentation commits what is pending without the consistent index: a crash "
           "then, and the restart applies those entries twice.",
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
           "Entries that were refused do not move the consistent index; once a snapshot of the "
           "log lies ahead of it, the member does not start again.",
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
           "The same for entries that change nothing, such as a list of alarms: a cluster that "
           "is only asked how it is does not start again.",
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
           "Where nobody waits for a transaction's answer its reads are left out before anything "
           "is checked: one member refuses what the others carry out.",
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
           "After a restart a member allows nobody but root anything until users or roles "
           "change, and refuses what the others write.",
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
           "The same for a member that has got a snapshot, such as one that was just added.",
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
           "A defragmentation goes on with the file that an interrupted one has left: keys that "
           "were deleted in between are back.",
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
           "The hard state is written before the snapshot that it speaks of: a crash in between "
           "leaves a log that ends before its commit index, and the member does not start again.",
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
           "A defragmentation of the old file and the installation of a snapshot take the same "
           "name one after the other: the member opens the old data as if they were the new.",
           kDefragUnlockedVsSnapshot,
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
           "A second snapshot arrives while the first waits to be installed, and its file is "
           "removed as outdated.",
           kAnyLine,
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
           "A transaction that cannot go on is ended before the panic: the half of it that was "
           "done reaches the file, and the restart takes it for the whole.",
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
           "The keys of a lease that ends are deleted in another order on each member: the same "
           "revision, made of different rows.",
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
           "A member alone counts an entry as committed that it has only in memory: a client is "
           "told of a write that a crash takes back.",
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
           "A question for the read index is asked again under its old id: a late copy lets an "
           "old heartbeat vouch for a newer read at a leader that was replaced.",
           kReadindexReusesRequestId,
           {},
           {}},
    BugRow{Bug::ReadindexBeforeTermCommit,
           "readindex_before_term_commit",
           "B16",
           "#7331",
           "#7332",
           Critical,
           "3.1.0 to 3.1.1",
           "LinearizableReads",
           "A new leader answers reads before it has committed anything in its term, and may not "
           "know yet what its predecessor had committed.",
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
           "Reads that come so early, or while nobody leads, are forgotten: the client waits "
           "until its time is over.",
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
           "A leader that stood still and was replaced ends leases by its own clock, though "
           "their clients have renewed them with its successor.",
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
           "A leader that has not applied a lease's grant yet says that there is no such lease, "
           "though a follower has told the client of it.",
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
           "A renewal that finds the lease, and is held up until it has ended, promises its "
           "whole time all the same.",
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
           "Only the first leader writes down how much of a lease is left: with each later one "
           "it begins again where that stood.",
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
           "A member that learns from a snapshot that users need tokens does not begin to keep "
           "any: once it leads, it cannot prove itself and no lease ends.",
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
           "A member stands for leader by a configuration that the log has replaced: two "
           "majorities that do not meet decide differently.",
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
           "Who is asked for a pre-vote of a lower term says nothing, so that the one who could "
           "win never hears of the higher term: nobody comes to lead.",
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
           "A learner votes for nobody, also one that was promoted and has not heard of it: the "
           "majority that needs it finds no leader.",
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
           "A learner's promotion is not written into its row. 3.5 does not look there; after an "
           "upgrade to 3.6 the voter is a learner again.",
           kMemberUpdateNotOverwritten,
           {},
           {}},
    BugRow{Bug::MemberUpdateClearsLearner,
           "member_update_clears_learner",
           "B26",
           "#21694",
           "#21736",
           High,
           "3.5.30 and before, 3.6.11 and before",
           "MemberEq",
           "New peer URLs make a learner a voter in the list of members, and not for Raft: it "
           "can be promoted no more.",
           kMemberUpdateClearsLearner,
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
           "A member that came back under a new id, with an empty log, takes messages for its "
           "own that a peer still sends to the old one.",
           kAcceptMsgForOtherId,
           {},
           {}}};

// Each at the place of its enumerator.
constexpr std::array<BugRow, kBugs> in_order() {
  std::array<BugRow, kBugs> out{};
  const auto place = [&](const auto& rows) {
    for (const BugRow& row : rows) out.at(static_cast<std::size_t>(row.bug)) = row;
  };
  place(kStore), place(kEntries), place(kCluster);
  return out;
}

constexpr std::array<BugRow, kBugs> kTable = in_order();

static_assert(kStore.size() + kEntries.size() + kCluster.size() == kBugs);

}  // namespace

std::span<const BugRow> bug_table() {
  return kTable;
}

const BugRow& row_of(Bug bug) {
  return kTable.at(static_cast<std::size_t>(bug));
}

}  // namespace orrery::server
