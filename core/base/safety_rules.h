// Names the safety rules: the lines of the reference implementation that can be switched off to see what they prevent.
// A rule is an enumerator here, a row in compat/safety_rule_table.cc, follows() or by_rule() at its line, and a script
// in script/rule_catalog/counterexamples. Only .cc files include this header, so that a new rule recompiles little.
//   invariant: new enumerators are appended, because a set's bits are part of a world's digest.
#pragma once

#include <cstdint>

#include "base/safety_rule_set.h"

namespace orrery {

enum class SafetyRule : std::uint8_t {
  ElectionTimeout,
  ResetElectionTimer,
  SendHeartbeats,
  NewTermPerElection,
  VoteForSelf,
  OneVotePerTerm,
  ElectionRestriction,
  ElectionQuorum,
  RejectStaleCandidate,
  IgnoreStaleReplies,
  StepDownOnHigherTerm,
  YieldToLeader,
  RejectStaleLeader,
  LogConsistencyCheck,
  TruncateConflicts,
  KeepMatchingEntries,
  CommitOnlyMatching,
  ResetMatchIndex,
  RetryRejectedAppend,
  CommitQuorum,
  CommitOwnTerm,
  AppendOnElection,
  ApplyOnlyCommitted,
  ReplyAfterApply,
  ReadIndexQuorum,
  ReadAfterOwnCommit,
  ReadWaitsForApply,
  OneChangeAtATime,
  PersistMembership,
  SnapshotRestoresConfig,
  PersistTerm,
  PersistVote,
  FsyncBeforeReply,
  LeaderCountsAfterFsync,
  RepairTornWal,
  BackendBeforeSnapshot,
  SnapshotBeforeHardState,
  SkipAppliedEntries,
  SaveConsistentIndex,
  KeepTombstone,
  RejectCompactedRead,
  CompactionMovesForward,
  WatchReplaysHistory,
  SkipSeenEvents,
  KeepVictimEvents,
  VictimCatchesUp,
  CancelCompactedWatch,
  ProgressOnlyWhenSynced,
  ResyncAfterSnapshot,
  OnlyLeaderExpiresLeases,
  NoRenewalAfterExpiry,
  RevokeDeletesKeys,
  DetachOverwrittenKey,
  ReattachLeaseKeys,
  CheckPermission,
  CheckTxnPermissions,
  CheckReadPermission,
  AdminNeedsRoot,
  AuthRevisionCheck,
  HoldWatchMutex,
  KeepReaderPages,
};

}  // namespace orrery
