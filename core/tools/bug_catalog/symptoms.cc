#include "tools/bug_catalog/symptoms.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/language/text/ascii.h"

namespace orrery::bug_catalog {
namespace {

using server::Bug;
using server::BugRow;

constexpr std::array kSymptoms{
    SymptomRow{Symptom::Differ, "differ",
               "members return different data, or are at different revisions"},
    SymptomRow{Symptom::Lost, "lost", "an acknowledged write or a key is lost"},
    SymptomRow{Symptom::Back, "back", "deleted data has reappeared"},
    SymptomRow{Symptom::Watch, "watch",
               "a watch misses events, repeats them, or delivers wrong ones"},
    SymptomRow{Symptom::Stale, "stale", "a read returns a stale value"},
    SymptomRow{Symptom::Lease, "lease", "a lease expires too early, or never"},
    SymptomRow{Symptom::Stops, "stops", "a member panics or does not start"},
    SymptomRow{Symptom::Stuck, "stuck", "there is no leader, or requests time out"},
    SymptomRow{Symptom::Members, "members",
               "the member list is wrong, or a learner cannot be promoted"},
    SymptomRow{Symptom::Alarm, "alarm", "a CORRUPT alarm is raised"},
};

enum class Size : std::uint8_t { Any, Alone, Several };

// The preconditions of a bug.
constexpr unsigned kAuth = 1;
constexpr unsigned kCompaction = 2;
constexpr unsigned kRestart = 4;

// The symptoms of a bug.
struct Signs {
  Bug bug = {};
  std::array<std::optional<Symptom>, 2> seen = {};
  Size size = Size::Any;
  unsigned needs = 0;
};

using enum Bug;
using enum Symptom;
using enum Size;

constexpr std::array kSigns{
    Signs{MvccRestoreIgnoresLoneTombstone, {Watch}, Any, kCompaction | kRestart},
    Signs{AuthOpsSkipCiSave, {Differ, Lost}, Several, kAuth | kRestart},
    Signs{LeaseRevokeWithoutRootToken, {Differ, Lease}, Several, kAuth},
    Signs{ApplyChecksLeasePerm, {Differ, Lease}, Several, kAuth},
    Signs{CompactDropsTombstoneAtRev, {Watch}, Any, kCompaction},
    Signs{RestoreIgnoresScheduledCompact, {Differ, Lost}, Any, kCompaction | kRestart},
    Signs{CompactStopsAtGenerationEndingAtRev, {Lost, Stops}, Any, kCompaction},
    Signs{WatchMinrevStaleWhenSynced, {Watch}, Several},
    Signs{WatchRestoreLowersMinrev, {Watch}, Several},
    Signs{ProgressForFutureWatch, {Watch}},
    Signs{WatchSyncMarksUncancelledCompacted, {Watch}, Any, kCompaction},
    Signs{ProgressBypassesEventChannel, {Watch}},
    Signs{ProgressDeferredToNextEvent, {Watch}},
    Signs{WatchAcceptsRevMinusOne, {Watch}},
    Signs{StoreHashAfterInterruptedCompaction, {Alarm}, Several, kCompaction | kRestart},
    Signs{CiHookUsesApplyingEntry, {Differ, Lost}, Any, kRestart},
    Signs{DefragCommitSkipsHook, {Differ}, Any, kRestart},
    Signs{CiNotMovedOnFailedApply, {Stops}, Any, kAuth | kRestart},
    Signs{CiNotMovedOnTxlessApply, {Stops}, Any, kRestart},
    Signs{RaftEmitsUnstableCommitted, {Lost}, Alone, kRestart},
    Signs{TxnStripRangesOnNonproposer, {Differ, Lost}, Several},
    Signs{AuthCacheNotRebuiltOnRestart, {Differ, Lost}, Several, kAuth | kRestart},
    Signs{AuthCacheNotRebuiltOnSnapshot, {Differ, Lost}, Several, kAuth},
    Signs{ReadindexReusesRequestId, {Stale}, Several},
    Signs{ReadindexAnswerBeatsLeaderChange, {Stale}, Several},
    Signs{ReadindexBeforeTermCommit, {Stale}, Several},
    Signs{ReadindexDroppedUntilTimeout, {Stuck}, Several},
    Signs{RevokeWithoutLeadershipCheck, {Lease, Lost}, Several},
    Signs{LeaseRenewBeforeApplied, {Lease}, Several},
    Signs{LeaseRenewNoRecheck, {Lease}},
    Signs{LeaseCheckpointFirstLeaderOnly, {Lease}, Several},
    Signs{AuthRecoverKeepsTokenProviderOff, {Lease}, Several, kAuth},
    Signs{DefragReusesTmpFile, {Back, Differ}, Any, kRestart},
    Signs{WalHardstateBeforeSnapshot, {Stops}, Several, kRestart},
    Signs{CampaignWithUnappliedConf, {Differ, Lost}, Several},
    Signs{PrevoteIgnoresLowerTermSilently, {Stuck}, Several},
    Signs{LearnerRefusesVote, {Stuck}, Several},
    Signs{MemberUpdateNotOverwritten, {Members}, Several},
    Signs{MemberUpdateClearsLearner, {Members}, Several},
    Signs{DefragUnlockedVsSnapshot, {Differ, Stops}, Several},
    Signs{SnapdbCleanupRacesApply, {Stops}, Several},
    Signs{SnapdbRenameSkipsDirSync, {Stops}, Several, kRestart},
    Signs{DefragRenameSkipsDirSync, {Stops}, Any, kRestart},
    Signs{PromoteReplayChecksBackend, {Stops}, Several, kRestart},
    Signs{TxnEndBeforePanic, {Differ, Lost}, Any, kRestart},
    Signs{LeaseRevokeUnsorted, {Differ, Alarm}, Several},
    Signs{AcceptMsgForOtherId, {Stops}, Several},
    Signs{ZombieMembersInBackend, {Members}, Any, kRestart},
    Signs{ForceNewClusterIgnoresApplied, {Members}, Any, kRestart},
    Signs{ForceNewClusterKeepsLearners, {Members}, Any, kRestart},
    Signs{DefragFailureLeavesNilTx, {Stops}},
};

static_assert(kSigns.size() == server::kBugs, "each defect has its signs");

bool fits(const Signs& one, const SymptomAnswers& complaint) {
  // A bug is less likely if one of its preconditions is known to be absent.
  const auto lacks = [&](unsigned what, const std::optional<bool>& there) {
    return (one.needs & what) != 0 && there == false;
  };
  const bool looks_like =
      !complaint.seen || one.seen[0] == complaint.seen || one.seen[1] == complaint.seen;
  const bool lacks_peers = one.size == Several && complaint.alone == true;
  const bool has_peers = one.size == Alone && complaint.alone == false;
  return looks_like && !lacks_peers && !has_peers && !lacks(kAuth, complaint.auth) &&
         !lacks(kCompaction, complaint.compacted) && !lacks(kRestart, complaint.restarted);
}

// Finds the script "B7-..." for card B7: the first in name order that mentions the bug, or else the card's first.
std::string script_for(const BugRow& row, const std::string& folder) {
  std::string first;
  for (const std::string& name : platform::names_in(folder)) {
    const bool is_of_card = name.starts_with(row.card) && name.size() > row.card.size() &&
                            !script::is_digit(name[row.card.size()]);
    if (!is_of_card || !name.ends_with(".crank") || name.ends_with("-fixed.crank")) continue;
    const std::string file = text("{}/{}", folder, name);
    const auto bytes = platform::read_file(file);
    if (bytes && bytes->find(row.name) != std::string::npos) return file;
    if (first.empty()) first = file;
  }
  return first;
}

}  // namespace

std::span<const SymptomRow> symptom_table() {
  return kSymptoms;
}

Result<Symptom> parse_symptom(std::string_view word) {
  std::string known;
  for (std::size_t i = 0; i < kSymptoms.size(); ++i) {
    if (word == kSymptoms.at(i).name || word == std::to_string(i + 1)) {
      return kSymptoms.at(i).symptom;
    }
    known += (known.empty() ? "" : ", ") + std::string(kSymptoms.at(i).name);
  }
  return fail(Errc::WrongUse,
              text("expected one of the symptoms {}, or a symptom's number, found {}", known,
                   quoted(word)));
}

std::string museum_folder() {
  return platform::share_folder() + "/tests/golden/museum";
}

Result<std::vector<SuspectedBug>> suspects_of(const SymptomAnswers& complaint) {
  server::BugSet had;
  if (!complaint.release.empty()) {
    const bool is_number = complaint.release.find_first_not_of("v.0123456789") == std::string::npos;
    const auto preset = server::preset_of(complaint.release, 1);
    if (!is_number || !preset) {
      return fail(Errc::WrongUse,
                  text("expected an etcd release from 3.4 to 3.7, such as v3.5.9, found {}",
                       quoted(complaint.release)));
    }
    had = preset->members.front();
  }
  const std::string folder = museum_folder();
  std::vector<SuspectedBug> out;
  for (const BugRow* row : server::bugs_by_card()) {
    const auto one = std::ranges::find(kSigns, row->bug, &Signs::bug);
    const bool is_older = !complaint.release.empty() && !had.has(row->bug);
    if (is_older || !fits(*one, complaint)) continue;
    out.push_back({.row = row, .script = script_for(*row, folder)});
  }
  return out;
}

}  // namespace orrery::bug_catalog
