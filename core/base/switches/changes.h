// Names the behavior in which etcd's releases differ, other than by a bug in bugs.h. The code asks with
// `if (release_does(Change::Name))` and never compares versions. compat/release_changes.cc has each change's sentence,
// its releases and its source in etcd.
//   note: a member's changes follow from its release and are not part of any digest, so the order here is free.
#pragma once

#include <cstddef>
#include <cstdint>

namespace orrery::switches {

enum class Change : std::uint8_t {
  // -- Fixes and additions in patch releases
  AuthenticationRequired,
  NonRootMayList,
  NonRootMayReadStatus,
  NestedTxnsAreAuthorized,
  TxnPutPrevKvNeedsRead,
  TxnPutLeaseNeedsWrite,
  OpenEndedWatchIsAuthorized,
  LeaseKeysNeedRead,
  RootMayRevokeAnyLease,
  EmptyPermissionRangeIsRejected,
  NestedPutsHitNoSpace,
  NestedPutsCountTowardQuota,
  LearnersServeSnapshots,
  MemberAddNeedsOnlyQuorum,
  FollowersForwardTokens,
  StatusReportsDefaultQuota,
  LivezAndReadyz,
  ReadyzFailsOnLearner,
  TxnsWithoutPutsSkipQuota,
  // -- Who may call what
  MaintenanceNeedsRoot,
  LeaseProposalsNeedUser,
  RenewalNeedsWrite,
  RootMayReadAnyLease,
  GrantAndCompactCheckedOnArrival,
  PlaintextPasswordsInLog,
  AuthStatusExists,
  AuthStatusIsPublic,
  MaintenanceErrorsTranslated,
  AlarmErrorsTranslated,
  // -- The backend and snapshots
  CommitHookSavesIndex,
  AuthRevisionAtBootstrap,
  WritesStorageVersion,
  DowngradeErasesStorageVersion,
  ApplyWaitsForSnapshot,
  MemorySnapshots,
  AlwaysCompactsFirstEntry,
  KeysOnlyFromIndex,
  // -- Leases
  DeposedLeaderRefusesRenewals,
  ForwardedRenewalsWaitForApply,
  CheckpointSkipsMissingLeases,
  CheckpointsPersistByClusterVersion,
  // -- Elections, membership and cluster versions
  PreVoteByDefault,
  UpdateClearsLearner,
  LearnersComeFromV2Store,
  MembersComeFromV2Store,
  RemovesZombieMembers,
  RestoreKeepsOldMembers,
  RepublishesAtRestart,
  ReopensSilentStreams,
  DowngradeExists,
  NeedlessDowngradeCancelSucceeds,
  // -- What responses contain
  HeaderHasAppliedTerm,
  AlarmHasHeader,
  StatusHasStorageDetails,
  StatusIgnoresInstalledSnapshots,
  HashesCompactedRevision,
  HashHasRevision,
  SnapshotHasVersion,
  DowngradeOmitsPatch,
};

inline constexpr std::size_t kChanges = 59;
static_assert(kChanges <= 64, "ChangeSet has one word");

// The changes that one member's release has.
class ChangeSet {
 public:
  constexpr bool has(Change change) const { return (bits_ & bit(change)) != 0; }

  constexpr void set(Change change, bool on) {
    bits_ = on ? bits_ | bit(change) : bits_ & ~bit(change);
  }

  friend bool operator==(const ChangeSet&, const ChangeSet&) = default;

 private:
  static constexpr std::uint64_t bit(Change change) {
    return std::uint64_t{1} << static_cast<unsigned>(change);
  }

  std::uint64_t bits_ = 0;
};

}  // namespace orrery::switches
