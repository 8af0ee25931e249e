// Tests that a symptom leads to the matching bugs and no others.
#include "course/bug_catalog/symptoms.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "platform/files.h"

namespace orrery::bug_catalog {
namespace {

std::vector<std::string> cards_of(const SymptomAnswers& answers) {
  const auto found = suspects_of(answers);
  EXPECT_TRUE(found) << found.error().detail;
  std::vector<std::string> out;
  if (!found) return out;
  for (const SuspectedBug& one : *found) out.emplace_back(one.row->card);
  return out;
}

TEST(Symptoms, WithoutAnswersEveryBugIsListed) {
  EXPECT_EQ(cards_of({}).size(), server::bug_table().size());
}

TEST(Symptoms, OnlyBugsPresentInTheGivenReleaseAreSuspected) {
  const SymptomAnswers lost{.seen = Symptom::Lost,
                            .release = "v3.5.4",
                            .restarted = true,
                            .alone = true,
                            .upgraded = false};
  EXPECT_EQ(cards_of(lost), (std::vector<std::string>{"B2", "B7", "B41"}));
  const SymptomAnswers later{.seen = Symptom::Lost,
                             .release = "3.5.17",
                             .restarted = true,
                             .alone = true,
                             .upgraded = false};
  EXPECT_EQ(cards_of(later), (std::vector<std::string>{"B3", "B41"}));
}

TEST(Symptoms, ABugOfAnEarlierReleaseIsSuspectedIfItsDamageOutlastsAnUpgrade) {
  SymptomAnswers members{.seen = Symptom::Members, .release = "v3.6.4"};
  const auto found = suspects_of(members);
  ASSERT_TRUE(found);
  for (const char* issue : {"#19557", "#20967"}) {
    const auto one =
        std::ranges::find(*found, issue, [](const auto& bug) { return bug.row->issue; });
    EXPECT_TRUE(one != found->end() && one->is_inherited) << issue;
  }
  EXPECT_FALSE(found->front().is_inherited);
  members.upgraded = false;
  EXPECT_EQ(std::ranges::count(cards_of(members), "B36"), 0);
  EXPECT_EQ(std::ranges::count(cards_of({.seen = Symptom::Watch, .release = "v3.6.4"}), "A1"), 0);
  EXPECT_EQ(std::ranges::count(cards_of({.seen = Symptom::Differ, .release = "v3.4.23"}), "B4"), 0);
}

TEST(Symptoms, AnOpenBugAndTheCausesOfAnAlarmAreNotHidden) {
  const auto count = [](Symptom seen, const char* release, const char* card) {
    return std::ranges::count(cards_of({.seen = seen, .release = release, .upgraded = false}),
                              card);
  };
  EXPECT_EQ(count(Symptom::Stops, "v3.6.14", "B28"), 1);
  EXPECT_EQ(count(Symptom::Alarm, "v3.5.2", "B4"), 1);
}

TEST(Symptoms, ALogGivesTheReleaseAndPutsTheBugsThatPrintItsMessageFirst) {
  const LogClues log = clues_in(R"({"level":"info","etcd-version":"3.6.2","go-os":"linux"}
panic: failed to
  nodeToMember)");
  EXPECT_EQ(log.release, "v3.6.2");
  const auto found = suspects_of({.log = log});
  ASSERT_TRUE(found && found->size() > 1);
  EXPECT_EQ(found->front().row->issue, "#20340");
  EXPECT_TRUE(found->front().is_in_log);
  for (const SuspectedBug& one : *found) EXPECT_TRUE(one.row->symptoms.has(Symptom::Stops));
  EXPECT_TRUE(clues_in("ready to serve client requests").symptoms.empty());
}

TEST(Symptoms, ABugIsExcludedIfItsPreconditionIsMissing) {
  SymptomAnswers differ{.seen = Symptom::Differ, .release = "v3.4.3"};
  EXPECT_EQ(std::ranges::count(cards_of(differ), "A2"), 1);
  differ.auth = false;
  EXPECT_EQ(std::ranges::count(cards_of(differ), "A2"), 0);
  EXPECT_EQ(std::ranges::count(cards_of(differ), "B8"), 1);
  differ.alone = true;
  EXPECT_EQ(std::ranges::count(cards_of(differ), "B8"), 0);
}

TEST(Symptoms, EachSuspectedBugHasAScenarioScript) {
  const auto all = suspects_of({});
  ASSERT_TRUE(all);
  for (const SuspectedBug& one : *all)
    EXPECT_TRUE(platform::file_exists(one.script)) << one.row->name;
}

TEST(Symptoms, ASuspectedBugPointsToItsOwnScenarioScript) {
  const auto all = suspects_of({.seen = Symptom::Watch});
  ASSERT_TRUE(all);
  const auto progress = std::ranges::find(*all, "progress_for_future_watch",
                                          [](const SuspectedBug& one) { return one.row->name; });
  ASSERT_NE(progress, all->end());
  EXPECT_TRUE(progress->script.ends_with("/B11a-progress-below-beginning.crank"))
      << progress->script;
}

TEST(Symptoms, ASymptomParsesByNameOrNumberAndAnUnknownOneIsQuotedInTheError) {
  EXPECT_EQ(parse_symptom("stale").value_or(Symptom::Lost), Symptom::Stale);
  EXPECT_EQ(parse_symptom("1").value_or(Symptom::Lost), Symptom::Differ);
  const auto unknown = parse_symptom("slow");
  ASSERT_FALSE(unknown);
  EXPECT_NE(unknown.error().detail.find("found \"slow\""), std::string::npos);
}

TEST(Symptoms, AnUnknownOrIncompleteReleaseIsRejected) {
  for (const char* release : {"v2.3", "fixed", "3.5"}) {
    EXPECT_FALSE(suspects_of({.seen = {}, .release = release})) << release;
  }
}

}  // namespace
}  // namespace orrery::bug_catalog
