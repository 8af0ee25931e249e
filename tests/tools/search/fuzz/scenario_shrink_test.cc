// Tests that Shrink keeps the harm that the user is looking at, in the user's own lines.
#include "search/fuzz/scenario_shrink.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "search/fuzz/scenario_rewrites.h"

namespace orrery::fuzz {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

// etcd #11651. Line 3 already violates CiCoupled, and would do so on a single member.
constexpr std::string_view kAuthAppliedTwice =
    "cluster 3 --preset v3.4.3; settle; role add root; user add root:pw; user grant-role root root;"
    "role add worker; auth enable; put a 1 --user=root:pw;"
    "role grant-permission worker read /pods/ --user=root:pw; run 500ms; crash n2; restart n2;"
    "run 2s; put b 1 --user=root:pw; settle; member list --user=root:pw;"
    "get b --endpoints=n2 --user=root:pw";

// etcd #19179, among writes that have nothing to do with it.
constexpr std::string_view kLostDeleteAmongOthers =
    "cluster 3 --preset v3.5.16; settle; put n2 9; repeat 5 put k% n2; watch a; put b 2; del k1;"
    "partition n1 for 500ms; run 2s;"
    "compact 9 --batch-limit=1 --via n2 --crash=n2 --at=compactBeforeSetFinishedCompact;"
    "restart n2; run 3s; put c 3; watch k1 --rev=9 --endpoints=n2; run 1s";

class ScenarioShrink : public ::testing::Test {
 protected:
  // The lines are separated by semicolons.
  void open(std::string_view script) {
    scenario::UserLines lines;
    for (const std::string_view line : split_fields(script, ";"))
      lines.push_back(scenario::parse_line(std::string(line)).value());
    ASSERT_TRUE(scenario_.open(run_, lines, {}, SIZE_MAX));
  }

  // Shrinks the run with the cursor after this line, or at the end.
  Result<ShrunkScenario> shrunk(std::size_t line = 0, const ProgressCallback& progress = {}) {
    const std::size_t at = (line == 0 ? scenario_.lines().back() : scenario_.lines()[line - 1]).end;
    return shrink_scenario(scenario_, run_, at, progress);
  }

  static std::vector<std::string> texts_of(const ShrunkScenario& result) {
    std::vector<std::string> out;
    out.reserve(result.lines.size());
    for (const scenario::UserLine& line : result.lines) out.push_back(line.text);
    return out;
  }

  // Whether the lines play on a new cluster, and the condition then holds.
  static bool ends_with(const ShrunkScenario& result, const std::string& condition) {
    scenario::UserLines lines = result.lines;
    lines.push_back(scenario::parse_line("expect " + condition).value());
    const auto config = scenario::config_of(lines.front().text, server::kServerModel);
    scenario::LinePlayer(config.value(), scenario::LinePlayer::Use::Trial).play_all(lines, {});
    return std::ranges::all_of(lines, &std::string::empty, &scenario::UserLine::error);
  }

  script::Interpreter run_;
  scenario::EditableScenario scenario_;
};

TEST_F(ScenarioShrink, DivergedMembersStayDivergedOnTheUsersRelease) {
  open(kAuthAppliedTwice);
  const ShrunkScenario result = shrunk().value();

  EXPECT_LE(result.lines.size(), 10U);
  EXPECT_EQ(result.lines.front().text, "cluster 3 --preset v3.4.3");
  EXPECT_TRUE(ends_with(result, R"(rev(n2) < rev(n1) and not n2.exists("b"))"));
  EXPECT_THAT(result.summary, AllOf(StartsWith("Shrunk from 17 lines"), HasSubstr("is stale")));
}

TEST_F(ScenarioShrink, KeepsTheHarmAtTheCursorAndNotALaterOne) {
  open(kAuthAppliedTwice);
  const ShrunkScenario result = shrunk(12).value();

  EXPECT_TRUE(ends_with(result, R"(violations("AuthRevEq") > 0 and violations("StateEq") == 0)"));
  EXPECT_THAT(texts_of(result), Not(Contains(StartsWith("get"))));
}

TEST_F(ScenarioShrink, AnInternalInvariantIsTheHarmOnlyInARunWithoutAnother) {
  open(kAuthAppliedTwice);
  EXPECT_TRUE(ends_with(shrunk(10).value(), "rev(n2) < rev(n1)"));

  open(kAuthAppliedTwice.substr(0, kAuthAppliedTwice.find("; crash")));
  const ShrunkScenario internal = shrunk().value();
  EXPECT_EQ(internal.lines.size(), 3U);
  EXPECT_TRUE(ends_with(internal, R"(violations("CiCoupled") > 0 and count(members) == 1)"));
}

TEST_F(ScenarioShrink, RevisionsFollowTheirWritesAndKeysKeepTheirText) {
  open(kLostDeleteAmongOthers);

  EXPECT_THAT(texts_of(shrunk().value()),
              ElementsAre("cluster 1 --preset=v3.5.16", "put k1 n2", "del k1",
                          AllOf(StartsWith("compaction 3 "), HasSubstr("--crash=n1")), "restart n1",
                          "watch k1 --rev=3 --endpoints=n1", "run 500ms"));
}

TEST_F(ScenarioShrink, KeepsTheBadResultOfTheChosenLineWithoutAnyViolation) {
  open(
      "cluster 3; settle; put a 1; get a --rev=99; when committed crash n1 for 2s; put b 1; "
      "run 3s; get b");

  EXPECT_THAT(texts_of(shrunk(4).value()), ElementsAre("cluster 1", StartsWith("get a --rev")));
  const ShrunkScenario failed = shrunk(6).value();
  EXPECT_THAT(failed.summary, HasSubstr("but takes effect"));
  EXPECT_THAT(texts_of(failed), Contains(StartsWith("when committed")));
}

TEST_F(ScenarioShrink, AHealthyRunIsRefused) {
  open("cluster 1; put a 1");
  EXPECT_THAT(shrunk().error().detail, HasSubstr("no invariant is violated"));
}

TEST_F(ScenarioShrink, ACanceledSearchStillHasTheHarm) {
  open(kLostDeleteAmongOthers);
  const auto result =
      shrunk(0, {[](std::uint64_t done, std::uint64_t all) { return all == 0 || done < 10'000; }});

  ASSERT_TRUE(result) << result.error().detail;
  EXPECT_THAT(result->summary, HasSubstr("stopped early"));
  EXPECT_TRUE(ends_with(*result, R"(violations("WatchResumable") > 0)"));
}

TEST(ScenarioRewrites, OnlyRevisionsAfterTheRemovedOnesMove) {
  const std::pair<const char*, const char*> rows[] = {{"get 9 --rev 3", "get 9 --rev 3"},
                                                      {"get 9 --rev 4", "get 9 --rev=3"},
                                                      {"watch 9 --rev=9", "watch 9 --rev=7"},
                                                      {"compact 9", "compaction 7"},
                                                      {"put 9 9", "put 9 9"},
                                                      {"lease grant 9", "lease grant 9"}};
  for (const auto& [line, meant] : rows)
    EXPECT_EQ(without_revisions(scenario::parse_line(line).value(), 3, 5).text, meant);
}

}  // namespace
}  // namespace orrery::fuzz
