#include "course/bug_catalog/log_messages.h"

#include <array>

#include "base/switches/bugs.h"

namespace orrery::bug_catalog {
namespace {

using server::Bug;
using server::Symptom;

constexpr std::string_view kSnapshotOfRunningMember = "failed to open snapshot backend";

constexpr std::array kBugMessages{
    KnownMessage{.phrases = "range cannot find rev",
                 .bugs = {Bug::CompactStopsAtGenerationEndingAtRev}},
    KnownMessage{.phrases = "failed to find database snapshot file|recovering backend from "
                            "snapshot error",
                 .bugs = {Bug::CiNotMovedOnFailedApply, Bug::CiNotMovedOnTxlessApply,
                          Bug::SnapdbRenameSkipsDirSync, Bug::DefragRenameSkipsDirSync},
                 .unless = kSnapshotOfRunningMember},
    KnownMessage{.phrases = "failed to find database snapshot file",
                 .bugs = {Bug::SnapdbCleanupRacesApply},
                 .unless = "failed to recover v3 backend|recovering backend from snapshot error"},
    KnownMessage{.phrases = "Page expected to be:", .bugs = {Bug::DefragUnlockedVsSnapshot}},
    KnownMessage{.phrases = "tocommit(...is out of range", .bugs = {Bug::AcceptMsgForOtherId}},
    KnownMessage{.phrases = "unexpected error during txn", .bugs = {Bug::TxnEndBeforePanic}},
    KnownMessage{.phrases = "membership: too many learner member",
                 .bugs = {Bug::MemberUpdateNotOverwritten, Bug::PromoteReplayChecksBackend}},
    KnownMessage{.phrases = "failed compaction hash check",
                 .symptom = Symptom::Alarm,
                 .bugs = {Bug::StoreHashAfterInterruptedCompaction}},
    KnownMessage{.phrases = "compaction encountered error...is a future revision",
                 .symptom = Symptom::Differ,
                 .bugs = {Bug::RestoreIgnoresScheduledCompact}},
    KnownMessage{.phrases = "lease_revoke:...user name is empty",
                 .symptom = Symptom::Differ,
                 .bugs = {Bug::LeaseRevokeWithoutRootToken}},
    KnownMessage{.phrases = "range_perm_cache.go...user doesn't exist",
                 .symptom = Symptom::Differ,
                 .bugs = {Bug::AuthCacheNotRebuiltOnRestart, Bug::AuthCacheNotRebuiltOnSnapshot}},
    KnownMessage{.phrases = "failed to revoke...auth: invalid auth token",
                 .symptom = Symptom::Lease,
                 .bugs = {Bug::AuthRecoverKeepsTokenProviderOff}},
};

// The messages with which etcd exits come first.
constexpr std::array kOperatorMistakes{
    KnownMessage{
        "Was the raft log corrupted, truncated, or lost?|tocommit(",
        "The usual cause is no bug: the member lost its data directory, or got an older copy of "
        "it, "
        "and started again under its old ID. The leader still remembers the entries that it had "
        "acknowledged. Remove the member with `etcdctl member remove`, add it again, and start it "
        "with an empty data directory and --initial-cluster-state=existing."},
    KnownMessage{
        "has already been bootstrapped",
        "The usual cause is no bug: the member started with an empty data directory, but the "
        "cluster knows that it has run before. Check --data-dir. If the data is lost, remove the "
        "member, add it again, and start it with --initial-cluster-state=existing."},
    KnownMessage{"failed to recover v3 backend from snapshot|recovering backend from snapshot "
                 "error|failed to find database snapshot file|of the backend is missing",
                 "The usual cause is no bug: member/snap/db was deleted, or replaced by an older "
                 "file or by a snapshot that was copied in place of `snapshot restore`. `orrery "
                 "open` on the data directories gives the repair steps.",
                 Symptom::Stops,
                 {},
                 kSnapshotOfRunningMember},
    KnownMessage{"both member and proxy directories exist",
                 "The usual cause is no bug: etcd once ran as a v2 proxy in this data directory. "
                 "Move the proxy folder out of it."},
    KnownMessage{"permanently removed from the cluster",
                 "The usual cause is no bug: the member was removed. It stops with this message "
                 "when it learns "
                 "of that, and at every later start. To bring it back, add it again, and start it "
                 "with an empty directory and "
                 "--initial-cluster-state=existing."},
    KnownMessage{
        "member count is unequal|unmatched member while checking PeerURLs|PeerURLs: no match found",
        "The usual cause is no bug: --initial-cluster differs from the cluster's member "
        "list. Run `etcdctl member add` first, and use the value that it prints.",
        Symptom::Members},
    KnownMessage{"cannot fetch cluster info from peer urls",
                 "The usual cause is no bug: the member has an empty data directory and "
                 "--initial-cluster-state=existing, but reaches no other member. Check that they "
                 "run, and check --initial-cluster and the peer certificates."},
    KnownMessage{"couldn't find local name|but missing from --initial-",
                 "The usual cause is no bug: --name and --initial-advertise-peer-urls do not "
                 "match an entry of --initial-cluster. Make them agree."},
    KnownMessage{"walpb: crc mismatch|wal: crc mismatch|wal: file not found|wal: max entry size "
                 "limit exceeded|failed to read WAL, cannot be repaired|state.commit",
                 "The usual cause is no bug: a WAL or .snap file was deleted, copied while etcd "
                 "ran, or damaged by a power failure or a full disk. `orrery open` on the data "
                 "directories gives the repair steps."},
    KnownMessage{"invalid database|freepages: failed to get all reachable pages|invalid freelist "
                 "page|Page expected to be:|but self identifies as|signal SIGBUS|mvcc: cannot "
                 "unmarshal event|failed "
                 "to unmarshal mvccpb.KeyValue",
                 "The usual cause is no bug: the db file was damaged by a power failure, the disk "
                 "or an incomplete copy. "
                 "`orrery open` on the data directories gives the repair steps."},
    KnownMessage{"cluster cannot be downgraded|lower than determined cluster version",
                 "The usual cause is no bug: an older etcd started on the data of a newer "
                 "cluster. Start the newer release again, and follow etcd's downgrade guide."},
    KnownMessage{"bind: address already in use|bind: cannot assign requested address",
                 "The usual cause is no bug: another process has the port, or the address is not "
                 "this host's. Check --listen-client-urls and --listen-peer-urls."},
    KnownMessage{"no space left on device",
                 "The usual cause is no bug: the disk is full. Free space outside the data "
                 "directory, and do not delete WAL files."},
    KnownMessage{"exist without desired file permission",
                 "The usual cause is no bug: etcd 3.4.10 to 3.4.12, 3.3.23 and 3.3.24 refuse a "
                 "data directory whose mode is "
                 "not 700, usually because it is too open. Run `chmod 700` on it. Later releases "
                 "only warn."},
    KnownMessage{"cannot access data directory|cannot access member directory|error listing data "
                 "dir|failed to list data directory|/member: permission denied|/snap: permission "
                 "denied|/db: permission denied|wal: permission denied",
                 "The usual cause is no bug: etcd's user cannot write to the data directory, "
                 "often after a restore as root. Check its owner and its mount."},
    KnownMessage{
        "cluster ID mismatch",
        "The usual cause is no bug: a member was bootstrapped or restored separately, or kept the "
        "data directory of an earlier cluster. `orrery open` on the data directories shows which.",
        Symptom::Stuck},
    KnownMessage{"database space exceeded",
                 "The usual cause is no bug: the store has reached --quota-backend-bytes. "
                 "Compact, defragment each member, and run `etcdctl alarm disarm`.",
                 Symptom::Stuck},
    KnownMessage{"x509: certificate|x509: cannot validate certificate|tls: bad certificate",
                 "The usual cause is no bug: a certificate has expired, lacks the host's name, or "
                 "is signed by another authority. Check it with `openssl x509 -text`.",
                 Symptom::Stuck},
};

constexpr std::array kEverydayErrors{
    KnownMessage{
        "revision in header is old|request auth revision is less than current node auth revision",
        "The usual cause is no bug: a user or role changed after the client logged in, so it must "
        "log in again. But if only some members log this for the same request, they have "
        "diverged: compare them with `orrery monitor --once`. See docs/book/14-auth.md.",
        Symptom::Differ,
        {Bug::AuthOpsSkipCiSave}},
    KnownMessage{"revision of auth store is old",
                 "The usual cause is no bug: a user or role changed after the client got its "
                 "token. Log in again and retry. See docs/book/14-auth.md.",
                 Symptom::Stuck},
    KnownMessage{"invalid auth token",
                 "The usual cause is no bug: the token expired (after 5 minutes by default), or "
                 "the member restarted and forgot it. Log in again. See docs/book/14-auth.md.",
                 Symptom::Stuck},
    KnownMessage{"lease_revoke:...permission denied|failed to revoke lease...permission denied",
                 "The usual cause is no bug: to revoke a lease, a user needs permission to write "
                 "all of its keys. See docs/book/14-auth.md.",
                 Symptom::Lease,
                 {Bug::ApplyChecksLeasePerm}},
    KnownMessage{"etcdserver: permission denied|auth: permission denied",
                 "The usual cause is no bug: none of the user's roles covers the whole range of "
                 "keys. Check them with `etcdctl role get`. See docs/book/14-auth.md.",
                 Symptom::Stuck,
                 {Bug::AuthCacheNotRebuiltOnRestart, Bug::AuthCacheNotRebuiltOnSnapshot}},
    KnownMessage{"user name is empty",
                 "The usual cause is no bug: authentication is on, and the client did not log in. "
                 "Give it a user, as with `etcdctl --user`. See docs/book/14-auth.md.",
                 Symptom::Stuck},
    KnownMessage{"lease not found",
                 "The usual cause is no bug: the lease was revoked, or it expired because no "
                 "renewal reached the leader within its TTL. Grant a new one, and write its keys "
                 "again. See docs/book/13-leases.md.",
                 Symptom::Lease,
                 {Bug::LeaseRenewBeforeApplied, Bug::RevokeWithoutLeadershipCheck}},
    KnownMessage{"has been compacted",
                 "The usual cause is no bug: a compaction removed the history that the read or "
                 "watch asked for. Read the current keys, and watch from that revision. `orrery "
                 "ask compacted` shows it.",
                 Symptom::Watch},
    KnownMessage{"is a future revision",
                 "The usual cause is no bug: the member has not reached that revision. It is "
                 "behind, the cluster was restored from a backup, or the number is a Raft index. "
                 "`orrery ask restored-backup` shows a restore.",
                 Symptom::Stale,
                 {Bug::RestoreIgnoresScheduledCompact}},
    KnownMessage{"learner member which is in sync with leader",
                 "The usual cause is no bug: the learner is not running, or has not caught up "
                 "yet. Promote it later. See docs/book/05-snapshots.md.",
                 Symptom::Members},
    KnownMessage{"can only promote a learner",
                 "The usual cause is no bug: the member is a voter already. See "
                 "docs/book/05-snapshots.md.",
                 Symptom::Members,
                 {Bug::MemberUpdateClearsLearner}},
    KnownMessage{"too many learner member",
                 "The usual cause is no bug: by default a cluster has at most one learner. Promote "
                 "or remove it before you add the next. See docs/book/05-snapshots.md.",
                 Symptom::Members,
                 {Bug::MemberUpdateNotOverwritten}},
    KnownMessage{"not supported for learner",
                 "The usual cause is no bug: the endpoint is a learner, which serves only its "
                 "status and serializable reads. Use a voter. See docs/book/05-snapshots.md.",
                 Symptom::Members,
                 {Bug::MemberUpdateNotOverwritten}},
    KnownMessage{"failed to send out heartbeat on time|slow fdatasync|wal: sync duration of",
                 "The usual cause is no bug: the disk is slow to fsync, or the member lacks CPU "
                 "time. Check etcd_disk_wal_fsync_duration_seconds. `orrery ask leader-changed` "
                 "shows what follows.",
                 Symptom::Stuck},
    KnownMessage{"no leader",
                 "The usual cause is no bug: an election is under way, or the member reaches no "
                 "majority, because the others are down or partitioned. Check each with `etcdctl "
                 "endpoint status`. See docs/book/02-elections.md.",
                 Symptom::Stuck,
                 {Bug::PrevoteIgnoresLowerTermSilently, Bug::LearnerRefusesVote}},
    KnownMessage{"etcdserver: leader changed",
                 "The usual cause is no bug: a new leader was elected during the request, often "
                 "because the old one's disk stalled. Retry it. `orrery ask leader-changed` shows "
                 "it.",
                 Symptom::Stuck},
    KnownMessage{"timed out waiting for read index|waiting for ReadIndex response took too long",
                 "The usual cause is no bug: a linearizable read needs the leader and a majority, "
                 "and one of them is slow or out of reach. See docs/book/04-reads.md.",
                 Symptom::Stuck,
                 {Bug::ReadindexDroppedUntilTimeout}},
    KnownMessage{"request timed out|context deadline exceeded",
                 "The usual cause is no bug: the member is out of reach, has no majority, or waits "
                 "for a slow disk. A write that timed out may still take effect: `orrery ask "
                 "timed-out-put` shows it.",
                 Symptom::Stuck},
    KnownMessage{"apply request took too long|took too long (...) to execute",
                 "The usual cause is no bug: the disk is slow, the member lacks CPU time, or the "
                 "request covers many keys. `orrery lab slow-disk` shows a slow disk.",
                 Symptom::Stuck},
};

}  // namespace

std::span<const KnownMessage> bug_messages() {
  return kBugMessages;
}

std::span<const KnownMessage> operator_mistakes() {
  return kOperatorMistakes;
}

std::span<const KnownMessage> everyday_errors() {
  return kEverydayErrors;
}

}  // namespace orrery::bug_catalog
