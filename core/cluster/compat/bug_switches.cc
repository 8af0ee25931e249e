#include "compat/bug_switches.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings/split.h"
#include "base/switches/bugs.h"
#include "base/text.h"

namespace orrery::server {
namespace {

using enum Severity;
using enum Version;

constexpr std::array<std::string_view, 9> kPresets{"v3.4.3", "v3.4.20",       "v3.4.23",
                                                   "v3.5.0", "v3.5.5",        "v3.5.16",
                                                   "v3.6.0", "mixed-3.2-3.3", "fixed"};

constexpr std::array kLines{V3_6, V3_5, V3_4};  // newest first

bool has_line(const BugRow& row, Version version) {
  return std::ranges::any_of(row.lines, [&](const Releases& one) { return one.line == version; });
}

std::string lines_text(const BugRow& row) {
  std::string out;
  for (const Releases& one : row.lines)
    out += (out.empty() ? "" : ", ") + std::string(to_text(one.line));
  return out;
}

// The last member is of 3.3, the others of 3.2.
Preset mixed(std::uint32_t members) {
  const BugSet both{Bug::AuthOpsSkipCiSave, Bug::CompactDropsTombstoneAtRev,
                    Bug::RestoreIgnoresScheduledCompact};
  Preset out{.release = {.line = V3_4}, .members = std::vector<BugSet>(members, both)};
  for (std::uint32_t i = 0; i < members; ++i) {
    out.members[i].add(i + 1 == members ? Bug::ApplyChecksLeasePerm
                                        : Bug::LeaseRevokeWithoutRootToken);
  }
  return out;
}

// B2 before B10.
std::pair<char, int> place_of(std::string_view card) {
  return {card.front(), leading_number<int>(card.substr(1))};
}

}  // namespace

std::vector<const BugRow*> bugs_by_card() {
  std::vector<const BugRow*> out;
  for (const BugRow& row : bug_table()) out.push_back(&row);
  std::ranges::stable_sort(out, {}, [](const BugRow* row) { return place_of(row->card); });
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

std::string_view to_text(Bug bug) {
  return row_of(bug).name;
}

std::string to_text(const BugSet& bugs) {
  std::string out;
  for (const Bug one : bugs.list()) out += (out.empty() ? "" : ",") + std::string(to_text(one));
  return out;
}

Result<BugSet> with_needs(BugSet bugs) {
  for (const Bug one : bugs.list()) bugs.add(row_of(one).needs);
  for (const Bug one : bugs.list()) {
    for (const Bug other : row_of(one).bars.list()) {
      if (!bugs.has(other)) continue;
      return fail(
          Errc::InvalidArgument,
          text("the bugs {} and {} cannot be enabled together, because no etcd release had both",
               to_text(one), to_text(other)));
    }
  }
  return bugs;
}

Result<void> check_fits(const BugSet& bugs, Version version) {
  for (const Bug one : bugs.list()) {
    if (has_line(row_of(one), version)) continue;
    return fail(Errc::InvalidArgument,
                text("the bug {} exists only in etcd {}, so it cannot be enabled in {}",
                     to_text(one), lines_text(row_of(one)), to_text(version)));
  }
  return {};
}

Result<Version> fitting_version(const BugSet& bugs) {
  for (const Version version : kLines) {
    if (check_fits(bugs, version)) return version;
  }
  return fail(Errc::InvalidArgument,
              text("the bugs {} cannot be enabled together, because no minor "
                   "version of etcd had all of them",
                   to_text(bugs)));
}

BugSet known_bugs_of(const Release& release) {
  BugSet out;
  for (const BugRow& row : bug_table()) {
    for (const Releases& had : row.lines) {
      const bool in = release.patch && had.line == release.line && had.from <= *release.patch;
      if (in && *release.patch < had.until) out.add(row.bug);
    }
  }
  return out;
}

Result<Preset> preset_of(std::string_view name, std::uint32_t members) {
  if (name == "fixed") return Preset{.release = {}, .members = std::vector<BugSet>(members)};
  if (name == "mixed-3.2-3.3") return mixed(members);
  const auto named = find_release(name);
  if (named && named->release.patch) {
    return Preset{.release = named->release,
                  .members = std::vector<BugSet>(members, known_bugs_of(named->release))};
  }
  return fail(Errc::NotFound, text("there is no preset named {}; a preset selects known bugs, and "
                                   "must be one of {}, or any etcd release from 3.4 to 3.7",
                                   quoted(name), joined({kPresets.begin(), kPresets.end()}, ", ")));
}

std::span<const std::string_view> preset_names() {
  return kPresets;
}

}  // namespace orrery::server
