// Describes each historical bug (base/switches/bug_table.inc): the releases that had it, the invariant that detects it,
// and the bugs that it requires or excludes. Each member has its own set, so that a cluster can mix releases.
//   also in: bug_table.cc (the rows)
//   from: etcd's issues, as each row names them; docs/reference/museum.md
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/switches/switch_sets.h"
#include "compat/release.h"

namespace orrery::server {

using switches::Bug;
using switches::BugSet;

enum class Severity : std::uint8_t {
  Critical,  // silent data loss or divergence
  High,      // an API guarantee is violated
  Medium,    // a crash, a false alarm, something that does not end
};

std::string_view to_text(Severity severity);

// The patch releases of one minor version that had a bug: from <= patch < until.
struct Releases {
  Version line = Version::V3_4;
  int from = 0;
  // kOpen = not fixed yet; equal to `from` = it can be switched on, but no preset has it, because only an older
  // minor version had it or etcd has not confirmed it
  int until = 0;
};

inline constexpr int kOpen = 1'000'000;

// At most one Releases for each minor version.
class AffectedReleases {
 public:
  constexpr AffectedReleases() = default;
  constexpr AffectedReleases(std::initializer_list<Releases> some) {
    for (const Releases& one : some) all_.at(size_++) = one;
  }

  const Releases* begin() const { return all_.data(); }
  const Releases* end() const { return all_.data() + size_; }
  bool empty() const { return size_ == 0; }

 private:
  std::array<Releases, kVersions.size()> all_ = {};
  std::size_t size_ = 0;
};

// What an operator sees. course/bug_catalog/symptoms.cc describes each.
enum class Symptom : std::uint8_t {
  Differ,
  Lost,
  Back,
  Watch,
  Stale,
  Lease,
  Stops,
  Stuck,
  Members,
  Alarm,
};

// What a cluster must have or do for a bug to trigger.
enum class Precondition : std::uint8_t { Auth, Compaction, Restart, OneMember, SeveralMembers };

struct BugRow {
  Bug bug = {};
  std::string_view name;   // the enumerator in snake case
  std::string_view card;   // in the museum: "A1"
  std::string_view issue;  // "#19179"
  std::string_view fix;    // "#19188"
  Severity severity = {};
  std::string_view affected;  // releases, in words
  // If etcd has not fixed it: the first release that may have it, such as "3.4.8".
  std::string_view open_since = {};
  std::string_view invariant =
      {};                     // the check of core/sim/invariants that finds it; empty = none does
  std::string_view sentence;  // its effect, in one sentence
  AffectedReleases lines;     // the minor versions in which it can be switched on
  BugSet needs = {};          // the bugs that it depends on
  BugSet bars = {};           // the bugs that cannot be combined with it
  switches::EnumSet<Symptom> symptoms;
  switches::EnumSet<Precondition> preconditions = {};
  std::string_view log_text =
      {};  // parts of the panics, errors or log lines that it causes, separated by |
  bool damages_data = false;  // if so, its effects outlast an upgrade
};

// The rows are in the order of the enumerators.
std::span<const BugRow> bug_table();
// Returns the bugs in the museum's order: A1, A2, ... B2, ... B10.
std::vector<const BugRow*> bugs_by_card();
const BugRow& row_of(Bug bug);
std::string_view to_text(Bug bug);
// Returns the names, separated by commas.
std::string to_text(const BugSet& bugs);

// Parses names separated by commas, or "none". The error for an unknown name suggests the nearest one.
Result<BugSet> parse_bugs(std::string_view names);
// Adds the bugs that these depend on. Fails if two exclude each other.
Result<BugSet> with_needs(BugSet bugs);
// Checks that this minor version can have all the bugs. The error names one that it cannot have, and the versions that
// can.
Result<void> check_fits(const BugSet& bugs, Version version);
// Returns the newest minor version that can have all the bugs, or an error if there is none.
Result<Version> fitting_version(const BugSet& bugs);

// Returns the bugs that a patch release had, or none for a minor version without a patch number.
BugSet known_bugs_of(const Release& release);

// The caveat that goes with a preset.
inline constexpr std::string_view kPresetLimit =
    "a preset models only the listed bugs; the real release may have others";

// A release and its bugs. In a mixed-version cluster, each member has its own.
struct Preset {
  Release release;
  std::vector<BugSet> members;  // n1 first
};

// "v3.4.23" or any other release of 3.4 to 3.7, "mixed-3.2-3.3", "fixed". Errors: another name.
Result<Preset> preset_of(std::string_view name, std::uint32_t members);
// Returns the presets to show in lists.
std::span<const std::string_view> preset_names();

}  // namespace orrery::server
