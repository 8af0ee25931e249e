// Names the behavior in which etcd's releases differ, other than by a bug in bugs.h. The code asks with
// `if (release_does(Change::Name))` and never compares versions. compat/release_changes.cc has each change's sentence,
// its releases and its source in etcd.
//   note: a member's changes follow from its release and are not part of any digest, so the order here is free,
//         except in the last groups, which older server models lack.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/switches/switch_sets.h"

namespace orrery::switches {

// NOLINTNEXTLINE(performance-enum-size): the type must not limit the number of changes
enum class Change : std::uint16_t {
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
  // -- Elections, membership and cluster versions
  PreVoteByDefault,
  UpdateClearsLearner,
  LearnersComeFromV2Store,
  MembersComeFromV2Store,
  RemovesZombieMembers,
  RestoreKeepsOldMembers,
  RepublishesAtRestart,
  DowngradeExists,
  NeedlessDowngradeCancelSucceeds,
  // -- What responses contain
  AlarmHasHeader,
  StatusHasStorageDetails,
  HashesCompactedRevision,
  HashHasRevision,
  SnapshotHasVersion,
  DowngradeOmitsPatch,
  // -- Starting and changing members. These came with model 3 (compat/legacy/legacy_model.h).
  PromotionWaitsForApply,
  SnapshotRepairsLearners,
  StartChecksLearners,
  // -- This came with model 4.
  UnknownMemberPanics,
  // -- This came with model 5.
  FastLeaseKeepAlive,
  // -- These came with model 8.
  BackendValidatesMembership,
  V2StoreMustKnowMember,
  TokensIgnoredWithoutAuth,
  ContextErrorsHaveStatus,
  ClientPassesLearners,
  ClientLogsInOnce,
  // -- These came with model 9.
  MemberListIsLocal,
  TxnChecksLeaseFirst,
  CompactorSkipsIdleRounds,
  SocketUrlsHavePaths,
  UpdateAcceptsAnyUrl,
  TokenNamesEarlierEntry,
  LearnerRefusalEndsWatch,
  ClientResumesAfterProgress,
  // -- These came with model 11.
  DeposedLeaderWithholdsTtl,
  WatchReportsTokenErrors,
  ClientReopensWatchForToken,
  ClientAcceptsWatchRefusal,
  // -- These came with model 12.
  SilentStreamsTimeOut,
  MutexChecksOwnKey,
};

inline constexpr std::size_t kChanges = 76;
static_assert(kChanges <= kMaxSwitches, "raise kMaxSwitches");

}  // namespace orrery::switches
