#include "course/bug_catalog/symptoms.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "course/bug_catalog/museum_scripts.h"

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

// The corruption check raises its alarm for any bug that makes members differ.
bool can_show(const BugRow& row, Symptom symptom) {
  return row.symptoms.has(symptom) ||
         (symptom == Symptom::Alarm && row.symptoms.has(Symptom::Differ));
}

// A log often has several symptoms, and only one of them need be the cause.
bool looks_like(const BugRow& row, const SymptomAnswers& answers) {
  if (answers.log.bugs.has(row.bug)) return true;
  if (answers.seen) return can_show(row, *answers.seen);
  return answers.log.symptoms.empty() || std::ranges::any_of(kSymptoms, [&](const SymptomRow& one) {
           return answers.log.symptoms.has(one.symptom) && can_show(row, one.symptom);
         });
}

// No preset has a bug that etcd has not confirmed, but any release since its first may have it.
bool is_open_in(const BugRow& row, const server::Release& release) {
  if (row.open_since.empty()) return false;
  const auto first = server::find_release(row.open_since);
  return !first || std::pair(first->release.line, first->release.patch) <=
                       std::pair(release.line, release.patch);
}

// Whether the cluster may have got lasting damage from the bug before it was upgraded to the release.
bool is_inherited(const BugRow& row, const server::Release& release,
                  const SymptomAnswers& answers) {
  const auto is_passing = [](Symptom one) {
    return one == Symptom::Watch || one == Symptom::Stale || one == Symptom::Stuck;
  };
  if (answers.upgraded == false || (answers.seen && is_passing(*answers.seen))) return false;
  const bool lasts = row.damages_data || row.symptoms.has(Symptom::Differ) ||
                     row.symptoms.has(Symptom::Back) || row.symptoms.has(Symptom::Members);
  return lasts && std::ranges::any_of(row.lines, [&](const server::Releases& one) {
           return std::pair(one.line, one.from) <=
                  std::pair(release.line, release.patch.value_or(0));
         });
}

bool fits(const BugRow& row, const SymptomAnswers& answers) {
  using server::Precondition;
  // A bug is ruled out if one of its preconditions is known to be absent.
  const auto lacks = [&](Precondition what, const std::optional<bool>& is_there) {
    return row.preconditions.has(what) && is_there == false;
  };
  const bool lacks_peers =
      row.preconditions.has(Precondition::SeveralMembers) && answers.alone == true;
  return looks_like(row, answers) && !lacks_peers &&
         !lacks(Precondition::OneMember, answers.alone) &&
         !lacks(Precondition::Auth, answers.auth) &&
         !lacks(Precondition::Compaction, answers.compacted) &&
         !lacks(Precondition::Restart, answers.restarted);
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
  return fail(Errc::InvalidArgument,
              text("expected one of the symptoms {}, or a symptom's number, found {}", known,
                   quoted(word)));
}

Result<std::vector<SuspectedBug>> suspects_of(const SymptomAnswers& answers) {
  const std::string& named = answers.release.empty() ? answers.log.release : answers.release;
  std::optional<server::Preset> running;
  if (!named.empty()) {
    const bool is_number = named.find_first_not_of("v.0123456789") == std::string::npos;
    const auto preset = server::preset_of(named, 1);
    if (!is_number || !preset) {
      return fail(Errc::InvalidArgument,
                  text("expected an etcd release from 3.4 to 3.7, such as v3.5.9, found {}",
                       quoted(named)));
    }
    running = *preset;
  }
  std::vector<SuspectedBug> out;
  for (const BugRow* row : server::bugs_by_card()) {
    const bool is_absent =
        running && !running->members.front().has(row->bug) && !is_open_in(*row, running->release);
    if (!fits(*row, answers)) continue;
    if (is_absent && !is_inherited(*row, running->release, answers)) continue;
    out.push_back({.row = row,
                   .script = script_for(*row),
                   .is_inherited = is_absent,
                   .is_in_log = answers.log.bugs.has(row->bug)});
  }
  std::ranges::stable_sort(
      out, {}, [](const SuspectedBug& one) { return std::pair(!one.is_in_log, one.is_inherited); });
  return out;
}

}  // namespace orrery::bug_catalog
