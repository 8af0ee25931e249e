// Tests release names and the behavior of each patch release, and generates that section of
// docs/reference/differences.md.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/orrery_version.h"
#include "base/switches/bugs.h"
#include "base/switches/changes.h"
#include "base/switches/corrections.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/legacy/legacy_model.h"
#include "compat/release.h"
#include "compat/release_behavior.h"
#include "compat/release_changes.h"
#include "source_dir.h"

namespace orrery::server {
namespace {

using enum Version;

Release named(std::string_view word) {
  const auto found = find_release(word);
  EXPECT_TRUE(found) << word;
  return found ? found->release : Release{};
}

TEST(Releases, NamesParseWithOrWithoutAPatchNumberAndMalformedOnesAreRejected) {
  EXPECT_EQ(named("v3.5.26"), (Release{.line = V3_5, .patch = 26}));
  EXPECT_EQ(named("3.5.26"), (Release{.line = V3_5, .patch = 26}));
  EXPECT_EQ(named("v3.7"), (Release{.line = V3_7, .patch = {}}));
  EXPECT_EQ(release_of(named("v3.5.26")), "3.5.26");
  EXPECT_EQ(release_of(named("v3.5")), "3.5.21");
  EXPECT_EQ(word_of(named("3.5.26")), "v3.5.26");
  EXPECT_EQ(word_of(named("3.5")), "v3.5");
  EXPECT_EQ(word_of(named("v3.5.x")), "v3.5");
  for (const char* invalid : {"", "v3", "3.8.0", "v3.5.", "v3.5.1.2", "v3.5.-1", "v3.5.1x"}) {
    EXPECT_FALSE(find_release(invalid)) << invalid;
  }
}

TEST(Releases, AnUnknownOneIsReportedWithTheNearest) {
  const auto found = find_release("v3.5.99");
  ASSERT_TRUE(found);
  EXPECT_EQ(found->release.patch, newest_patch(V3_5));
  EXPECT_EQ(found->notice, "there is no v3.5.99 in Orrery; the nearest known release is v3.5.37");
  EXPECT_EQ(find_release("3.4.99999999999999999999")->release.patch, newest_patch(V3_4));
  EXPECT_EQ(find_release("v3.5.37")->notice, "");
  EXPECT_EQ(find_release("v3.6.0-rc.1")->notice,
            "there is no v3.6.0-rc.1 in Orrery; the nearest known release is v3.6.0");
}

TEST(Rules, ABehaviorChangeOrFlagAppliesFromThePatchReleaseThatIntroducedIt) {
  const auto has = [](std::string_view word, Change rule) {
    return release_does(named(word), rule);
  };
  EXPECT_FALSE(has("v3.5.27", Change::NestedTxnsAreAuthorized));
  EXPECT_TRUE(has("v3.5.28", Change::NestedTxnsAreAuthorized));
  EXPECT_FALSE(has("v3.6.10", Change::TxnPutLeaseNeedsWrite));
  EXPECT_TRUE(has("v3.6.11", Change::TxnPutLeaseNeedsWrite));
  EXPECT_TRUE(has("v3.7.0", Change::TxnPutLeaseNeedsWrite));
  EXPECT_FALSE(has("v3.7.0", Change::NestedPutsHitNoSpace));
  EXPECT_TRUE(has("v3.7.1", Change::NestedPutsHitNoSpace));
  EXPECT_FALSE(has("v3.4.45", Change::NonRootMayReadStatus));
  EXPECT_FALSE(has("v3.4.28", Change::LivezAndReadyz));
  EXPECT_TRUE(has("v3.4.29", Change::LivezAndReadyz));
  EXPECT_FALSE(has_flag(named("v3.4.24"), "tls-min-version"));
  EXPECT_TRUE(has_flag(named("v3.4.25"), "tls-min-version"));
  EXPECT_TRUE(has_flag(named("v3.4.0"), "name"));
}

TEST(Behavior, AMinorVersionWithoutAPatchNumberBehavesLikeOneSpecificPatchRelease) {
  for (const auto& [line, patch] : {std::pair("v3.4", "v3.4.23"),
                                    {"v3.5", "v3.5.33"},
                                    {"v3.6", "v3.6.14"},
                                    {"v3.7", "v3.7.1"}}) {
    Behavior without_bugs = resolve_behavior(named(patch), {});
    without_bugs.changes.remove(Change::UpdateAcceptsAnyUrl);
    without_bugs.changes.remove(Change::TokenNamesEarlierEntry);
    without_bugs.changes.add(Change::ClientResumesAfterProgress);
    without_bugs.changes.add(Change::DeposedLeaderWithholdsTtl);
    EXPECT_EQ(resolve_behavior(named(line), {}), without_bugs) << line;
  }
  EXPECT_NE(resolve_behavior(named("v3.6"), {}), resolve_behavior(named("v3.6.4"), {}));
}

TEST(Behavior, ALegacyRunWithoutAPatchNumberKeepsTheBehaviorItWasRecordedWith) {
  const auto had = [](std::string_view word, Change rule) {
    return as_recorded(resolve_behavior(named(word), {}), named(word), LegacyModel{})
        .release_does(rule);
  };
  EXPECT_TRUE(had("v3.4", Change::NestedTxnsAreAuthorized));
  EXPECT_FALSE(had("v3.7", Change::TxnPutLeaseNeedsWrite));
  EXPECT_FALSE(had("v3.4", Change::AuthenticationRequired));
  EXPECT_TRUE(had("v3.5", Change::AuthenticationRequired));
}

// `orrery serve` in 0.1 named a patch and set these five switches, so its server is that of 0.2.
TEST(Behavior, MatchesOrrery01sServe) {
  const LegacyModel served{.etcd_details = true,
                           .drops_ended_lanes = true,
                           .believes_log = true,
                           .confirms_renewals = true,
                           .reopens_streams = true};
  for (const Version line : kVersions) {
    for (int patch = 0; patch <= newest_patch(line); ++patch) {
      const Release release{.line = line, .patch = patch};
      const BugSet bugs = known_bugs_of(release);
      Behavior then = as_recorded(resolve_behavior(release, bugs), release, served);
      then.publishes_at_first_start = false;  // it duplicated the bootstrap
      // In these, 0.1 differed from etcd.
      const Change quota = Change::TxnsWithoutPutsSkipQuota;
      EXPECT_TRUE(then.release_does(quota));
      then.changes.set(quota, release_does(release, quota));
      for (const Correction correction : {Correction::ForwardedRenewalsWaitForApply,
                                          Correction::StatusIgnoresInstalledSnapshots}) {
        EXPECT_FALSE(then.has_correction(correction));
        then.corrections.add(correction);
      }
      const Behavior of_02 = as_recorded(resolve_behavior(release, bugs), release, {}, false, 2);
      EXPECT_EQ(of_02, then) << word_of(release);
    }
  }
}

TEST(Behavior, AnOrreryReleaseMapsToItsServerModel) {
  EXPECT_EQ(server_model_of(""), 1U);
  EXPECT_EQ(server_model_of("0.1.0"), 1U);
  EXPECT_EQ(server_model_of("0.2.0"), 2U);
  EXPECT_EQ(server_model_of("0.3.0"), 3U);
  EXPECT_EQ(server_model_of("0.3.1"), 4U);
  EXPECT_EQ(server_model_of("0.4.0"), 5U);
  EXPECT_EQ(server_model_of("0.4.1"), 6U);
  EXPECT_EQ(server_model_of("0.4.2"), 7U);
  EXPECT_EQ(server_model_of("0.4.3"), 8U);
  EXPECT_EQ(server_model_of("0.4.4"), 9U);
  EXPECT_EQ(server_model_of("0.4.5"), 10U);
  EXPECT_EQ(server_model_of("0.4.6"), 11U);
  EXPECT_EQ(server_model_of("0.10.0"), kServerModel);
  EXPECT_EQ(server_model_of(orrery::release()), kServerModel);
}

// Returns the enumerators of the one enum that a header in core/base defines, in order.
std::vector<std::string> enumerators_in(const std::string& header) {
  std::ifstream in(std::string(ORRERY_SOURCE_DIR) + "/core/base/" + header);
  std::vector<std::string> out;
  for (std::string line; std::getline(in, line) && line != "};";) {
    if (line.starts_with("  ") && line.ends_with(','))
      out.push_back(line.substr(2, line.size() - 3));
  }
  return out;
}

std::vector<std::string> bug_enumerators() {
  return {
#define ORRERY_BUG(enumerator, ...) #enumerator,
#include "base/switches/bug_table.inc"
#undef ORRERY_BUG
  };
}

// Checks that each name finds the switch at its own position, by flipping only that one.
template <class Flip>
void expect_each_is_found(const std::string& kind, const std::vector<std::string>& names,
                          const Flip& flip) {
  ASSERT_GT(names.size(), 50U) << kind;
  for (std::size_t i = 0; i < names.size(); ++i) {
    Behavior flipped;
    flip(flipped, i);
    const auto before = find_switch(Behavior(), kind + names[i]);
    const auto after = find_switch(flipped, kind + names[i]);
    ASSERT_TRUE(before && after) << kind << names[i];
    EXPECT_NE(before->is_on, after->is_on) << kind << names[i];
    EXPECT_FALSE(before->sentence.empty() || before->reference.empty()) << kind << names[i];
  }
}

TEST(Switches, EveryBugChangeAndSafetyRuleCanBeLookedUpAndHasADescriptionAndAReference) {
  expect_each_is_found("Bug::", bug_enumerators(), [](Behavior& behavior, std::size_t i) {
    behavior.bugs.add(static_cast<Bug>(i));
  });
  expect_each_is_found("Change::", enumerators_in("switches/changes.h"),
                       [](Behavior& behavior, std::size_t i) {
                         behavior.changes.set(static_cast<Change>(i), true);
                       });
  expect_each_is_found("SafetyRule::", enumerators_in("safety_rules.h"),
                       [](Behavior& behavior, std::size_t i) {
                         behavior.omitted_rules.set(static_cast<SafetyRule>(i), true);
                       });
}

TEST(Switches, ANewRunHasEveryCorrectionAndAnOldRunLacksThoseOfLaterModels) {
  const std::vector<std::string> names = enumerators_in("switches/corrections.h");
  ASSERT_EQ(names.size(), correction_table().size());
  const Release release = named("v3.6");
  const Behavior current = resolve_behavior(release, {});
  for (const CorrectionRow& row : correction_table()) {
    const std::string& name = names.at(static_cast<std::size_t>(row.correction));
    const auto is_on_in = [&](std::uint32_t model) {
      const Behavior behavior = as_recorded(current, release, {}, false, model);
      return find_switch(behavior, "Correction::" + name).value().is_on;
    };
    EXPECT_EQ(row.name, name);
    EXPECT_TRUE(is_on_in(kServerModel)) << name;
    EXPECT_TRUE(is_on_in(row.model)) << name;
    EXPECT_FALSE(is_on_in(row.model - 1)) << name;
  }
}

TEST(Switches, WhatEveryReleaseDoesIsACorrectionAndNotAChange) {
  for (const ChangeRow& row : change_table())
    EXPECT_TRUE(row.since != FirstPatches{} || row.unless_exact == false) << row.name;
}

TEST(Switches, AnUnknownNameIsNotFound) {
  for (const char* name :
       {"", "Bug", "Bug::", "Bug::Nothing", "Change::Nothing", "Other::VoteForSelf"}) {
    EXPECT_FALSE(find_switch(Behavior(), name)) << name;
  }
}

std::string since(const std::array<int, 4>& patches, Version line) {
  const int patch = patches.at(static_cast<std::size_t>(line));
  return patch == kNever ? "-" : release_of({.line = line, .patch = patch});
}

std::string since_cells(const std::array<int, 4>& patches) {
  std::string out;
  for (const Version line : kVersions) out += text(" {} |", since(patches, line));
  return out;
}

std::string had(const BugRow& row, Version line) {
  const auto one = std::ranges::find(row.lines, line, &Releases::line);
  if (one == row.lines.end() || one->until == one->from) return "-";
  const std::string first = release_of({.line = line, .patch = one->from});
  if (one->until == kOpen) return "since " + first;
  const std::string last = release_of({.line = line, .patch = one->until - 1});
  return first == last ? first : text("{} to {}", first, last);
}

// "3.5.28+, 3.6, 3.7"
std::string releases_from(const FirstPatches& patches) {
  std::vector<std::string> out;
  for (const Version line : kVersions) {
    const int patch = patches.at(static_cast<std::size_t>(line));
    if (patch == kNever) continue;
    const std::string first = release_of({.line = line, .patch = patch});
    out.push_back(patch == 0 ? first.substr(0, first.rfind('.')) : first + "+");
  }
  return joined(out, ", ");
}

// The behaviors, grouped by the releases that have them.
std::string behavior_list() {
  std::map<FirstPatches, std::string> groups;
  for (const ChangeRow& row : change_table()) {
    groups[row.since] += text("  - {} ({})\n", row.sentence, row.source);
  }
  std::string out;
  for (const auto& [patches, items] : groups) {
    out += text("- **{}**\n{}", releases_from(patches), items);
  }
  return out;
}

std::string section() {
  std::string out =
      "\n## Behavior by patch release\n\n"
      "With `--as v3.5.26`, a member reports that etcd release and has its behavior.\n"
      "The newest releases are 3.4.45, 3.5.37, 3.6.18 and 3.7.5. Among releases after 3.5.33, "
      "3.6.14 and 3.7.1, Orrery has only the changes and the bug fixes that are listed here.\n"
      "This section is generated from `core/cluster/compat` by\n"
      "`ORRERY_REWRITE=1 build/bin/server_test --gtest_filter='RulesPage*'`.\n\n"
      "### Behavior\n\n"
      "Each group names the releases that have it: 3.5 means all of 3.5, and 3.5.28+ means 3.5 "
      "from "
      "that patch on. The source is in parentheses, with paths below `server/` in etcd 3.6.\n\n";
  out += behavior_list();
  out +=
      "\n### Flags added in patch releases\n\n"
      "The table gives the first release of each minor version that has the flag.\n\n"
      "| Flag | 3.4 | 3.5 | 3.6 | 3.7 |\n| --- | --- | --- | --- | --- |\n";
  for (const ReleasedFlag& row : late_flags()) {
    out += text("| `--{}` |{}\n", row.name, since_cells(row.since));
  }
  out +=
      "\n### Bugs\n\nThe [museum](museum.md) explains the bugs. These releases have them:\n\n"
      "| Bug | 3.4 | 3.5 | 3.6 | 3.7 | Fixed by |\n| --- | --- | --- | --- | --- | --- |\n";
  for (const BugRow* row : bugs_by_card()) {
    std::string cells;
    bool is_any = false;
    for (const Version line : kVersions) {
      cells += text(" {} |", had(*row, line));
      is_any = is_any || had(*row, line) != "-";
    }
    if (is_any) out += text("| `{}` |{} {} |\n", row->name, cells, row->fix);
  }
  return out;
}

TEST(RulesPage, MatchesTheTables) {
  const std::string path = std::string(ORRERY_SOURCE_DIR) + "/docs/reference/differences.md";
  std::stringstream page;
  page << std::ifstream(path).rdbuf();
  const std::string found = page.str();
  const std::size_t end = std::min(found.find("\n## Flags of `etcd`\n"), found.size());
  const std::size_t begin = std::min(found.find("\n## Behavior by patch release\n"), end);
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(path) << found.substr(0, begin) << section() << found.substr(end);
    return;
  }
  EXPECT_EQ(found.substr(begin, end - begin), section()) << "rewrite with ORRERY_REWRITE=1";
}

}  // namespace
}  // namespace orrery::server
