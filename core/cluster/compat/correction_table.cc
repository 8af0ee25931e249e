#include "compat/correction_table.h"

#include <algorithm>
#include <array>

#include "base/switches/corrections.h"

namespace orrery::server {
namespace {

// Paths are below server/ in etcd 3.6.
constexpr std::array kCorrectionRows{
    CorrectionRow{
        Correction::GrantAndCompactCheckedOnArrival, "GrantAndCompactCheckedOnArrival", 2,
        "etcdserver/v3_server.go (requireAuthInfo)",
        "Any check of who grants a lease or compacts is made before the proposal, not when "
        "the entry is applied."},
    CorrectionRow{
        Correction::DeposedLeaderRefusesRenewals, "DeposedLeaderRefusesRenewals", 2, "#15247",
        "Unless it has that bug, a leader that Raft has already deposed refuses lease renewals."},
    CorrectionRow{Correction::ForwardedRenewalsWaitForApply, "ForwardedRenewalsWaitForApply", 2,
                  "lease/leasehttp/http.go (ServeHTTP)",
                  "A renewal that a follower forwards waits for the leader's apply loop, even in "
                  "releases with #13690."},
    CorrectionRow{Correction::CheckpointSkipsMissingLeases, "CheckpointSkipsMissingLeases", 2,
                  "etcdserver/apply/apply.go (LeaseCheckpoint)",
                  "A checkpoint entry continues past a lease that no longer exists."},
    CorrectionRow{
        Correction::CheckpointsPersistByClusterVersion, "CheckpointsPersistByClusterVersion", 2,
        "lease/lessor.go (shouldPersistCheckpoints)",
        "A lease's remaining TTL is stored once the cluster version is 3.6, and is read back "
        "at every start."},
    CorrectionRow{
        Correction::ReopensSilentStreams, "ReopensSilentStreams", 2,
        "etcdserver/api/rafthttp/stream.go (dial)",
        "A learner that hears from no peer reopens its streams, which is how it learns that "
        "it was removed."},
    CorrectionRow{
        Correction::HeaderHasAppliedTerm, "HeaderHasAppliedTerm", 2,
        "etcdserver/api/v3rpc/header.go (fill)",
        "A response header has the term of the last applied entry, not Raft's current term."},
    CorrectionRow{
        Correction::StatusIgnoresInstalledSnapshots, "StatusIgnoresInstalledSnapshots", 2,
        "etcdserver/server.go (applySnapshot)",
        "The applied index in Status moves with entries, but not when a snapshot is installed."},
    CorrectionRow{
        Correction::PromotionIsValidatedWhenApplied, "PromotionIsValidatedWhenApplied", 3,
        "etcdserver/server.go (promoteMember)",
        "Whether a promoted member exists and is a learner is checked when the entry is applied."},
    CorrectionRow{
        Correction::HealthComesFromStreams, "HealthComesFromStreams", 3,
        "etcdserver/util.go (isConnectedSince)",
        "A membership change counts a peer as connected if its stream has been open for five "
        "seconds, on followers too."},
    CorrectionRow{Correction::JoinChecksCluster, "JoinChecksCluster", 3,
                  "etcdserver/bootstrap.go (bootstrapExistingClusterNoWAL)",
                  "A joining member starts only if a peer lists it and the cluster version is not "
                  "above its own."},
    CorrectionRow{
        Correction::EmptyBackendIsRecreated, "EmptyBackendIsRecreated", 3,
        "storage/backend/backend.go (newBackend)",
        "A backend file of size 0 is initialized as a new one, which the log then fills."},
    CorrectionRow{
        Correction::OlderBinaryExits, "OlderBinaryExits", 4,
        "etcdserver/version/downgrade.go (MustDetectDowngrade)",
        "A member whose release is below its stored cluster version exits with an error."},
    CorrectionRow{
        Correction::AsksOnlyInitialMembers, "AsksOnlyInitialMembers", 4,
        "etcdserver/cluster_util.go (isMemberBootstrapped)",
        "An initial member without data asks only the other initial members whether it has "
        "run before."},
    CorrectionRow{Correction::RemovedMemberClosesFiles, "RemovedMemberClosesFiles", 4,
                  "etcdserver/server.go (Cleanup)",
                  "A removed member closes its files, and so remembers its removal at a restart."},
    CorrectionRow{Correction::EmptyBackendRecoversFromLog, "EmptyBackendRecoversFromLog", 4,
                  "etcdserver/bootstrap.go (bootstrapBackend)",
                  "A backend that is rebuilt from the log gets the cluster's version, and "
                  "--force-new-cluster can start from one."},
    CorrectionRow{Correction::ReadersWaitForCommit, "ReadersWaitForCommit", 5,
                  "storage/backend/batch_tx.go (commit)",
                  "A backend commit or a defragmentation blocks the calls that read the store or "
                  "its revision."},
    CorrectionRow{
        Correction::ServesAfterPublishing, "ServesAfterPublishing", 5, "embed/serve.go (serve)",
        "A member that restarts or joins serves no client until it has caught up with a leader."},
    CorrectionRow{Correction::ElectionKeepsConnections, "ElectionKeepsConnections", 5,
                  "etcdserver/api/rafthttp/peer_status.go (activeSince)",
                  "A new leader's connections are as old as they were before the election."},
    CorrectionRow{Correction::LeaseCallsWaitForApply, "LeaseCallsWaitForApply", 5,
                  "etcdserver/v3_server.go (waitAppliedIndex)",
                  "The leader renews a lease or reports its time to live only after it has applied "
                  "its committed entries."},
    CorrectionRow{
        Correction::StalledLeaderConfirmsRenewals, "StalledLeaderConfirmsRenewals", 5,
        "etcdserver/server.go (ensureLeadership)",
        "A leader whose Raft loop has stalled confirms its leadership before it renews a lease."},
    CorrectionRow{Correction::StatusHasSeenLeader, "StatusHasSeenLeader", 5,
                  "etcdserver/server.go (Leader)",
                  "Status names the leader that the Raft loop last reported, although Raft may "
                  "know a newer one."},
    CorrectionRow{
        Correction::ExpiredCallsAreNotProposed, "ExpiredCallsAreNotProposed", 5,
        "etcdserver/v3_server.go (processInternalRaftRequestOnce)",
        "A request that still waits for a leader at its client's deadline is never proposed."},
    CorrectionRow{Correction::PausedPeersLoseStreams, "PausedPeersLoseStreams", 6,
                  "etcdserver/api/rafthttp/peer.go (ConnReadTimeout)",
                  "To etcd 3.4, a peer that has been paused for five seconds is not connected."},
    CorrectionRow{Correction::StatusHasHandedOverIndex, "StatusHasHandedOverIndex", 6,
                  "etcdserver/raft.go (updateCommittedIndex)",
                  "The Raft index in Status is the last one that the Raft loop handed to the apply "
                  "loop, although Raft may have committed more."},
    CorrectionRow{Correction::RenewalHeaderIsFilledOnArrival, "RenewalHeaderIsFilledOnArrival", 6,
                  "etcdserver/api/v3rpc/lease.go (leaseKeepAlive)",
                  "A renewal's response has the revision at which the renewal arrived, even if it "
                  "then waited."},
    CorrectionRow{Correction::ForwardingReportsNoLeader, "ForwardingReportsNoLeader", 6,
                  "etcdserver/v3_server.go (waitLeader)",
                  "A call that only the leader serves fails with \"no leader\" if there is none by "
                  "its deadline."},
    CorrectionRow{Correction::ForcedRemovalsAreApplied, "ForcedRemovalsAreApplied", 7,
                  "storage/util.go (CreateConfigChangeEnts)",
                  "The removals that etcd's --force-new-cluster has written are applied like any "
                  "other, although they have no request ID."},
    CorrectionRow{Correction::SnapshotsKeepRemovedIds, "SnapshotsKeepRemovedIds", 7,
                  "etcdserver/api/membership/cluster.go (Store)",
                  "A snapshot lists the IDs of removed members, so a member that starts from it "
                  "rejects them as the others do."},
    CorrectionRow{Correction::SnapshotsKeepSimpleTokens, "SnapshotsKeepSimpleTokens", 8,
                  "auth/store.go (Recover)",
                  "A member that installs a snapshot keeps the simple tokens that it knows."},
    CorrectionRow{Correction::ReadsNeedSameAuthRevision, "ReadsNeedSameAuthRevision", 8,
                  "etcdserver/v3_server.go (doSerialize)",
                  "A member refuses a read whose token is newer than its own auth store."},
    CorrectionRow{Correction::OnlyRootCallsLookUpUsers, "OnlyRootCallsLookUpUsers", 8,
                  "auth/store.go (IsAdminPermitted)",
                  "A name without a user record may make the calls that need only a login, and "
                  "gets \"user name not found\" for those that need root."},
    CorrectionRow{Correction::TokensCheckedByRelease, "TokensCheckedByRelease", 8,
                  "auth/store.go (AuthInfoFromCtx)",
                  "Whether a token is checked while auth is disabled depends on the release."},
    CorrectionRow{Correction::JwtsHaveOwnTtl, "JwtsHaveOwnTtl", 8,
                  "auth/options.go (ParseWithDefaults)",
                  "--auth-token-ttl applies only to simple tokens."},
    CorrectionRow{Correction::RenewalsKeepForeignCheckpoints, "RenewalsKeepForeignCheckpoints", 8,
                  "lease/lessor.go (Renew)",
                  "A leader without lease checkpoints does not clear an earlier leader's, and "
                  "renews the lease for only that time."},
    CorrectionRow{Correction::DefragWaitsForSnapshots, "DefragWaitsForSnapshots", 8,
                  "storage/backend/backend.go (Snapshot)",
                  "A defragmentation waits for the snapshots that clients are downloading."},
    CorrectionRow{Correction::UnproposedCallsGetContextError, "UnproposedCallsGetContextError", 8,
                  "etcdserver/v3_server.go (processInternalRaftRequestOnce)",
                  "A write that finds no leader in time fails with \"context deadline exceeded\"."},
    CorrectionRow{
        Correction::ValidationPrecedesAuthentication, "ValidationPrecedesAuthentication", 8,
        "etcdserver/api/v3rpc/key.go (Txn)",
        "A request that is invalid or exceeds the quota is refused before its token is read."},
    CorrectionRow{
        Correction::IdleAuthEntriesSaveNoIndex, "IdleAuthEntriesSaveNoIndex", 8,
        "3.4 auth/store.go (saveConsistentIndex)",
        "In etcd 3.4, an auth request that changes nothing does not save the consistent index."},
    CorrectionRow{Correction::CompactorRetries, "CompactorRetries", 9,
                  "etcdserver/api/v3compactor/periodic.go (Run)",
                  "An automatic compaction that has failed is tried again at the next sample."},
    CorrectionRow{Correction::LearnersRefuseWatches, "LearnersRefuseWatches", 9,
                  "etcdserver/api/v3rpc/interceptor.go (newStreamInterceptor)",
                  "A learner refuses a watch stream."},
    CorrectionRow{Correction::MembershipIgnoresApplyGap, "MembershipIgnoresApplyGap", 9,
                  "etcdserver/server.go (configure)",
                  "A membership change is proposed however many entries wait to be applied."},
    CorrectionRow{Correction::PeerUrlsAreParsed, "PeerUrlsAreParsed", 9,
                  "client/pkg/types/urls.go (NewURLs)",
                  "A peer URL has a numeric port, an IPv6 address only in brackets, and a scheme "
                  "in either case."},
    CorrectionRow{Correction::LoneMemberAdvancesTicks, "LoneMemberAdvancesTicks", 10,
                  "etcdserver/server.go (adjustTicks)",
                  "The only member of a cluster restarts with most of its election timeout over."},
    CorrectionRow{Correction::BackwardRangesAreSearchedAsInEtcd,
                  "BackwardRangesAreSearchedAsInEtcd", 10, "pkg/adt/interval_tree.go (visit)",
                  "A range that ends before it begins can be refused although its first key is "
                  "permitted."},
    CorrectionRow{Correction::DowngradeTargetsAreParsed, "DowngradeTargetsAreParsed", 10,
                  "etcdserver/cluster_util.go (convertToClusterVersion)",
                  "A downgrade's target is a semantic version, whose patch number may be missing."},
    CorrectionRow{Correction::ForcedStartChecksLog, "ForcedStartChecksLog", 10,
                  "etcdserver/bootstrap.go (bootstrapWALFromSnapshot)",
                  "--force-new-cluster fails if the backend has applied more than the WAL has."},
    CorrectionRow{Correction::ForwardedCallsAwaitAnswer, "ForwardedCallsAwaitAnswer", 10,
                  "etcdserver/v3_server.go (LeaseRenew)",
                  "A call that was forwarded to a silent leader is not sent to its successor."},
    CorrectionRow{Correction::ForwardedProposalsAwaitLeader, "ForwardedProposalsAwaitLeader", 10,
                  "etcdserver/api/rafthttp/peer.go (startPeer)",
                  "A member without a leader keeps a peer's proposal until it has one."},
    CorrectionRow{Correction::ProposalsComeLastAfterPause, "ProposalsComeLastAfterPause", 10,
                  "etcdserver/api/rafthttp/peer.go (startPeer)",
                  "A member that wakes from a pause reads its peers' other messages before their "
                  "proposals."},
    CorrectionRow{Correction::ForwardingDialsLeader, "ForwardingDialsLeader", 11,
                  "etcdserver/api/rafthttp/util.go (NewRoundTripper)",
                  "A follower without an idle connection to the leader has to dial, and gives up "
                  "after a second and an election timeout."},
    CorrectionRow{Correction::ForwardingSleepsWithoutLeader, "ForwardingSleepsWithoutLeader", 11,
                  "etcdserver/v3_server.go (waitLeader)",
                  "A call that only the leader serves looks for one once per election timeout."},
    CorrectionRow{Correction::TtlIsAnsweredWhereItArrives, "TtlIsAnsweredWhereItArrives", 11,
                  "lease/leasehttp/http.go (ServeHTTP)",
                  "A member that no longer leads does not pass on a question about a lease's "
                  "remaining time that a follower has forwarded to it."},
    CorrectionRow{Correction::WatchRefusalsDependOnRelease, "WatchRefusalsDependOnRelease", 11,
                  "etcdserver/api/v3rpc/watch.go (recvLoop)",
                  "The reason with which a watch is refused depends on the release."},
    CorrectionRow{Correction::EmptyWatchKeyIsSmallest, "EmptyWatchKeyIsSmallest", 11,
                  "etcdserver/api/v3rpc/watch.go (recvLoop)",
                  "A watch's empty key becomes the smallest key before its permission is checked."},
    CorrectionRow{
        Correction::RemovedLeaderConfirmsReads, "RemovedLeaderConfirmsReads", 12,
        "3.5.36 raft/raft.go (stepLeader)",
        "A leader that has removed itself does not take itself for the sole voter, unless "
        "it has the bug #22652."},
    CorrectionRow{Correction::CatchUpSeesCompaction, "CatchUpSeesCompaction", 12,
                  "storage/mvcc/watchable_store.go (syncWatchers)",
                  "A compaction during a round of catching up never makes a watcher skip events."},

    // The client's. Their paths begin at the top of etcd's repository.
    CorrectionRow{Correction::DeadlinesRestart, "DeadlinesRestart", 6,
                  "etcdctl/ctlv3/command/ep_command.go",
                  "A command that goes to each endpoint has a whole timeout for each, and so has a "
                  "request after the first login."},
    CorrectionRow{Correction::StreamsKnowTheirEndpoints, "StreamsKnowTheirEndpoints", 6,
                  "etcdctl/ctlv3/command/global.go",
                  "A watch or a program uses only the endpoints that it was given."},
    CorrectionRow{Correction::CanceledWatchEndsLockWait, "CanceledWatchEndsLockWait", 7,
                  "client/v3/concurrency/key.go (waitDelete)",
                  "A contender stops waiting for a lock when its watch is canceled."},
    CorrectionRow{Correction::ClientsResumeByRelease, "ClientsResumeByRelease", 9,
                  "client/v3/watch.go (serveSubstream)",
                  "Some releases resume a watch at the revision of a progress notification, and "
                  "not after it."},
    CorrectionRow{Correction::PinnedReadsAreSerializable, "PinnedReadsAreSerializable", 9,
                  "client/v3/concurrency/stm.go (stmSerializable)",
                  "A software transaction reads at a given revision without a quorum."},
    CorrectionRow{Correction::LostSessionEndsItsWatch, "LostSessionEndsItsWatch", 10,
                  "client/v3/concurrency/key.go (waitDelete)",
                  "A contender that has lost its session cancels its watch."},
    CorrectionRow{Correction::ClientsAwaitAcknowledgments, "ClientsAwaitAcknowledgments", 11,
                  "grpc-go internal/transport/http2_client.go (SetTCPUserTimeout)",
                  "The kernel closes a connection whose data is not acknowledged, and what it has "
                  "not delivered is lost."},
    CorrectionRow{
        Correction::CommandsHaveEtcdctlDeadlines, "CommandsHaveEtcdctlDeadlines", 11,
        "etcdctl/ctlv3/command/util.go (commandCtx)",
        "Each command has the deadline that etcdctl gives it, which may include its login."},
    CorrectionRow{Correction::ElectionsFollowEtcdctl, "ElectionsFollowEtcdctl", 11,
                  "client/v3/concurrency/election.go",
                  "An observer keeps its session and ends with its watch, a candidate leads "
                  "without its key, and a resignation compares the create revision."},
    CorrectionRow{Correction::RefusedTokensReopenWatches, "RefusedTokensReopenWatches", 11,
                  "#12385", "Some releases open a new stream for a watch whose token was refused."},
    CorrectionRow{Correction::CommandsMayWaitForever, "CommandsMayWaitForever", 12,
                  "etcdctl/ctlv3/command/txn_command.go",
                  "A command for which etcdctl sets no deadline has none."},
    CorrectionRow{Correction::LoginsUseUpAttempts, "LoginsUseUpAttempts", 12,
                  "client/v3/retry_interceptor.go (unaryClientInterceptor)",
                  "A request that is sent again after a new login uses up an attempt."},
    CorrectionRow{
        Correction::LocksReportCurrentRevision, "LocksReportCurrentRevision", 12,
        "etcdctl/ctlv3/command/lock_command.go (environLockResponse)",
        "ETCD_LOCK_REV is the revision at which the holder got the lock, and not that of its key."},
};

constexpr bool are_in_enum_order() {
  std::size_t next = 0;
  return std::ranges::all_of(kCorrectionRows, [&](const CorrectionRow& row) {
    return static_cast<std::size_t>(row.correction) == next++;
  });
}
static_assert(are_in_enum_order());

}  // namespace

std::span<const CorrectionRow> correction_table() {
  return kCorrectionRows;
}

bool model_has(std::uint32_t model, Correction correction) {
  return model >= kCorrectionRows.at(static_cast<std::size_t>(correction)).model;
}

}  // namespace orrery::server
