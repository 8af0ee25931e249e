// Names the historical bugs of etcd that a member can be given. All off is the correct behavior. The code asks with
// `if (has_bug(Bug::Name))`, and compat/bug_table.cc describes each bug and the releases that had it.
//   invariant: enumerators keep their order and new ones are appended, because the set's bits are part of a world's
//            digest.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <vector>

#include "base/field_reflection.h"

namespace orrery::switches {

enum class Bug : std::uint8_t {
  MvccRestoreIgnoresLoneTombstone,
  AuthOpsSkipCiSave,
  LeaseRevokeWithoutRootToken,
  ApplyChecksLeasePerm,
  CompactDropsTombstoneAtRev,
  RestoreIgnoresScheduledCompact,
  CompactStopsAtGenerationEndingAtRev,
  WatchMinrevStaleWhenSynced,
  WatchRestoreLowersMinrev,
  ProgressForFutureWatch,
  WatchSyncMarksUncancelledCompacted,
  ProgressBypassesEventChannel,
  ProgressDeferredToNextEvent,
  WatchAcceptsRevMinusOne,
  StoreHashAfterInterruptedCompaction,
  CiHookUsesApplyingEntry,
  DefragCommitSkipsHook,
  CiNotMovedOnFailedApply,
  CiNotMovedOnTxlessApply,
  RaftEmitsUnstableCommitted,
  TxnStripRangesOnNonproposer,
  AuthCacheNotRebuiltOnRestart,
  AuthCacheNotRebuiltOnSnapshot,
  ReadindexReusesRequestId,
  ReadindexBeforeTermCommit,
  ReadindexDroppedUntilTimeout,
  RevokeWithoutLeadershipCheck,
  LeaseRenewBeforeApplied,
  LeaseRenewNoRecheck,
  LeaseCheckpointFirstLeaderOnly,
  AuthRecoverKeepsTokenProviderOff,
  DefragReusesTmpFile,
  WalHardstateBeforeSnapshot,
  CampaignWithUnappliedConf,
  PrevoteIgnoresLowerTermSilently,
  LearnerRefusesVote,
  MemberUpdateNotOverwritten,
  MemberUpdateClearsLearner,
  DefragUnlockedVsSnapshot,
  SnapdbCleanupRacesApply,
  TxnEndBeforePanic,
  LeaseRevokeUnsorted,
  AcceptMsgForOtherId,
  ReadindexAnswerBeatsLeaderChange,
  PromoteReplayChecksBackend,
  SnapdbRenameSkipsDirSync,
  DefragRenameSkipsDirSync,
  ZombieMembersInBackend,
  ForceNewClusterIgnoresApplied,
  ForceNewClusterKeepsLearners,
  DefragFailureLeavesNilTx,
};

inline constexpr std::size_t kBugs = 51;
static_assert(kBugs <= 64,
              "BugSet has one word; a second one must enter the digest only if it is set");

// The set of bugs that a member has.
class BugSet {
 public:
  constexpr BugSet() = default;

  constexpr BugSet(std::initializer_list<Bug> bugs) {
    for (const Bug one : bugs) add(one);
  }

  constexpr bool has(Bug one) const { return (bits_ & bit(one)) != 0; }

  constexpr bool empty() const { return bits_ == 0; }

  constexpr void add(Bug one) { bits_ |= bit(one); }

  constexpr void add(const BugSet& more) { bits_ |= more.bits_; }

  constexpr void remove(Bug one) { bits_ &= ~bit(one); }

  // Returns the bugs in the order of their enumerators.
  std::vector<Bug> list() const {
    std::vector<Bug> out;
    for (std::size_t i = 0; i < kBugs; ++i) {
      if (has(static_cast<Bug>(i))) out.push_back(static_cast<Bug>(i));
    }
    return out;
  }

  ORRERY_FIELDS(bits_);
  friend bool operator==(const BugSet&, const BugSet&) = default;

 private:
  static constexpr std::uint64_t bit(Bug one) {
    return std::uint64_t{1} << static_cast<unsigned>(one);
  }

  std::uint64_t bits_ = 0;
};

}  // namespace orrery::switches
