#include "lab/museum/symptoms.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "host/files.h"
#include "lab/labs.h"

namespace orrery::lab {
namespace {

using server::Quirk;
using server::QuirkRow;

constexpr std::array kSymptoms{
    SymptomRow{Symptom::Differ, "differ", "members answer differently, or are at other revisions"},
    SymptomRow{Symptom::Lost, "lost", "a key or a write is gone, though it was answered with OK"},
    SymptomRow{Symptom::Back, "back", "something that was deleted is there again"},
    SymptomRow{Symptom::Watch, "watch", "a watch misses events, repeats them, or hears wrong ones"},
    SymptomRow{Symptom::Stale, "stale", "a read gives an old value"},
    SymptomRow{Symptom::Lease, "lease", "a lease ends too early, or never"},
    SymptomRow{Symptom::Stops, "stops", "a member ends by itself, or does not start"},
    SymptomRow{Symptom::Stuck, "stuck", "nobody leads, or calls hang until their time is over"},
    SymptomRow{Symptom::Members, "members", "the list of members is wrong, or a learner stays one"},
    SymptomRow{Symptom::Alarm, "alarm", "an alarm says that data are corrupt"},
};

enum class Size : std::uint8_t { Any, Alone, Several };

// What a defect looks like, and what it cannot do without.
struct Signs {
  Quirk quirk = {};
  std::array<Symptom, 2> seen = {};
  bool auth = false;
  bool compaction = false;
  bool restart = false;
  Size size = Size::Any;
};

constexpr Signs signs(Quirk quirk, Symptom seen, Size size = Size::Any) {
  return {.quirk = quirk, .seen = {seen, seen}, .size = size};
}

constexpr Signs with_auth(Signs out) {
  out.auth = true;
  return out;
}

constexpr Signs with_compaction(Signs out) {
  out.compaction = true;
  return out;
}

constexpr Signs with_restart(Signs out) {
  out.restart = true;
  return out;
}

constexpr Signs or_seen(Signs out, Symptom other) {
  out.seen[1] = other;
  return out;
}

using enum Quirk;
using enum Symptom;
using enum Size;

constexpr std::array kSigns{
    with_compaction(with_restart(signs(RestoreIgnoresLoneTombstone, Watch))),
    with_auth(with_restart(or_seen(signs(AuthOpsSkipCiSave, Differ, Several), Lost))),
    with_auth(or_seen(signs(LeaseRevokeWithoutRootToken, Differ, Several), Lease)),
    with_auth(or_seen(signs(ApplyChecksLeasePerm, Differ, Several), Lease)),
    with_compaction(signs(CompactDropsTombstoneAtRev, Watch)),
    with_compaction(with_restart(or_seen(signs(RestoreIgnoresScheduledCompact, Differ), Lost))),
    with_compaction(or_seen(signs(CompactStopsAtGenerationEndingAtRev, Lost), Stops)),
    signs(WatchMinrevStaleWhenSynced, Watch, Several),
    signs(WatchRestoreLowersMinrev, Watch, Several),
    signs(ProgressForFutureWatch, Watch),
    with_compaction(signs(WatchSyncMarksUncancelledCompacted, Watch)),
    signs(ProgressBypassesEventChannel, Watch),
    signs(ProgressDeferredToNextEvent, Watch),
    signs(WatchAcceptsRevMinusOne, Watch),
    with_compaction(with_restart(signs(StoreHashAfterInterruptedCompaction, Alarm, Several))),
    with_restart(or_seen(signs(CiHookUsesApplyingEntry, Differ), Lost)),
    with_restart(signs(DefragCommitSkipsHook, Differ)),
    with_auth(with_restart(signs(CiNotMovedOnFailedApply, Stops))),
    with_restart(signs(CiNotMovedOnTxlessApply, Stops)),
    with_restart(signs(RaftEmitsUnstableCommitted, Lost, Alone)),
    or_seen(signs(TxnStripRangesOnNonproposer, Differ, Several), Lost),
    with_auth(with_restart(or_seen(signs(AuthCacheNotRebuiltOnRestart, Differ, Several), Lost))),
    with_auth(or_seen(signs(AuthCacheNotRebuiltOnSnapshot, Differ, Several), Lost)),
    signs(ReadindexReusesRequestId, Stale, Several),
    signs(ReadindexBeforeTermCommit, Stale, Several),
    signs(ReadindexDroppedUntilTimeout, Stuck, Several),
    or_seen(signs(RevokeWithoutLeadershipCheck, Symptom::Lease, Several), Lost),
    signs(LeaseRenewBeforeApplied, Symptom::Lease, Several),
    signs(LeaseRenewNoRecheck, Symptom::Lease),
    signs(LeaseCheckpointFirstLeaderOnly, Symptom::Lease, Several),
    with_auth(signs(AuthRecoverKeepsTokenProviderOff, Symptom::Lease, Several)),
    with_restart(or_seen(signs(DefragReusesTmpFile, Back), Differ)),
    with_restart(signs(WalHardstateBeforeSnapshot, Stops, Several)),
    or_seen(signs(CampaignWithUnappliedConf, Differ, Several), Lost),
    signs(PrevoteIgnoresLowerTermSilently, Stuck, Several),
    signs(LearnerRefusesVote, Stuck, Several),
    signs(MemberUpdateNotOverwritten, Members, Several),
    signs(MemberUpdateClearsLearner, Members, Several),
    or_seen(signs(DefragUnlockedVsSnapshot, Differ, Several), Stops),
    signs(SnapdbCleanupRacesApply, Stops, Several),
    with_restart(or_seen(signs(TxnEndBeforePanic, Differ), Lost)),
    or_seen(signs(LeaseRevokeUnsorted, Differ, Several), Alarm),
    signs(AcceptMsgForOtherId, Stops, Several),
};

static_assert(kSigns.size() == server::kQuirks, "each defect has its signs");

// What is needed, and surely not there, speaks against it.
bool lacks(bool needed, const std::optional<bool>& there) {
  return needed && there == false;
}

bool fits(const Signs& one, const Complaint& complaint) {
  const bool looks_like =
      !complaint.seen || one.seen[0] == *complaint.seen || one.seen[1] == *complaint.seen;
  const bool lacks_peers = one.size == Several && complaint.alone == true;
  const bool has_peers = one.size == Alone && complaint.alone == false;
  return looks_like && !lacks_peers && !has_peers && !lacks(one.auth, complaint.auth) &&
         !lacks(one.compaction, complaint.compacted) && !lacks(one.restart, complaint.restarted);
}

// "B7-..." of card B7: the first by name that names the quirk, or else the card's first.
std::string script_for(const QuirkRow& row, const std::string& folder) {
  std::string first;
  for (const std::string& name : host::names_in(folder)) {
    const bool is_of_card = name.starts_with(row.card) && name.size() > row.card.size() &&
                            (name[row.card.size()] < '0' || name[row.card.size()] > '9');
    if (!is_of_card || !name.ends_with(".crank") || name.ends_with("-fixed.crank")) continue;
    const std::string file = text("{}/{}", folder, name);
    const auto bytes = host::read_file(file);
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
              text("expected one of {}, or its number; found {}", known, quoted(word)));
}

std::string museum_folder() {
  return labs_folder() + "/../tests/golden/museum";
}

Result<std::vector<SuspectedQuirk>> suspects_of(const Complaint& complaint) {
  server::QuirkSet had;
  if (!complaint.release.empty()) {
    const bool is_number = complaint.release.find_first_not_of("v.0123456789") == std::string::npos;
    const auto preset = server::preset_of(complaint.release, 1);
    if (!is_number || !preset) {
      return fail(Errc::WrongUse, text("expected a release of 3.4 to 3.7, such as v3.5.9; "
                                       "found {}",
                                       quoted(complaint.release)));
    }
    had = preset->members.front();
  }
  const std::string folder = museum_folder();
  std::vector<SuspectedQuirk> out;
  for (const QuirkRow* row : server::quirks_by_card()) {
    const auto one = std::ranges::find(kSigns, row->quirk, &Signs::quirk);
    const bool is_older = !complaint.release.empty() && !had.has(row->quirk);
    if (is_older || !fits(*one, complaint)) continue;
    out.push_back({.row = row, .script = script_for(*row, folder)});
  }
  return out;
}

}  // namespace orrery::lab
