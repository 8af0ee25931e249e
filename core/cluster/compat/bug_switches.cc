#include "compat/bug_switches.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "base/strings/split.h"

namespace orrery::server {
namespace {

using enum Severity;
using enum Version;

constexpr std::array<std::string_view, 9> kPresets{"v3.4.3", "v3.4.20",       "v3.4.23",
                                                   "v3.5.0", "v3.5.5",        "v3.5.16",
                                                   "v3.6.0", "mixed-3.2-3.3", "fixed"};

constexpr std::array kLines{V3_6, V3_5, V3_4};  // newest first

std::string_view nearest(std::string_view word) {
  const auto best = std::ranges::min_element(
      quirk_table(), {}, [&](const QuirkRow& row) { return letters_apart(word, row.name); });
  return best->name;
}

bool has_line(const QuirkRow& row, Version version) {
  return std::ranges::any_of(row.lines, [&](const Releases& one) { return one.line == version; });
}

std::string lines_text(const QuirkRow& row) {
  std::string out;
  for (const Releases& one : row.lines)
    out += (out.empty() ? "" : ", ") + std::string(to_text(one.line));
  return out;
}

// The last member is of 3.3, the others of 3.2.
Preset mixed(std::uint32_t members) {
  const QuirkSet both{Quirk::AuthOpsSkipCiSave, Quirk::CompactDropsTombstoneAtRev,
                      Quirk::RestoreIgnoresScheduledCompact};
  Preset out{.release = {.line = V3_4}, .members = std::vector<QuirkSet>(members, both)};
  for (std::uint32_t i = 0; i < members; ++i) {
    out.members[i].add(i + 1 == members ? Quirk::ApplyChecksLeasePerm
                                        : Quirk::LeaseRevokeWithoutRootToken);
  }
  return out;
}

// B2 before B10.
std::pair<char, int> place_of(std::string_view card) {
  return {card.front(), leading_number<int>(card.substr(1))};
}

}  // namespace

std::vector<const QuirkRow*> quirks_by_card() {
  std::vector<const QuirkRow*> out;
  for (const QuirkRow& row : quirk_table()) out.push_back(&row);
  std::ranges::stable_sort(out, {}, [](const QuirkRow* row) { return place_of(row->card); });
  return out;
}

std::vector<Quirk> QuirkSet::list() const {
  std::vector<Quirk> out;
  for (const QuirkRow& row : quirk_table()) {
    if (has(row.quirk)) out.push_back(row.quirk);
  }
  return out;
}

std::string_view to_text(Severity severity) {
  switch (severity) {
    case Critical: return "critical";
    case High: return "high";
    case Medium: return "medium";
  }
  return "";
}

std::string_view to_text(Quirk quirk) {
  return row_of(quirk).name;
}

std::string to_text(const QuirkSet& quirks) {
  std::string out;
  for (const Quirk one : quirks.list()) out += (out.empty() ? "" : ",") + std::string(to_text(one));
  return out;
}

Result<QuirkSet> parse_quirks(std::string_view names) {
  QuirkSet out;
  if (names == "none") return out;
  const auto table = quirk_table();
  while (true) {
    const std::size_t comma = names.find(',');
    const std::string_view name = names.substr(0, comma);
    const auto row = std::ranges::find(table, name, &QuirkRow::name);
    if (row == table.end()) {
      return fail(Errc::WrongUse, text("there is no quirk {}; the nearest is {} (`orrery quirks` "
                                       "lists all)",
                                       quoted(name), nearest(name)));
    }
    out.add(row->quirk);
    if (comma == std::string_view::npos) return out;
    names.remove_prefix(comma + 1);
  }
}

Result<QuirkSet> with_needs(QuirkSet quirks) {
  for (const Quirk one : quirks.list()) quirks.add(row_of(one).needs);
  for (const Quirk one : quirks.list()) {
    for (const Quirk other : row_of(one).bars.list()) {
      if (!quirks.has(other)) continue;
      return fail(Errc::WrongUse, text("{} and {} cannot stand together: no release had both",
                                       to_text(one), to_text(other)));
    }
  }
  return quirks;
}

Result<void> check_fits(const QuirkSet& quirks, Version version) {
  for (const Quirk one : quirks.list()) {
    if (has_line(row_of(one), version)) continue;
    return fail(Errc::WrongUse, text("{} is a defect of {}, not of {}", to_text(one),
                                     lines_text(row_of(one)), to_text(version)));
  }
  return {};
}

Result<Version> fitting_version(const QuirkSet& quirks) {
  for (const Version version : kLines) {
    if (check_fits(quirks, version)) return version;
  }
  return fail(Errc::WrongUse, text("no release line can have all of {}", to_text(quirks)));
}

QuirkSet defects_of(const Release& release) {
  QuirkSet out;
  for (const QuirkRow& row : quirk_table()) {
    for (const Releases& had : row.lines) {
      const bool in = release.patch && had.line == release.line && had.from <= *release.patch;
      if (in && *release.patch < had.until) out.add(row.quirk);
    }
  }
  return out;
}

Result<Preset> preset_of(std::string_view name, std::uint32_t members) {
  if (name == "fixed") return Preset{.release = {}, .members = std::vector<QuirkSet>(members)};
  if (name == "mixed-3.2-3.3") return mixed(members);
  const auto named = find_release(name);
  if (named && named->release.patch) {
    return Preset{.release = named->release,
                  .members = std::vector<QuirkSet>(members, defects_of(named->release))};
  }
  return fail(Errc::WrongUse,
              text("there is no preset {}; there are {}, and any other release of 3.4 to 3.7",
                   quoted(name), joined({kPresets.begin(), kPresets.end()}, ", ")));
}

std::span<const std::string_view> preset_names() {
  return kPresets;
}

mvcc::Rules store_rules(const QuirkSet& quirks, Version version) {
  return {.compact_drops_tombstone_at_rev = quirks.has(Quirk::CompactDropsTombstoneAtRev),
          .restore_ignores_lone_tombstone = quirks.has(Quirk::RestoreIgnoresLoneTombstone),
          .restore_ignores_scheduled_compact = quirks.has(Quirk::RestoreIgnoresScheduledCompact),
          .compact_stops_at_generation_ending_at_rev =
              quirks.has(Quirk::CompactStopsAtGenerationEndingAtRev),
          .store_hash_after_interrupted_compaction =
              quirks.has(Quirk::StoreHashAfterInterruptedCompaction),
          .keys_only_from_index = version >= V3_7};
}

watch::WatchQuirks watch_quirks(const QuirkSet& quirks) {
  return {.min_revision_stale_when_synced = quirks.has(Quirk::WatchMinrevStaleWhenSynced),
          .restore_lowers_min_revision = quirks.has(Quirk::WatchRestoreLowersMinrev),
          .progress_for_future_watch = quirks.has(Quirk::ProgressForFutureWatch),
          .sync_marks_uncancelled_compacted = quirks.has(Quirk::WatchSyncMarksUncancelledCompacted),
          .progress_bypasses_event_channel = quirks.has(Quirk::ProgressBypassesEventChannel),
          .progress_deferred_to_next_event = quirks.has(Quirk::ProgressDeferredToNextEvent),
          .accepts_negative_start = quirks.has(Quirk::WatchAcceptsRevMinusOne)};
}

raft::Quirks raft_quirks(const QuirkSet& quirks) {
  return {.commits_unwritten = quirks.has(Quirk::RaftEmitsUnstableCommitted),
          .reads_before_commit = quirks.has(Quirk::ReadindexBeforeTermCommit),
          .drops_early_reads = quirks.has(Quirk::ReadindexDroppedUntilTimeout),
          .ignores_old_pre_votes = quirks.has(Quirk::PrevoteIgnoresLowerTermSilently),
          .learners_refuse_votes = quirks.has(Quirk::LearnerRefusesVote)};
}

}  // namespace orrery::server
