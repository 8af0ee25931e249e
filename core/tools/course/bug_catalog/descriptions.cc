#include "course/bug_catalog/descriptions.h"

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "base/switches/bugs.h"
#include "base/text.h"

namespace orrery::bug_catalog {
namespace {

using switches::Bug;

struct DescribedBug {
  Bug bug;
  BugDescription description;
  std::string_view pending_fix = {};
};

constexpr auto kDescribedBugs = std::to_array<DescribedBug>({
    {Bug::MvccRestoreIgnoresLoneTombstone,
     {"A1-lost-delete", "A watch that lost a delete",
      "A member crashed during a compaction. After its restart, a watch from the compaction "
      "revision reported no error, but never delivered a key's deletion.",
      "missing delete event, tombstone, resumable"}},
    {Bug::AuthOpsSkipCiSave,
     {"A2-three-years", "The corruption that hid for three years",
      "In a cluster with authentication, one member restarted. From then on it lacked writes that "
      "the others had, and a read's result depended on the member that answered.",
      "data inconsistency, auth revision in header is old, grant permission, role"}},
    {Bug::LeaseRevokeWithoutRootToken,
     {"A3-mixed-versions", "An expired lease's keys survive on an upgraded member",
      "During an upgrade from 3.2 to 3.3 with authentication on, a lease expired. Its keys stayed "
      "on the upgraded member, and the members' revisions drifted apart.",
      "data inconsistency, rolling upgrade, mixed versions, user name is empty"}},
    {Bug::ApplyChecksLeasePerm,
     {"A3-second-path", "A denied lease revocation still deletes keys",
      "In a cluster of 3.2 and 3.3 members, a user was denied permission to revoke a lease. The "
      "older members revoked it anyway.",
      "data inconsistency, rolling upgrade, mixed versions, permission denied, auth"},
     "#11691 covers only the revocations that a 3.2 member proposes"},
    {Bug::CompactDropsTombstoneAtRev,
     {"B1-tombstone-dropped", "A compaction hides a delete from a watch",
      "The store was compacted at the revision of a deletion. A watch from that revision was "
      "accepted, but never delivered the deletion.",
      "missing delete event, dropped event, tombstone"}},
    {Bug::RestoreIgnoresScheduledCompact,
     {"B2-revision-falls", "The revision goes backward after a crash",
      "A member crashed during a compaction and came back with a lower revision. It then gave new "
      "writes revisions that had been used before.",
      "revision decreases, kill"}},
    {Bug::CompactStopsAtGenerationEndingAtRev,
     {"B3-live-value-compacted", "A compaction deletes a live value",
      "One transaction deleted keys with `--from-key` and wrote them again. After a compaction at "
      "that revision, "
      "a read made the member panic. It restarted and looked healthy, but the keys were gone.",
      "data loss"},
     "PR #22377 is proposed"},
    {Bug::WatchMinrevStaleWhenSynced,
     {"B10-old-events-again", "A watch repeats old events",
      "A member was partitioned and caught up from a snapshot. Its watches then delivered events "
      "that they had already delivered.",
      "duplicate events, watch goes back in time, network partition"}},
    {Bug::WatchRestoreLowersMinrev,
     {"B11-before-its-beginning", "A watch gets events from before its start",
      "A client watched a lagging member from a revision that the member had not reached. After "
      "the member caught up, the watch delivered earlier events.",
      "future revision, old events"}},
    {Bug::ProgressForFutureWatch,
     {"B11a-progress-below-beginning", "A progress notification is older than its watch",
      "A watch from a future revision received a progress notification for an earlier one. A "
      "client that resumed from it started too early.",
      "bookmark, progress notify"}},
    {Bug::WatchSyncMarksUncancelledCompacted,
     {"B12-slow-watcher", "A slow watcher silently skips events",
      "A client read its watch slowly while the store was compacted. It missed events, and never "
      "got the error that would have told it so.",
      "lost events, unsynced, required revision has been compacted, stream starvation"}},
    {Bug::ProgressBypassesEventChannel,
     {"B13-progress-overtakes", "A progress notification overtakes events",
      "A client requested a progress notification and got it before the events that it covers. On "
      "resuming from it, the client missed those events.",
      "bookmark, RequestProgress, progress notify, out of order, watch"}},
    {Bug::ProgressDeferredToNextEvent,
     {"B13a-progress-never-told", "A progress request is never answered",
      "A client requested a progress notification on a quiet watch, and none came, even when it "
      "asked again.",
      "bookmark, RequestProgress, progress notify, stuck"}},
    {Bug::WatchAcceptsRevMinusOne,
     {"B14-minus-one", "One client's bad watch makes others miss events",
      "One client watched from revision -1. Other clients' watches that were catching up at that "
      "moment lost their events.",
      "negative revision"}},
    {Bug::StoreHashAfterInterruptedCompaction,
     {"B27-false-alarm", "A CORRUPT alarm on a healthy cluster",
      "A member restarted during a compaction. The cluster then raised a CORRUPT alarm and refused "
      "writes, although all members had the same data.",
      "false positive, hash mismatch, hashkv, corruption check"}},
    {Bug::CiHookUsesApplyingEntry,
     {"B4-index-ahead", "A member loses a write when it is killed",
      "A member was killed under load. After its restart it lacked a committed write, and its "
      "revision stayed behind the others'.",
      "data inconsistency, consistent index, out of memory, OOM, SIGKILL"}},
    {Bug::DefragCommitSkipsHook,
     {"B5-index-behind", "A crash during defragmentation applies writes twice",
      "A member crashed during an online defragmentation. After its restart, its revision was "
      "higher than the others'.",
      "data inconsistency, inconsistent revision"}},
    {Bug::CiNotMovedOnFailedApply,
     {"B6-refused-entries", "A member cannot restart after denied requests",
      "With authentication on, a member took a snapshot after a series of denied requests. Its "
      "next start ended in a panic about a missing snapshot file.",
      "failed to find database snapshot file, snap.db, snapshot-count"}},
    {Bug::CiNotMovedOnTxlessApply,
     {"B6a-health-probes", "An idle cluster cannot restart",
      "A cluster received only health checks for a long time. When a member restarted, it panicked "
      "about a missing snapshot file.",
      "failed to find database snapshot file, snap.db, alarm list, liveness probe"}},
    {Bug::RaftEmitsUnstableCommitted,
     {"B7-write-taken-back", "A single member loses an acknowledged write",
      "A cluster of one member answered a put with OK and then crashed. After the restart, the key "
      "was not there.",
      "durability, data loss"}},
    {Bug::TxnStripRangesOnNonproposer,
     {"B8-two-outcomes", "A transaction fails on one member and succeeds on the rest",
      "A transaction with a write and an invalid read returned an error. The member that answered "
      "did not apply the write, but the others did.",
      "data inconsistency, range on a compacted revision"}},
    {Bug::AuthCacheNotRebuiltOnRestart,
     {"B9-denied-after-restart", "Permission denied after a restart",
      "After a member restarted, it denied every user except root, and it lacked the writes that "
      "those users made through other members.",
      "data inconsistency, auth, role"}},
    {Bug::AuthCacheNotRebuiltOnSnapshot,
     {"B9a-denied-after-snapshot", "Permission denied on a newly added member",
      "A member that was added, or had caught up from a snapshot, denied every user except root, "
      "and lacked those users' writes.",
      "data inconsistency, auth, role"}},
    {Bug::ReadindexReusesRequestId,
     {"B15-old-proof", "A read that went back in time",
      "A leader was paused and replaced. It then answered a linearizable read with a value that "
      "had already been overwritten.",
      "stale read, linearizability, process pause"}},
    {Bug::ReadindexBeforeTermCommit,
     {"B16-read-before-commit", "A new leader serves a stale read",
      "Right after an election, a linearizable read did not return a write that had been "
      "acknowledged before it.",
      "linearizability, leader change"}},
    {Bug::ReadindexDroppedUntilTimeout,
     {"B16a-read-forgotten", "Reads time out after a leader change",
      "A read that arrived during an election hung until it timed out, although a new leader was "
      "elected long before that.",
      "timed out waiting for read index response, slow range"}},
    {Bug::RevokeWithoutLeadershipCheck,
     {"B17-stalled-leader", "A stalled leader revokes live leases",
      "The leader stalled on a slow disk and was replaced. Leases that clients had kept alive were "
      "then revoked, and their keys were deleted.",
      "lease expires early, fdatasync, lock or session lost"}},
    {Bug::LeaseRenewBeforeApplied,
     {"B18-unknown-lease", "A new lease is not found",
      "A client was granted a lease and renewed it at once. The renewal said that the lease did "
      "not exist.",
      "requested lease not found, keepalive, TTL"}},
    {Bug::LeaseRenewNoRecheck,
     {"B18a-renewed-after-its-end", "A revoked lease is renewed",
      "A renewal returned the lease's full TTL, although the lease had been revoked and its keys "
      "were gone.",
      "keepalive, race"}},
    {Bug::LeaseCheckpointFirstLeaderOnly,
     {"B19-time-comes-back", "A lease gains time at each leader change",
      "With lease checkpoints on, a long lease's remaining TTL went up again whenever the leader "
      "changed, so that it could outlive its TTL indefinitely.",
      "TTL reset, lease never expires"}},
    {Bug::AuthRecoverKeepsTokenProviderOff,
     {"B20-leases-for-ever", "Leases never expire under a new leader",
      "With authentication on, a member that had caught up from a snapshot became the leader. From "
      "then on, no lease expired and no leased key was deleted.",
      "invalid auth token, failed to revoke lease, negative TTL"}},
    {Bug::DefragReusesTmpFile,
     {"B21-deleted-and-back", "Deleted keys come back after a defragmentation",
      "A defragmentation was interrupted. After the next one, a member had keys again that had "
      "been deleted in between.",
      "db.tmp, data inconsistency"}},
    {Bug::WalHardstateBeforeSnapshot,
     {"B22-state-before-snapshot", "A crash while receiving a snapshot stops a member for good",
      "A lagging member crashed while it received a snapshot. Every start then panicked, because "
      "its commit index was beyond its log.",
      "state.commit is out of range, loadState, WAL"}},
    {Bug::CampaignWithUnappliedConf,
     {"B23-two-majorities", "Two leaders commit different entries",
      "The cluster grew and was then partitioned. Each side had a leader, and they committed "
      "different entries at the same index.",
      "split brain, membership change, configuration change"}},
    {Bug::PrevoteIgnoresLowerTermSilently,
     {"B24-silent-pre-vote", "An election never ends after PreVote is turned on",
      "PreVote was turned on one member at a time. A majority was up and connected, but never "
      "elected a leader.",
      "no leader, deadlock, rolling upgrade, migration"}},
    {Bug::LearnerRefusesVote,
     {"B25-learner-says-nothing", "No leader after a learner's promotion",
      "The leader crashed just after it promoted a learner. A majority was up, but never elected a "
      "leader.",
      "election stuck"}},
    {Bug::MemberUpdateNotOverwritten,
     {"B26-learner-again", "A voter is a learner again after an upgrade",
      "A learner was promoted in 3.5. After the upgrade to 3.6 it was a learner again. With "
      "several such members, 3.6 exited with \"too many learner members in cluster\".",
      "too many learner members in cluster"}},
    {Bug::MemberUpdateClearsLearner,
     {"B26a-url-of-a-learner", "A learner cannot be promoted after its URL changes",
      "After `member update`, a learner was listed as a voter. It had no vote, and its promotion "
      "was refused.",
      "can only promote a learner member, peer URL, IsLearner"}},
    {Bug::DefragUnlockedVsSnapshot,
     {"B28-old-file-again", "A member goes back to old data after a snapshot",
      "A member received a snapshot during a defragmentation, and panicked with \"Page expected to "
      "be: 5\". The same race can "
      "leave a member running with the others' applied index but its old keys, which the script "
      "shows.",
      "data inconsistency, race"}},
    {Bug::SnapdbCleanupRacesApply,
     {"B28a-removed-too-early", "A slow member panics on its second snapshot",
      "A slow member received two snapshots in a row. While it was running, it panicked with "
      "\"failed to find database snapshot file\".",
      "failed to find database snapshot file, snap.db"},
     "PR #22046 is proposed"},
    {Bug::TxnEndBeforePanic,
     {"B29-half-a-transaction", "Half a transaction is applied",
      "A member panicked in the middle of a transaction. After its restart, it had some of the "
      "transaction's writes and lacked the others.",
      "atomicity, partial write, data inconsistency"}},
    {Bug::LeaseRevokeUnsorted,
     {"B30-order-of-deletion", "Members' hashes differ after a lease expires",
      "A lease with several keys was revoked. Watchers on different members saw the deletions in "
      "different orders, and the members' hashes differed.",
      "hash mismatch"}},
    {Bug::AcceptMsgForOtherId,
     {"B31-message-for-another", "A member panics when it rejoins",
      "A member was removed, wiped and added again at the same address. It panicked at the "
      "leader's first heartbeat.",
      "tocommit is out of range, lastIndex, re-add, replace"}},
    {Bug::ReadindexAnswerBeatsLeaderChange,
     {"B15a-answer-beats-leader-change", "A deposed leader serves a stale read",
      "A member that already followed a new leader answered an earlier linearizable read with an "
      "overwritten value.",
      "linearizability, process pause, race"}},
    {Bug::PromoteReplayChecksBackend,
     {"B32-promotion-skipped", "A member panics at restart after membership changes",
      "Two learners were added and promoted, and one was removed. A member that then restarted "
      "panicked while it replayed its log.",
      "raftAttributes key doesn't exist, bootstrap"}},
    {Bug::SnapdbRenameSkipsDirSync,
     {"B33-snapshot-without-name", "A power failure loses a received snapshot",
      "A member lost power soon after it received a snapshot. Every start then panicked about a "
      "missing snapshot file.",
      "failed to find database snapshot file, snap.db, fsync"}},
    {Bug::DefragRenameSkipsDirSync,
     {"B34-defragmentation-undone", "A power failure undoes a defragmentation",
      "A member lost power some time after a defragmentation. Its old database file came back, and "
      "it could not start.",
      "failed to find database snapshot file, fsync"}},
    {Bug::ZombieMembersInBackend,
     {"B36-zombie-members", "Removed members come back after an upgrade",
      "A cluster had once been recovered with --force-new-cluster. After the upgrade to 3.6, "
      "members that were long gone were in the member list again.",
      "zombie members, v2 store, disaster recovery, snapshot restore"}},
    {Bug::ForceNewClusterIgnoresApplied,
     {"B36a-removal-skipped", "A forced new cluster keeps an old member",
      "A member was started with --force-new-cluster, and its member list still had a member of "
      "the old cluster.",
      "disaster recovery"}},
    {Bug::ForceNewClusterKeepsLearners,
     {"B37-learner-left-behind", "A forced new cluster keeps an old learner",
      "A member was started with --force-new-cluster, and its member list still had the old "
      "cluster's learner.",
      "disaster recovery"}},
    {Bug::DefragFailureLeavesNilTx,
     {"B35-failed-defrag", "A member panics after a failed defragmentation",
      "A defragmentation failed on a full disk. The member panicked at its next request.",
      "no space left on device, SIGSEGV"}},
    {Bug::WalKeepsOverwrittenEntries,
     {"B38-overwritten-entries-return", "A restart brings back overwritten entries",
      "Two of three members restarted and elected a leader. A write that had been acknowledged was "
      "gone, although one of them had it on its disk.",
      "data loss, WAL, ReadAll, truncation, resurrected entries"},
     "PR #22443 is proposed"},
    {Bug::RevokeQueueOutlivesLeadership,
     {"B39-revocations-wait", "A former leader revokes renewed leases",
      "A leader was partitioned just as many leases expired. Seconds after the network had healed, "
      "leases that clients had renewed with the new leader were revoked.",
      "lease expired, keep-alive, failed to revoke lease"},
     "we know of no report"},
    {Bug::RemovedLeaderAnswersReads,
     {"B40-removed-leader-reads", "A removed leader serves a stale read",
      "The leader of two members was removed from the cluster. Just before it exited, a "
      "linearizable read "
      "from it missed a write that the other member had acknowledged.",
      "member remove, ReadIndex, singleton, single voter, linearizability"}},
    {Bug::AlarmDropsAuthChecks,
     {"B41-alarm-without-auth", "An alarm switches authorization off",
      "A cluster with authentication ran out of space. A user without any role could then delete "
      "keys, "
      "except on a member that had restarted.",
      "NOSPACE, CORRUPT, permission denied, RBAC, data inconsistency"}},
});

constexpr auto kDescribedReports = std::to_array<BugDescription>({
    {"16028-restored-from-backup", "Watchers do not notice a restore from backup",
     "After a restore, the revision went back. Kubernetes controllers kept their old caches and "
     "saw no new events.",
     "snapshot restore, informer, bump revision"},
    {"21640-learner-refused", "A learner cannot be added while a member is down",
     "With one member down, `member add` was refused even for a learner, which has no vote.",
     "unhealthy cluster, strict reconfig check"},
    {"6278-name-of-an-election", "The only candidate of an election never wins",
     "A client's campaign hung, because an unrelated key began with the election's name.",
     "concurrency, prefix, lock"},
    {"7512-removed-member-starts", "A removed member is started again",
     "A removed member was restarted with its old data directory, and must shut down.",
     "the member has been permanently removed from the cluster"},
    {"joins-with-removed-id", "A joining member gets a removed member's ID",
     "A member that joined with an empty disk panicked at the leader's first heartbeat.",
     "tocommit is out of range"},
    {"progress-of-another-watch", "A progress notification overtakes a new watch's events",
     "A notification that was requested before a watch existed arrived ahead of that watch's first "
     "events.",
     "bookmark, RequestProgress, progress notify"},
    {"refused-put-is-replayed", "A put that NOSPACE refused is applied after a restart",
     "On etcd 3.4, a member restarted after `alarm disarm`. It then had a key that the others "
     "lacked, and a higher revision.",
     "database space exceeded, quota, alarm, data inconsistency, consistent index"},
    {"renewed-while-revoked", "A lease ends right after its renewal",
     "A renewal returned a TTL, and the lease was revoked a moment later.", "keepalive, race"},
});

const DescribedBug& described(Bug bug) {
  const auto found = std::ranges::find(kDescribedBugs, bug, &DescribedBug::bug);
  check(found != kDescribedBugs.end(), "every bug has a row in bug_catalog/descriptions.cc");
  return *found;
}

}  // namespace

const BugDescription& description_of(Bug bug) {
  return described(bug).description;
}

std::string_view pending_fix_of(Bug bug) {
  return described(bug).pending_fix;
}

std::string fix_text(const server::BugRow& row) {
  const std::string_view pending = pending_fix_of(row.bug);
  return pending.empty() ? text("fixed by {}", row.fix) : text("not fixed: {}", pending);
}

std::span<const BugDescription> report_descriptions() {
  return kDescribedReports;
}

}  // namespace orrery::bug_catalog
