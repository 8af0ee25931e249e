#include "compat/legacy/legacy_model.h"

#include <array>

#include "base/switches/bugs.h"
#include "base/switches/changes.h"
#include "base/switches/corrections.h"

namespace orrery::server {
namespace {

// A world that named no patch was a blend that matched no etcd release. It had a change from this minor version on.
struct BlendRow {
  Change change = {};
  std::optional<Version> since;  // absent = never
};

constexpr std::array kBlend{
    BlendRow{Change::AuthenticationRequired, Version::V3_5},
    BlendRow{Change::NonRootMayList, Version::V3_5},
    BlendRow{Change::NonRootMayReadStatus, Version::V3_5},
    BlendRow{Change::NestedTxnsAreAuthorized, Version::V3_4},
    BlendRow{Change::TxnPutPrevKvNeedsRead, Version::V3_4},
    BlendRow{Change::TxnPutLeaseNeedsWrite, std::nullopt},
    BlendRow{Change::OpenEndedWatchIsAuthorized, Version::V3_4},
    BlendRow{Change::LeaseKeysNeedRead, Version::V3_5},
    BlendRow{Change::RootMayRevokeAnyLease, std::nullopt},
    BlendRow{Change::EmptyPermissionRangeIsRejected, Version::V3_5},
    BlendRow{Change::NestedPutsHitNoSpace, Version::V3_4},
    BlendRow{Change::NestedPutsCountTowardQuota, std::nullopt},
    BlendRow{Change::LearnersServeSnapshots, Version::V3_5},
    BlendRow{Change::MemberAddNeedsOnlyQuorum, Version::V3_5},
    BlendRow{Change::FollowersForwardTokens, Version::V3_4},
    BlendRow{Change::StatusReportsDefaultQuota, Version::V3_6},
    BlendRow{Change::LivezAndReadyz, Version::V3_5},
    BlendRow{Change::ReadyzFailsOnLearner, Version::V3_5},
    BlendRow{Change::TxnsWithoutPutsSkipQuota, Version::V3_4},
};

void undo_patch_changes(ChangeSet& changes, const Release& release, const LegacyModel& legacy) {
  if (!release.patch) {
    for (const BlendRow& row : kBlend)
      changes.set(row.change, row.since && release.line >= *row.since);
  }
  if (legacy.asks_fewer) {
    changes.set(Change::AuthenticationRequired, false);
    changes.set(Change::StatusReportsDefaultQuota, false);
  }
  const bool checks_all_calls = changes.has(Change::AuthenticationRequired);
  changes.set(Change::MaintenanceNeedsRoot, checks_all_calls || release.line >= Version::V3_6);
  changes.set(Change::LeaseProposalsNeedUser, checks_all_calls);
  changes.set(Change::RenewalNeedsWrite, checks_all_calls);
  changes.set(Change::RootMayReadAnyLease, checks_all_calls);
}

// Where 0.1 differed from etcd whatever its switches said.
void undo_corrections(Behavior& behavior) {
  behavior.changes.set(Change::TxnsWithoutPutsSkipQuota, true);
  behavior.corrections.set(Correction::ForwardedRenewalsWaitForApply, false);
  behavior.corrections.set(Correction::StatusIgnoresInstalledSnapshots, false);
}

void undo_switches_left_off(Behavior& behavior, const LegacyModel& legacy) {
  ChangeSet& changes = behavior.changes;
  if (!legacy.etcd_details) {
    changes.set(Change::LearnersServeSnapshots, false);
    changes.set(Change::WritesStorageVersion, false);
    changes.set(Change::AlarmErrorsTranslated, false);
    changes.set(Change::NeedlessDowngradeCancelSucceeds, false);
    behavior.corrections.set(Correction::HeaderHasAppliedTerm, false);
  }
  if (!legacy.believes_log) {
    if (!behavior.has_bug(Bug::MemberUpdateNotOverwritten)) {
      changes.set(Change::LearnersComeFromV2Store, false);
    }
    changes.set(Change::RepublishesAtRestart, false);
  }
  behavior.publishes_at_first_start = changes.has(Change::RepublishesAtRestart);
  behavior.corrections.set(Correction::DeposedLeaderRefusesRenewals, legacy.confirms_renewals);
  behavior.corrections.set(Correction::ReopensSilentStreams, legacy.reopens_streams);
  behavior.frees_finished_lanes = legacy.drops_ended_lanes;
}

// What else set a world that named no patch apart from every release.
void undo_patch_fidelity(Behavior& behavior, Version line, const LegacyModel& legacy) {
  ChangeSet& changes = behavior.changes;
  if (line == Version::V3_5) behavior.entry_format = datadir::StorageVersion::V3_6;
  changes.set(Change::DowngradeErasesStorageVersion, false);
  if (line < Version::V3_7) changes.set(Change::LeaseProposalsNeedUser, false);
  changes.set(Change::RenewalNeedsWrite, legacy.guards_renewals);
  changes.set(Change::RootMayReadAnyLease, false);
  behavior.corrections.set(Correction::GrantAndCompactCheckedOnArrival,
                           !changes.has(Change::AuthenticationRequired));
  changes.set(Change::MaintenanceErrorsTranslated, changes.has(Change::MaintenanceNeedsRoot));
  behavior.corrections.set(Correction::CheckpointSkipsMissingLeases, false);
  behavior.corrections.set(Correction::CheckpointsPersistByClusterVersion, false);
  behavior.persists_checkpoints = line >= Version::V3_6;
  changes.set(Change::DowngradeOmitsPatch, false);
}

// A model had none of the changes that were named after it.
void undo_from(Change first, ChangeSet& changes) {
  for (const Change change : changes.list()) {
    if (change >= first) changes.remove(change);
  }
}

// requires: model < 12
Bug last_bug_of(std::uint32_t model) {
  if (model >= 10) return Bug::RevokeQueueOutlivesLeadership;
  return model == 1 ? Bug::AcceptMsgForOtherId : Bug::DefragFailureLeavesNilTx;
}

}  // namespace

std::uint32_t server_model_of(std::string_view orrery_release) {
  if (orrery_release == "0.4.6") return 11;
  if (orrery_release == "0.4.5") return 10;
  if (orrery_release == "0.4.4") return 9;
  if (orrery_release == "0.4.3") return 8;
  if (orrery_release == "0.4.2") return 7;
  if (orrery_release == "0.4.1") return 6;
  if (orrery_release == "0.4.0") return 5;
  if (orrery_release == "0.3.1") return 4;
  if (orrery_release == "0.3.0") return 3;
  if (orrery_release.starts_with("0.2.")) return 2;
  const bool is_first = orrery_release.empty() || orrery_release.starts_with("0.0.") ||
                        orrery_release.starts_with("0.1.");
  return is_first ? 1 : kServerModel;
}

BugSet known_to_model(const BugSet& bugs, Version line, std::uint32_t model) {
  if (model >= 12) return bugs;
  const Bug last = last_bug_of(model);
  BugSet out;
  for (const Bug one : bugs.list()) {
    if (one <= last) out.add(one);
  }
  if (model == 1 && line == Version::V3_4) out.remove(Bug::MemberUpdateClearsLearner);
  return out;
}

Behavior as_recorded(Behavior behavior, const Release& release,
                     const std::optional<LegacyModel>& legacy, bool flips_pre_vote,
                     std::uint32_t model) {
  ChangeSet& changes = behavior.changes;
  if (flips_pre_vote) changes.set(Change::PreVoteByDefault, !changes.has(Change::PreVoteByDefault));
  if (model < 11) undo_from(Change::DeposedLeaderWithholdsTtl, changes);
  if (model < 9) undo_from(Change::MemberListIsLocal, changes);
  if (model < 8) undo_from(Change::BackendValidatesMembership, changes);
  if (model < 5) undo_from(Change::FastLeaseKeepAlive, changes);
  if (model < 4) undo_from(Change::UnknownMemberPanics, changes);
  if (legacy || model < 3) undo_from(Change::PromotionWaitsForApply, changes);
  if (legacy || model < 12)
    changes.set(Change::SilentStreamsTimeOut, release.line == Version::V3_4);
  // Model 1 had some corrections of model 2, depending on its switches. The calls below undo the others.
  const std::uint32_t last_model = legacy ? 2 : model;
  for (const CorrectionRow& row : correction_table()) {
    if (row.model > last_model) behavior.corrections.remove(row.correction);
  }
  if (!legacy) return behavior;
  undo_patch_changes(changes, release, *legacy);
  undo_corrections(behavior);
  undo_switches_left_off(behavior, *legacy);
  if (!release.patch) undo_patch_fidelity(behavior, release.line, *legacy);
  return behavior;
}

}  // namespace orrery::server
