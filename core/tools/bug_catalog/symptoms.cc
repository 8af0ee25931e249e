#include "tools/bug_catalog/symptoms.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "tools/bug_catalog/museum_scripts.h"

namespace orrery::bug_catalog {
namespace {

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

bool fits(const BugRow& row, const SymptomAnswers& complaint) {
  using server::Precondition;
  // A bug is ruled out if one of its preconditions is known to be absent.
  const auto lacks = [&](Precondition what, const std::optional<bool>& is_there) {
    return row.preconditions.has(what) && is_there == false;
  };
  const bool looks_like = !complaint.seen || row.symptoms.has(*complaint.seen);
  const bool lacks_peers =
      row.preconditions.has(Precondition::SeveralMembers) && complaint.alone == true;
  return looks_like && !lacks_peers && !lacks(Precondition::OneMember, complaint.alone) &&
         !lacks(Precondition::Auth, complaint.auth) &&
         !lacks(Precondition::Compaction, complaint.compacted) &&
         !lacks(Precondition::Restart, complaint.restarted);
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
  std::vector<SuspectedBug> out;
  for (const BugRow* row : server::bugs_by_card()) {
    const bool is_older = !complaint.release.empty() && !had.has(row->bug);
    if (is_older || !fits(*row, complaint)) continue;
    out.push_back({.row = row, .script = script_for(*row)});
  }
  return out;
}

}  // namespace orrery::bug_catalog
