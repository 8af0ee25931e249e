// Rows of the table of quirks: defects of entries and files: how a member applies its log, commits, defragments,
// installs.
//   used by: bug_table.cc    uses: bug_switches.h
//   from: etcd's issues, as each row names them
#pragma once

#include <array>

#include "compat/bug_switches.h"

namespace orrery::server::rows {

// The line stands in for an older one; no release of it is known to have the defect.
inline constexpr std::array kOfOlderLines{Releases{Version::V3_4, 0, 0}};
// Not settled upstream: a switch in all of them, and a part of no release.
inline constexpr std::array kAnyLine{Releases{Version::V3_4, 0, 0}, Releases{Version::V3_5, 0, 0},
                                     Releases{Version::V3_6, 0, 0}};
inline constexpr std::array kCiHookUsesApplyingEntry{Releases{Version::V3_5, 0, 3}};
inline constexpr std::array kDefragCommitSkipsHook{Releases{Version::V3_5, 0, 6}};
inline constexpr std::array kCiNotMovedOnFailedApply{Releases{Version::V3_5, 3, 4}};
inline constexpr std::array kCiNotMovedOnTxlessApply{Releases{Version::V3_5, 3, 5}};
inline constexpr std::array kTxnStripRangesOnNonproposer{
    Releases{Version::V3_4, 0, kOpen}, Releases{Version::V3_5, 0, kOpen},
    Releases{Version::V3_6, 0, kOpen}, Releases{Version::V3_7, 0, 0}};
inline constexpr std::array kAuthCacheNotRebuiltOnRestart{Releases{Version::V3_4, 20, 21}};
inline constexpr std::array kAuthCacheNotRebuiltOnSnapshot{Releases{Version::V3_4, 20, 22},
                                                           Releases{Version::V3_5, 5, 6}};
inline constexpr std::array kDefragReusesTmpFile{Releases{Version::V3_4, 0, 4}};
inline constexpr std::array kWalHardstateBeforeSnapshot{Releases{Version::V3_4, 0, 8}};
inline constexpr std::array kDefragUnlockedVsSnapshot{
    Releases{Version::V3_4, 0, 38}, Releases{Version::V3_5, 0, 23}, Releases{Version::V3_6, 0, 5}};
inline constexpr std::array kTxnEndBeforePanic{Releases{Version::V3_5, 5, 17}};

inline constexpr std::array kEntries{
    BugRow{Bug::CiHookUsesApplyingEntry,
           "ci_hook_uses_applying_entry",
           "B4",
           "#13766",
           "#13854",
           Severity::Critical,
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
           Severity::Critical,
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
           Severity::Medium,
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
           Severity::Medium,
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
           Severity::Critical,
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
           Severity::Critical,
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
           Severity::Critical,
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
           Severity::Critical,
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
           Severity::Medium,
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
           Severity::Medium,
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
           Severity::Medium,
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
           Severity::Critical,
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
           Severity::Critical,
           "before 3.1.0",
           "HashesAgree",
           "The keys of a lease that ends are deleted in another order on each member: the same "
           "revision, made of different rows.",
           kOfOlderLines,
           {},
           {}}};

}  // namespace orrery::server::rows
