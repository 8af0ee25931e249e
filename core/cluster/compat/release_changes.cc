// from: etcd's changelogs of 3.4 to 3.7, and its source at each tag
#include "compat/release_changes.h"

#include <algorithm>

#include "base/switches/changes.h"
#include "compat/release.h"

namespace orrery::server {
namespace {

constexpr FirstPatches kFrom35{kNever, 0, 0, 0};
constexpr FirstPatches kFrom36{kNever, kNever, 0, 0};
constexpr FirstPatches kFrom37{kNever, kNever, kNever, 0};
constexpr FirstPatches kOnly34{0, kNever, kNever, kNever};
constexpr FirstPatches kOnly35{kNever, 0, kNever, kNever};
constexpr FirstPatches kUntil35{0, 0, kNever, kNever};

// In the order of the enumerators. Paths are below server/ in etcd 3.6, unless another version precedes them.
constexpr std::array kChangeRows{
    ChangeRow{Change::AuthenticationRequired,
              "AuthenticationRequired",
              {42, 28, 9, 0},
              "GHSA-q8m4-xhhv-38mg",
              "With auth enabled, lease, alarm and member list requests require an authenticated "
              "user, and renewing a lease requires write permission for its keys. Compaction "
              "requires root, and up to 3.5 so do status, leadership transfer and downgrade."},
    ChangeRow{Change::NonRootMayList,
              "NonRootMayList",
              {43, 29, 10, 0},
              "#21551 #21550 #21549",
              "Any authenticated user may list members and alarms, not only root."},
    ChangeRow{Change::NonRootMayReadStatus,
              "NonRootMayReadStatus",
              {kNever, 32, 12, 0},
              "#21815 #21811",
              "Any authenticated user may request a member's status, not only root."},
    ChangeRow{
        Change::NestedTxnsAreAuthorized,
        "NestedTxnsAreAuthorized",
        {42, 28, 9, 0},
        "GHSA-rfx7-8w68-q57q",
        "Operations in a nested transaction require the same permissions as top-level operations."},
    ChangeRow{Change::TxnPutPrevKvNeedsRead,
              "TxnPutPrevKvNeedsRead",
              {44, 30, 11, 0},
              "#21683 #21682 #21681",
              "A put with prev_kv in a transaction requires read permission for its key."},
    ChangeRow{Change::TxnPutLeaseNeedsWrite,
              "TxnPutLeaseNeedsWrite",
              {44, 30, 11, 0},
              "#21688 #21687 #21685",
              "A put with a lease in a transaction requires write permission for the lease's other "
              "keys."},
    ChangeRow{Change::OpenEndedWatchIsAuthorized,
              "OpenEndedWatchIsAuthorized",
              {kNever, 33, 14, 1},
              "GHSA-xg4h-6gfc-h4m8",
              "A watch with an open-ended range requires read permission for the whole range, not "
              "only for its first key."},
    ChangeRow{Change::LeaseKeysNeedRead,
              "LeaseKeysNeedRead",
              {26, 9, 0, 0},
              "#15814 #15815",
              "Listing a lease's keys requires permission to read them."},
    ChangeRow{Change::RootMayRevokeAnyLease,
              "RootMayRevokeAnyLease",
              {27, 10, 0, 0},
              "#16020 #16019",
              "Root can revoke a lease that has keys even if users or roles have changed since the "
              "request was made."},
    ChangeRow{Change::EmptyPermissionRangeIsRejected,
              "EmptyPermissionRangeIsRejected",
              {25, 8, 0, 0},
              "#15621 #15619",
              "Granting a permission for an empty key range is rejected."},
    ChangeRow{Change::NestedPutsHitNoSpace,
              "NestedPutsHitNoSpace",
              {kNever, 33, 14, 1},
              "#22167 #22140 #22139",
              "The NOSPACE alarm also blocks puts in nested transactions."},
    ChangeRow{Change::NestedPutsCountTowardQuota,
              "NestedPutsCountTowardQuota",
              {kNever, 33, 14, 1},
              "#22167 #22140 #22139",
              "Puts in nested transactions count toward the backend quota."},
    ChangeRow{Change::LearnersServeSnapshots,
              "LearnersServeSnapshots",
              {28, 0, 0, 0},
              "#16990",
              "A learner serves clients' snapshot requests."},
    ChangeRow{
        Change::MemberAddNeedsOnlyQuorum,
        "MemberAddNeedsOnlyQuorum",
        {kNever, 30, 11, 0},
        "#21669 #21667",
        "A member can be added while another is down, if the enlarged cluster still has a quorum."},
    ChangeRow{Change::FollowersForwardTokens,
              "FollowersForwardTokens",
              {kNever, 28, 6, 0},
              "#21494 #20874",
              "With auth enabled, a request to promote a learner also works through a follower."},
    ChangeRow{Change::StatusReportsDefaultQuota,
              "StatusReportsDefaultQuota",
              {kNever, kNever, 6, 0},
              "#20790",
              "The status response reports the backend quota even if none was configured."},
    ChangeRow{Change::LivezAndReadyz,
              "LivezAndReadyz",
              {29, 11, 0, 0},
              "#17128 #17039",
              "The /livez and /readyz endpoints exist."},
    ChangeRow{Change::ReadyzFailsOnLearner,
              "ReadyzFailsOnLearner",
              {kNever, 19, 0, 0},
              "#19280",
              "/readyz fails on a learner."},
    ChangeRow{Change::TxnsWithoutPutsSkipQuota,
              "TxnsWithoutPutsSkipQuota",
              {20, 7, 0, 0},
              "#14254 #14884",
              "A transaction without puts is served even if the backend has reached its quota."},
    // -- Who may call what
    ChangeRow{Change::MaintenanceNeedsRoot,
              "MaintenanceNeedsRoot",
              {42, 28, 0, 0},
              "GHSA-q8m4-xhhv-38mg",
              "Status, leadership transfer and downgrade check their caller, like the other "
              "maintenance calls."},
    ChangeRow{Change::LeaseProposalsNeedUser,
              "LeaseProposalsNeedUser",
              {42, 28, 9, 0},
              "GHSA-q8m4-xhhv-38mg",
              "Granting and revoking a lease require an authenticated user."},
    ChangeRow{Change::RenewalNeedsWrite,
              "RenewalNeedsWrite",
              {42, 28, 9, 0},
              "GHSA-q8m4-xhhv-38mg",
              "Renewing a lease requires write permission for its keys."},
    ChangeRow{Change::RootMayReadAnyLease,
              "RootMayReadAnyLease",
              {42, 28, 9, 0},
              "GHSA-q8m4-xhhv-38mg",
              "Root may list leases and their keys without a permission check for each key."},
    ChangeRow{Change::PlaintextPasswordsInLog, "PlaintextPasswordsInLog", kOnly34,
              "etcdserver/v3_server.go (UserAdd)",
              "Passwords are written to the log as they are, and each member hashes them when it "
              "applies the entry."},
    ChangeRow{Change::AuthStatusExists, "AuthStatusExists", kFrom35,
              "etcdserver/v3_server.go (AuthStatus)",
              "The Auth service has the method AuthStatus."},
    ChangeRow{Change::AuthStatusIsPublic,
              "AuthStatusIsPublic",
              {0, kNever, kNever, 0},
              "etcdserver/apply/apply_auth.go (needAdminPermission)",
              "An AuthStatus entry is applied without requiring root."},
    ChangeRow{
        Change::MaintenanceErrorsTranslated, "MaintenanceErrorsTranslated", kFrom36,
        "etcdserver/api/v3rpc/util.go (togRPCError)",
        "A refused maintenance call gets its gRPC error instead of the text of the auth package."},
    ChangeRow{Change::AlarmErrorsTranslated, "AlarmErrorsTranslated", kFrom35,
              "etcdserver/api/v3rpc/maintenance.go (Alarm)",
              "A refused alarm call gets its gRPC error instead of the text of the auth package."},
    // -- The backend and snapshots
    ChangeRow{Change::CommitHookSavesIndex, "CommitHookSavesIndex", kFrom35,
              "storage/hooks.go (OnPreCommitUnsafe)",
              "A hook saves the consistent index in every backend commit, instead of each write "
              "transaction saving it."},
    ChangeRow{Change::AuthRevisionAtBootstrap, "AuthRevisionAtBootstrap", kOnly34,
              "auth/store.go (NewAuthStore)",
              "A new backend has the record of auth revision 1. Later releases write it too, but "
              "Orrery does not until the first user or role."},
    ChangeRow{Change::WritesStorageVersion, "WritesStorageVersion", kFrom36,
              "etcdserver/version/monitor.go (UpdateStorageVersionIfNeeded)",
              "The backend records its storage version."},
    ChangeRow{Change::DowngradeErasesStorageVersion, "DowngradeErasesStorageVersion", kFrom36,
              "storage/schema/version.go (UnsafeClearStorageVersion)",
              "A downgrade to 3.5 erases the record of the storage version."},
    ChangeRow{Change::ApplyWaitsForSnapshot, "ApplyWaitsForSnapshot", kFrom36,
              "etcdserver/server.go (snapshot)",
              "The apply loop waits until a Raft snapshot is saved, instead of leaving that to "
              "another goroutine."},
    ChangeRow{Change::MemorySnapshots, "MemorySnapshots", kFrom36,
              "etcdserver/server.go (shouldSnapshotToMemory)",
              "Raft's log is also compacted between snapshots on disk, behind snapshots that exist "
              "only in memory."},
    ChangeRow{Change::AlwaysCompactsFirstEntry, "AlwaysCompactsFirstEntry", kUntil35,
              "3.5 etcdserver/server.go (snapshot)",
              "After a snapshot, even a log that is shorter than the catch-up entries is compacted "
              "to index 1."},
    ChangeRow{Change::KeysOnlyFromIndex, "KeysOnlyFromIndex", kFrom37,
              "3.7 etcdserver/txn/range.go (FastKeysOnly)",
              "A keys-only range is served from the key index, so it reports no leases."},
    // -- Elections, membership and cluster versions
    ChangeRow{Change::PreVoteByDefault, "PreVoteByDefault", kFrom35, "embed/config.go (NewConfig)",
              "Pre-vote is on by default."},
    ChangeRow{Change::UpdateClearsLearner, "UpdateClearsLearner", kOnly34, "#21694",
              "Updating a learner's peer URLs turns it into a voter in the member list."},
    ChangeRow{Change::LearnersComeFromV2Store, "LearnersComeFromV2Store", kUntil35,
              "3.5 etcdserver/api/membership/cluster.go (Recover)",
              "At startup, learner status comes from the v2 store and the log instead of the "
              "backend, which hides #19557."},
    ChangeRow{
        Change::MembersComeFromV2Store, "MembersComeFromV2Store", kUntil35,
        "3.5 etcdserver/api/membership/cluster.go (Recover)",
        "The member list comes from the v2 store, which hides zombie members in the backend."},
    ChangeRow{Change::RemovesZombieMembers, "RemovesZombieMembers", kOnly35, "#20995",
              "Unless it has the bug #20967, a member deletes the member records that only its "
              "backend has."},
    ChangeRow{Change::RestoreKeepsOldMembers, "RestoreKeepsOldMembers", kOnly34, "#20967",
              "`snapshot restore` leaves the old cluster's member records in the backend, and adds "
              "no new ones."},
    ChangeRow{Change::RepublishesAtRestart, "RepublishesAtRestart", kUntil35,
              "3.5 etcdserver/server.go (publish)",
              "After a restart, a member publishes its name and client URLs even if the cluster "
              "knows them. Later releases do too, but Orrery as those does not, so a simple token "
              "can outlast a second restart with no write in between."},
    ChangeRow{Change::DowngradeExists, "DowngradeExists", kFrom35,
              "etcdserver/v3_server.go (Downgrade)",
              "The Maintenance service has the method Downgrade."},
    ChangeRow{Change::NeedlessDowngradeCancelSucceeds, "NeedlessDowngradeCancelSucceeds", kFrom36,
              "etcdserver/v3_server.go (downgradeCancel)",
              "Canceling a downgrade that is not in progress succeeds."},
    // -- What responses contain
    ChangeRow{Change::AlarmHasHeader, "AlarmHasHeader", kFrom35,
              "etcdserver/api/v3rpc/maintenance.go (Alarm)", "An alarm response has a header."},
    ChangeRow{Change::StatusHasStorageDetails, "StatusHasStorageDetails", kFrom36,
              "etcdserver/api/v3rpc/maintenance.go (Status)",
              "Status reports the storage version, the downgrade state and the quota."},
    ChangeRow{Change::HashesCompactedRevision, "HashesCompactedRevision", kFrom35,
              "storage/mvcc/kvstore.go (hashByRev)",
              "HashKV accepts the compaction revision itself."},
    ChangeRow{Change::HashHasRevision, "HashHasRevision", kFrom36,
              "etcdserver/api/v3rpc/maintenance.go (HashKV)",
              "A HashKV response names the revision that was hashed."},
    ChangeRow{Change::SnapshotHasVersion, "SnapshotHasVersion", kFrom36,
              "etcdserver/api/v3rpc/maintenance.go (Snapshot)",
              "A snapshot response names the version of its file."},
    ChangeRow{Change::DowngradeOmitsPatch, "DowngradeOmitsPatch", kFrom36,
              "etcdserver/v3_server.go (downgradeValidate)",
              "Downgrade reports the version as 3.6 instead of 3.6.0."},
    // -- Starting and changing members
    ChangeRow{Change::PromotionWaitsForApply,
              "PromotionWaitsForApply",
              {24, 7, 0, 0},
              "#15097 #15096",
              "Before a promotion, a member applies its committed entries, and the leader refuses "
              "a member that Raft does not know."},
    ChangeRow{Change::SnapshotRepairsLearners,
              "SnapshotRepairsLearners",
              {kNever, 24, kNever, kNever},
              "#20793",
              "When a member installs a snapshot, it corrects the record of a learner that the "
              "snapshot's v2 store lists as a voter."},
    ChangeRow{Change::StartChecksLearners, "StartChecksLearners", kFrom36,
              "etcdserver/api/membership/cluster.go (ValidateMaxLearnerConfig)",
              "A member does not start if the cluster has more learners than its --max-learners."},
    ChangeRow{Change::UnknownMemberPanics, "UnknownMemberPanics", kFrom36,
              "etcdserver/api/membership/cluster.go (UpdateAttributes)",
              "A member panics when a learner that it has rejected publishes its URLs."},
    ChangeRow{Change::FastLeaseKeepAlive, "FastLeaseKeepAlive", kFrom37,
              "3.7 etcdserver/v3_server.go (LeaseRenew)",
              "The leader renews a lease that it knows without waiting for its apply loop, unless "
              "a follower forwarded the renewal."},
    ChangeRow{Change::BackendValidatesMembership, "BackendValidatesMembership", kFrom36,
              "etcdserver/api/membership/cluster.go (ValidateConfigurationChange)",
              "A new membership change is validated against the backend's member list, which "
              "includes zombie members."},
    ChangeRow{
        Change::V2StoreMustKnowMember,
        "V2StoreMustKnowMember",
        {kNever, kNever, 0, kNever},
        "etcdserver/api/membership/storev2.go (mustDeleteMemberFromStore)",
        "A member panics when it removes or updates a zombie member that its v2 store lacks."},
    ChangeRow{Change::TokensIgnoredWithoutAuth,
              "TokensIgnoredWithoutAuth",
              {28, 10, 0, 0},
              "auth/store.go (AuthInfoFromCtx)",
              "While auth is disabled, a request's token is ignored instead of being checked."},
    ChangeRow{Change::ContextErrorsHaveStatus,
              "ContextErrorsHaveStatus",
              {28, 10, 0, 0},
              "gRPC 1.58 in go.mod",
              "A write that finds no leader in time gets the status DeadlineExceeded instead of "
              "Unknown, so a client with a longer deadline repeats it."},
    ChangeRow{Change::ClientPassesLearners,
              "ClientPassesLearners",
              {32, 14, 0, 0},
              "clientv3 retry_interceptor.go (isSafeRetry)",
              "The client sends any request that a learner has refused to another endpoint, not "
              "only a repeatable one."},
    ChangeRow{Change::ClientLogsInOnce,
              "ClientLogsInOnce",
              {28, 0, 0, 0},
              "clientv3 client.go (getToken)",
              "The client does not repeat a failed login at its other endpoints."},
    ChangeRow{Change::MemberListIsLocal, "MemberListIsLocal", kOnly34,
              "etcdserver/api/v3rpc/member.go (MemberList)",
              "A member lists the members from its own state, even if the client asks for a "
              "linearizable list."},
    ChangeRow{Change::TxnChecksLeaseFirst, "TxnChecksLeaseFirst", kFrom37,
              "etcdserver/txn/put.go (checkPut)",
              "A put in a transaction reports a missing lease before a missing key."},
    ChangeRow{Change::CompactorSkipsIdleRounds, "CompactorSkipsIdleRounds", kFrom36,
              "etcdserver/api/v3compactor/periodic.go (Run)",
              "A round of periodic compaction that has nothing to compact does not restart the "
              "wait for the next."},
    ChangeRow{Change::SocketUrlsHavePaths,
              "SocketUrlsHavePaths",
              {kNever, 13, 0, 0},
              "client/pkg/types/urls.go (NewURLs)",
              "The URL of a Unix socket may have a path, and needs no port."},
    ChangeRow{Change::UpdateAcceptsAnyUrl,
              "UpdateAcceptsAnyUrl",
              {0, 0, 0, 0},
              "etcdserver/api/v3rpc/member.go (MemberUpdate)",
              "If a patch is named, only the client checks the peer URLs of a member update.",
              false},
    ChangeRow{
        Change::TokenNamesEarlierEntry,
        "TokenNamesEarlierEntry",
        {kNever, 3, 0, 0},
        "etcdserver/apply/apply.go (Authenticate)",
        "If a patch is named, a simple token has the index of the entry before its login, so a "
        "member that lags by one entry rejects it.",
        false},
    ChangeRow{Change::LearnerRefusalEndsWatch, "LearnerRefusalEndsWatch", kFrom36,
              "api/v3rpc/rpctypes/error.go (ErrGRPCNotSupportedForLearner)",
              "The client cancels a watch that a learner has refused, instead of trying again."},
    ChangeRow{
        Change::ClientResumesAfterProgress,
        "ClientResumesAfterProgress",
        {24, 8, 0, 0},
        "clientv3 watch.go (serveSubstream)",
        "A watch resumes after the revision of its last progress notification. If they are named, "
        "earlier releases repeat that revision's events.",
        true},
    ChangeRow{Change::DeposedLeaderWithholdsTtl,
              "DeposedLeaderWithholdsTtl",
              {32, 14, 0, 0},
              "etcdserver/v3_server.go (leaseTimeToLive)",
              "A member that no longer leads does not report a lease's remaining time. Earlier "
              "releases report 9223372036 seconds.",
              true},
    ChangeRow{Change::WatchReportsTokenErrors,
              "WatchReportsTokenErrors",
              {22, 6, 0, 0},
              "etcdserver/api/v3rpc/watch.go (recvLoop)",
              "A watch that is refused for its token gets that reason. Earlier releases say "
              "\"permission denied\"."},
    ChangeRow{Change::ClientReopensWatchForToken,
              "ClientReopensWatchForToken",
              {22, 6, kNever, kNever},
              "3.4.23 clientv3 watch.go (shouldRetryWatch)",
              "If a watch is refused for its token, the client logs in again and opens a new "
              "stream, unless it also has the next change."},
    ChangeRow{Change::ClientAcceptsWatchRefusal,
              "ClientAcceptsWatchRefusal",
              {25, 7, 0, 0},
              "clientv3 watch.go (run)",
              "The client cancels a watch that is refused for its token."},
    ChangeRow{Change::SilentStreamsTimeOut,
              "SilentStreamsTimeOut",
              {0, 37, 18, 5},
              "#23081 #23080 #23079",
              "A member closes the stream of a peer from which it has read nothing for 5 s, and so "
              "loses the messages that wait in it."},
    ChangeRow{Change::MutexChecksOwnKey,
              "MutexChecksOwnKey",
              {kNever, 0, 0, 0},
              "clientv3 concurrency/mutex.go (Lock)",
              "A mutex whose turn has come checks that its own key has not expired meanwhile."},
};
static_assert(kChangeRows.size() == switches::kChanges, "each change has its row");

constexpr std::array kLateFlags{
    ReleasedFlag{"auth-token-ttl", {10, 0, 0, 0}},
    ReleasedFlag{"experimental-compact-hash-check-enabled", {kNever, 5, 0, kNever}},
    ReleasedFlag{"experimental-compact-hash-check-time", {kNever, 5, 0, kNever}},
    ReleasedFlag{"experimental-compaction-sleep-interval", {kNever, 16, 0, kNever}},
    ReleasedFlag{"experimental-distributed-tracing-sampling-rate", {kNever, 11, 0, kNever}},
    ReleasedFlag{"experimental-enable-lease-checkpoint-persist", {20, 2, 0, kNever}},
    ReleasedFlag{"experimental-snapshot-catchup-entries", {kNever, 14, 0, kNever}},
    ReleasedFlag{"experimental-stop-grpc-service-on-defrag", {kNever, 14, 0, kNever}},
    ReleasedFlag{"experimental-warning-apply-duration", {16, 0, 0, kNever}},
    ReleasedFlag{"experimental-watch-progress-notify-interval", {11, 0, 0, kNever}},
    ReleasedFlag{"listen-client-http-urls", {25, 8, 0, 0}},
    ReleasedFlag{"max-concurrent-streams", {20, 5, 0, 0}},
    ReleasedFlag{"next-cluster-version-compatible", {31, kNever, kNever, kNever}},
    ReleasedFlag{"tls-max-version", {25, 8, 0, 0}},
    ReleasedFlag{"tls-min-version", {25, 8, 0, 0}},
    ReleasedFlag{"unsafe-no-fsync", {10, 0, 0, 0}}};

int patch_of(const FirstPatches& since, Version line) {
  return since.at(static_cast<std::size_t>(line));
}

}  // namespace

std::span<const ChangeRow> change_table() {
  return kChangeRows;
}

bool release_does(const Release& release, Change change) {
  const ChangeRow& row = kChangeRows.at(static_cast<std::size_t>(change));
  if (!release.patch && row.unless_exact) return *row.unless_exact;
  return release.patch.value_or(modeled_patch(release.line)) >= patch_of(row.since, release.line);
}

std::span<const ReleasedFlag> late_flags() {
  return kLateFlags;
}

bool has_flag(const Release& release, std::string_view name) {
  const auto row = std::ranges::find(kLateFlags, name, &ReleasedFlag::name);
  if (row == kLateFlags.end() || !release.patch) return true;
  return *release.patch >= patch_of(row->since, release.line);
}

}  // namespace orrery::server
