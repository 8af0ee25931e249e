// Names the corrections of Orrery's own earlier mistakes. Every etcd release behaves as the corrected code does, so
// `if (has_correction(Correction::Name))` is always true in a new run. The other branch exists only so that runs saved
// by an earlier Orrery replay exactly. compat/correction_table.cc has each correction's server model.
#pragma once

#include <cstdint>

#include "base/switches/switch_sets.h"

namespace orrery::switches {

// NOLINTNEXTLINE(performance-enum-size): the type must not limit the number of corrections
enum class Correction : std::uint16_t {
  GrantAndCompactCheckedOnArrival,
  DeposedLeaderRefusesRenewals,
  ForwardedRenewalsWaitForApply,
  CheckpointSkipsMissingLeases,
  CheckpointsPersistByClusterVersion,
  ReopensSilentStreams,
  HeaderHasAppliedTerm,
  StatusIgnoresInstalledSnapshots,
  PromotionIsValidatedWhenApplied,
  HealthComesFromStreams,
  JoinChecksCluster,
  EmptyBackendIsRecreated,
  OlderBinaryExits,
  AsksOnlyInitialMembers,
  RemovedMemberClosesFiles,
  EmptyBackendRecoversFromLog,
  ReadersWaitForCommit,
  ServesAfterPublishing,
  ElectionKeepsConnections,
  LeaseCallsWaitForApply,
  StalledLeaderConfirmsRenewals,
  StatusHasSeenLeader,
  ExpiredCallsAreNotProposed,
  PausedPeersLoseStreams,
  StatusHasHandedOverIndex,
  RenewalHeaderIsFilledOnArrival,
  ForwardingReportsNoLeader,
  ForcedRemovalsAreApplied,
  SnapshotsKeepRemovedIds,
  SnapshotsKeepSimpleTokens,
  ReadsNeedSameAuthRevision,
  OnlyRootCallsLookUpUsers,
  TokensCheckedByRelease,
  JwtsHaveOwnTtl,
  RenewalsKeepForeignCheckpoints,
  DefragWaitsForSnapshots,
  UnproposedCallsGetContextError,
  ValidationPrecedesAuthentication,
  IdleAuthEntriesSaveNoIndex,
  CompactorRetries,
  LearnersRefuseWatches,
  MembershipIgnoresApplyGap,
  PeerUrlsAreParsed,
  LoneMemberAdvancesTicks,
  BackwardRangesAreSearchedAsInEtcd,
  DowngradeTargetsAreParsed,
  ForcedStartChecksLog,
  ForwardedCallsAwaitAnswer,
  ForwardedProposalsAwaitLeader,
  ProposalsComeLastAfterPause,
  ForwardingDialsLeader,
  ForwardingSleepsWithoutLeader,
  TtlIsAnsweredWhereItArrives,
  WatchRefusalsDependOnRelease,
  EmptyWatchKeyIsSmallest,
  RemovedLeaderConfirmsReads,
  CatchUpSeesCompaction,
  // -- These are the simulated client's.
  DeadlinesRestart,
  StreamsKnowTheirEndpoints,
  CanceledWatchEndsLockWait,
  ClientsResumeByRelease,
  PinnedReadsAreSerializable,
  LostSessionEndsItsWatch,
  ClientsAwaitAcknowledgments,
  CommandsHaveEtcdctlDeadlines,
  ElectionsFollowEtcdctl,
  RefusedTokensReopenWatches,
  CommandsMayWaitForever,
  LoginsUseUpAttempts,
  LocksReportCurrentRevision,
};

}  // namespace orrery::switches
