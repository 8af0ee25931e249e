// The Scenario panel and the map of outcomes, without a front end.
#include "gui/session/scenario_panels.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gui/session/explainer.h"
#include "gui/session/suggestions.h"
#include "narration/lock_holders.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr const char* kElectsTwoLeaders =
    "cluster 3 --as v3.4 --without ignore_stale_replies\ncut n2->n1\nhold n3->n1\ncampaign n1\n"
    "run 10ms\npartition n1 --one-way\ncampaign n2\nrun 10ms\nuntil n1.term == 3 within 3s\n"
    "run 10ms\nrelease\nrun 3s\n";

class ScenarioPanelsTest : public ::testing::Test {
 protected:
  ScenarioPanels& panels() { return on.scenario_panels(); }
  void apply(const std::string& action) {
    panels().apply(action);
    finish();
  }
  void finish() {
    while (on.run_deferred() || panels().has_work()) panels().advance();
  }
  const std::vector<scene::ScenarioRow>& rows() {
    finish();
    const scene::ScenarioModel& model = panels().lines_model();
    for (std::size_t i = 0; i < model.rows.size(); ++i) (void)model.row(i);
    return model.rows;
  }
  std::vector<std::string> texts() {
    std::vector<std::string> out;
    for (const scene::ScenarioRow& row : rows()) out.push_back(row.text);
    return out;
  }
  // Tries the first cell with this verdict.
  void try_band(outcomes::CellVerdict verdict) {
    const std::vector<outcomes::MapRow> map = panels().map_model().rows;
    for (std::size_t row = 0; row < map.size(); ++row) {
      for (const outcomes::Band& band : map[row].bands) {
        if (band.outcome.verdict == verdict)
          return apply(text("outcomes try {} {}", row, band.first));
      }
    }
    FAIL() << "the map has no such band";
  }
  // The search needs no map, which would take far longer.
  void find_two_holders() {
    on.type("cluster 3|lock m|as c2: lock m");
    panels().apply("outcomes open");
    apply("outcomes stop");
    apply("outcomes find two-holders");
  }

  HeadlessController on;
};

TEST_F(ScenarioPanelsTest, TheFirstLineSaysThatItsReleasesBugsAreOff) {
  on.type("cluster 3 --as v3.4|put a 1|scenario edit 1 cluster 3 --as=v3.4.3");
  EXPECT_THAT(rows()[0].result, HasSubstr("known bugs of v3.4.3 are switched off"));
  on.type("scenario edit 1 cluster 3 --preset=v3.4.3");
  EXPECT_EQ(rows()[0].result, "");
}

TEST_F(ScenarioPanelsTest, ShrinkOpensTheLinesOfABadResultBesideTheRun) {
  on.type("cluster 3|put a 1|put a 2");
  apply("scenario shrink");
  EXPECT_THAT(panels().lines_model().notice, HasSubstr("nothing to shrink"));

  on.type("compact 3|put b 1|get a --rev=2");
  apply("scenario shrink");
  EXPECT_THAT(texts(), ElementsAre("cluster 1", "put a 2", "compaction 2", "get a --rev=1"));
  EXPECT_EQ(on.switcher().open_runs().size(), 2U);
}

TEST_F(ScenarioPanelsTest, LocksWithTheDefaultTtlGetTwoHoldersAndWhyIsAboutBoth) {
  find_two_holders();
  ASSERT_THAT(rows()[1].result, HasSubstr("at the same time"));
  EXPECT_THAT(
      rows()[*panels().lines_model().tried].result,
      ::testing::ContainsRegex("^It works from \"[^\"]*\" in \"lock m\" to the end.*Only some"));
  apply("scenario why 2");
  EXPECT_THAT(on.explainer().model().answer.question.text, HasSubstr("both believe"));
}

TEST_F(ScenarioPanelsTest, ARunKeepsItsMapAndItsFindsWhileAnotherIsCurrent) {
  find_two_holders();
  const RunId mine = on.switcher().current_run().id;
  const std::string headline = panels().headline();
  on.type("cluster 1|put a 1");
  EXPECT_FALSE(panels().shows_map());
  ASSERT_TRUE(on.switcher().switch_run(mine));
  finish();
  EXPECT_TRUE(panels().shows_map());
  EXPECT_EQ(panels().map_model().previewed, 0U);
  EXPECT_EQ(panels().headline(), headline);
  apply("scenario discard");
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "lock m", HasSubstr("c2")));
}

TEST_F(ScenarioPanelsTest, TwoHoldersStayTheNewsAfterTheFirstHasNoticed) {
  on.type("cluster 3|lock m --ttl=2|as c2: lock m|pause lock1 for 5s|run 8s");
  finish();
  ASSERT_EQ(narration::most_holders(on.world()).size(), 1U);
  EXPECT_EQ(on.cursor_narration().telling.sentence.text,
            "Earlier: lock1 and lock2 believe that they hold the same lock.");
  EXPECT_EQ(std::ranges::count(on.branch_summary().landmarks(), narration::kTwoHoldersMark,
                               &narration::Landmark::kind),
            1);
}

TEST_F(ScenarioPanelsTest, AQuestionTypedAtALinkMayBeAboutWhatFollowsIt) {
  on.type("cluster 3|settle|crash n3|run 3s");
  on.explainer().apply("why words why leader");
  on.execute(on.explainer().apply("why link 1"));
  ASSERT_LT(on.position(), on.branch().length());
  on.explainer().apply("why words why did n1 win and not n2?");
  EXPECT_EQ(on.explainer().model().problem, "");
}

TEST_F(ScenarioPanelsTest, RedoReturnsUndoneEditsUntilTheLinesChange) {
  on.type("cluster 3|settle");
  for (const char* action : {"add put a 1", "add get a", "undo", "undo", "redo", "redo"})
    apply(text("scenario {}", action));
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "settle", "put a 1", "get a"));
  apply("scenario undo");
  on.type("put b 1");
  apply("scenario redo");
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "settle", "put a 1", "put b 1"));
}

TEST_F(ScenarioPanelsTest, AnEditShowsTheOldResultAndUndoReturns) {
  on.type("cluster 3|settle|put a 1|show members|get a");
  ASSERT_THAT(texts(), ElementsAre("cluster 3", "settle", "put a 1", "get a"));
  const Digest before = on.world().digest();
  apply("scenario edit 3");
  apply("scenario fix 1 put a 2");
  EXPECT_EQ(rows()[3].result, "a = 2");
  EXPECT_EQ(rows()[3].earlier, "a = 1");
  EXPECT_EQ(on.branches().size(), 1U);
  EXPECT_TRUE(on.stepper().undo());
  EXPECT_EQ(on.world().digest(), before);
}

TEST_F(ScenarioPanelsTest, ARunIsEditedUnlessUndoReturnsToWhatWasSaved) {
  on.type("cluster 3|settle|put a 1|run 3s|scenario edit 3 put a 2");
  ASSERT_TRUE(on.files().save_as(on.path("run.orrery")));
  on.type("scenario edit 3 put a 3|scenario edit 1 cluster 5|scenario undo");
  EXPECT_TRUE(on.has_unsaved());
  apply("scenario undo");
  EXPECT_FALSE(on.has_unsaved());
  apply("outcomes open");
  try_band(outcomes::CellVerdict::TakesEffect);
  EXPECT_TRUE(on.has_unsaved());
  apply("scenario discard");
  EXPECT_FALSE(on.has_unsaved());
  // These two have as many steps as the saved run.
  apply("scenario undo");
  EXPECT_TRUE(on.has_unsaved());
  on.type("scenario edit 3 put a 4");
  EXPECT_TRUE(on.has_unsaved());
}

TEST_F(ScenarioPanelsTest, EscapeStopsALongEditAndKeepsTheRun) {
  on.type("cluster 3|settle|put a 1|run 2m");
  finish();
  const Digest before = on.world().digest();
  on.presses_escape = true;
  apply("scenario edit 3");
  apply("scenario fix 1 put a 2");
  on.presses_escape = false;
  EXPECT_EQ(on.world().digest(), before);
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "settle", "put a 1", "run 2m"));
}

TEST_F(ScenarioPanelsTest, ASavedRunKeepsItsExpectations) {
  on.type("cluster 3|settle|put a 1|expect exists(\"a\")|get a");
  const std::vector<std::string> before = texts();
  on.type(text("save {}|cluster 1", on.path("run.orrery")));
  ASSERT_TRUE(on.files().open({on.path("run.orrery")}));
  EXPECT_EQ(texts(), before);
}

TEST_F(ScenarioPanelsTest, NothingOfAPasteRunsUntilAllOfItIsUnderstood) {
  on.type("cluster 3|settle");
  apply("scenario paste [root@node1 ~]# etcdctl put a 1\nOK\n$ sleep 2\n$ etcdctl gte a");
  ASSERT_TRUE(panels().lines_model().draft);
  EXPECT_THAT(panels().lines_model().draft->lines.at(3).error, HasSubstr("gte"));
  EXPECT_EQ(rows().size(), 2U);
  apply("scenario fix 4 get a");
  EXPECT_FALSE(panels().lines_model().draft);
  ASSERT_EQ(rows().size(), 6U);
  EXPECT_EQ(rows()[5].result, "a = 1");
}

TEST_F(ScenarioPanelsTest, OneClickFindsAFaultThatGivesThePastedResults) {
  on.type("cluster 3|settle");
  apply("scenario paste $ etcdctl put a 1\nError: context deadline exceeded");
  ASSERT_TRUE(panels().lines_model().differs_from_paste);
  apply("outcomes pasted");
  EXPECT_TRUE(panels().lines_model().tried);
  EXPECT_FALSE(panels().lines_model().differs_from_paste);
}

TEST_F(ScenarioPanelsTest, TheCallsOfRealClientsBecomeTheLinesOfANewRun) {
  on.type("cluster 3 --latency=none|settle");
  on.type("perform c101 guest 1 n1 ask /etcdserverpb.KV/Put CgFhEgEx|run 1s");
  on.type("save --branch " + on.path("real.orrery"));
  ASSERT_TRUE(on.files().open({on.path("real.orrery")}));
  apply("scenario open");
  ASSERT_TRUE(panels().lines_model().is_recording);
  const RunId recording = on.document().id;
  apply("scenario convert");
  EXPECT_NE(on.document().id, recording);
  EXPECT_NE(on.run_list().find(recording), nullptr);
  EXPECT_TRUE(on.document().shows_scenario);
  EXPECT_THAT(texts(), ::testing::Contains("as c101: put a 1 --via=n1 --recorded"));
  EXPECT_TRUE(panels().lines_model().is_editable);
}

TEST_F(ScenarioPanelsTest, TheMapAndShrinkTurnARecordingIntoLinesByThemselves) {
  on.type("cluster 3 --latency=none|settle|crash n2|crash n3");
  on.type("perform c101 guest 1 n1 ask /etcdserverpb.KV/Put CgFhEgEx|run 9s");
  const RunId recording = on.document().id;
  apply("outcomes open");
  EXPECT_NE(on.document().id, recording);
  EXPECT_THAT(panels().map_model().rows, ::testing::Not(::testing::IsEmpty()));

  ASSERT_TRUE(on.switcher().switch_run(recording));
  apply("scenario shrink");
  EXPECT_THAT(on.document().origin.name, ::testing::StartsWith("Shrunk"));
  EXPECT_THAT(texts(), ::testing::Contains(HasSubstr("--recorded")));
}

TEST_F(ScenarioPanelsTest, TheConsoleReadsAPasteAsThePanelDoes) {
  const std::string paste = "root@n1:~# K=job\nroot@n1:~# etcdctl get \\\n> $K\njob\ndel a";
  on.type("cluster 3|settle");
  EXPECT_FALSE(on.execute_typed("$ etcdctl put a 1\nOK\n$ etcdctl get b\nb\none\ndel a"));
  EXPECT_THAT(on.error_message(), HasSubstr("may be output"));
  EXPECT_TRUE(on.execute_typed(paste));
  apply("scenario paste " + paste);
  const std::string check = R"(expect pasted "job\ndel a")";
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "settle", "get job", check, "get job", check));
}

TEST_F(ScenarioPanelsTest, ACommentAtThePromptIsListedAtOnce) {
  on.type("cluster 3|settle");
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "settle"));
  EXPECT_TRUE(on.execute_typed("# typed"));
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "settle", "# typed"));
}

TEST_F(ScenarioPanelsTest, UndoKeepsTheSelectionWithItsLine) {
  on.type("cluster 3|settle|put a 1|partition n2|get a");
  apply("scenario up 4");
  ASSERT_EQ(panels().lines_model().selected, 2U);
  apply("scenario undo");
  EXPECT_EQ(panels().lines_model().selected, 3U);
}

TEST_F(ScenarioPanelsTest, AnActionFindsItsLineAfterTheRowsHaveShifted) {
  on.type("cluster 3|settle|put a 1|get a");
  const std::uint64_t put = rows()[2].id;
  on.type("scenario insert 2 run 1s");
  finish();
  apply(text("scenario drag line=@{} to onto=@{} top=1 500", put, rows()[4].id));
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "run 1s", "settle", "get a", "put a 1"));
  apply(text("scenario delete line=@{}", put));
  apply(text("scenario delete line=@{}", put));
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "run 1s", "settle", "get a"));
}

TEST_F(ScenarioPanelsTest, AsidesAreRowsThatCanBeEditedAndThatATriedFaultKeeps) {
  on.type("cluster 3|settle|always few: n1.keys < 2|mark m|put a 1|run 3s|print n2.keys");
  apply("scenario add # the end");
  apply("scenario edit 2a");
  apply("scenario fix 1 always few: n1.keys < 9");
  const std::vector<std::string> before = texts();
  ASSERT_THAT(before, ElementsAre("cluster 3", "settle", "always few: n1.keys < 9", "mark m",
                                  "put a 1", "run 3s", "print n2.keys", "# the end"));
  apply("outcomes open");
  try_band(outcomes::CellVerdict::Fails);
  try_band(outcomes::CellVerdict::TakesEffect);
  EXPECT_EQ(panels().lines_model().tried, 4U);
  EXPECT_THAT(texts(), ::testing::IsSupersetOf(before));
  apply("scenario discard");
  EXPECT_EQ(texts(), before);
}

TEST_F(ScenarioPanelsTest, MovesOfOneLineInARowAreOneEdit) {
  on.type("cluster 3|settle|put b 1|put a 1|get a");
  apply("scenario up 5");
  apply("scenario up 4");
  EXPECT_EQ(rows()[2].earlier, "a = 1");
  on.type("put c 1");
  apply("scenario down 3");
  apply("scenario undo");
  apply("scenario undo");
  EXPECT_THAT(texts(),
              ElementsAre("cluster 3", "settle", "put b 1", "put a 1", "get a", "put c 1"));
}

TEST_F(ScenarioPanelsTest, MarksAResultWhereThereWasNone) {
  on.type("cluster 3|settle|run 5s");
  on.type("scenario insert 3 crash leader");
  finish();
  EXPECT_THAT(rows()[3].result, HasSubstr("elected"));
  EXPECT_EQ(rows()[3].earlier, "no result");
}

TEST_F(ScenarioPanelsTest, OffersTheLaterLinesAfterAnActionInThePast) {
  on.type("cluster 3|settle|put a 1|put a 2|get a");
  apply("scenario line 3");
  on.type("crash n2");
  finish();
  EXPECT_THAT(panels().lines_model().offered, ElementsAre("put a 2", "get a"));
  apply("scenario replay");
  EXPECT_THAT(texts(),
              ElementsAre("cluster 3", "settle", "put a 1", "crash n2", "put a 2", "get a"));
}

TEST_F(ScenarioPanelsTest, AKeptFaultKeepsItsBandsEdges) {
  on.type("cluster 3|settle|put a 1|run 3s");
  apply("outcomes open");
  try_band(outcomes::CellVerdict::TakesEffect);
  apply("scenario keep");
  EXPECT_THAT(rows()[2].result, HasSubstr("until just before"));
}

TEST_F(ScenarioPanelsTest, TheWhyBesideAKeptFaultsHeadlineIsAboutItsRequest) {
  on.type("cluster 3|settle|put a 1|run 3s");
  apply("outcomes open");
  try_band(outcomes::CellVerdict::TakesEffect);
  apply("scenario keep");
  ASSERT_THAT(panels().headline(), HasSubstr("put a 1"));
  on.explainer().apply("why headline");
  while (on.explainer().has_work()) on.explainer().advance();
  const explain::WhyAnswer& answer = on.explainer().model().answer;
  EXPECT_THAT(answer.question.text, HasSubstr("put a 1"));
  EXPECT_THAT(answer.sentence, HasSubstr(rows()[2].wording));
}

TEST_F(ScenarioPanelsTest, ARowSaysWhatTheUserMeant) {
  on.type("cluster 3|settle|when n2:appended crash n1 for 2s|put a 1|run 3s|run 447ms500us");
  on.type("user add bob:secret|user passwd bob other|get a --user=bob:other");
  EXPECT_EQ(rows()[2].wording, "n1 crashes for 2 s, after n2 has the entry");
  EXPECT_EQ(rows()[2].text, "when n2:appended crash n1 for 2s");
  EXPECT_EQ(rows()[4].wording, "run 3s");
  EXPECT_THAT(rows()[5].wording, ::testing::MatchesRegex("44[78] ms pass"));
  EXPECT_EQ(rows()[6].wording, "user add bob:\u2022\u2022\u2022\u2022");
  EXPECT_EQ(rows()[7].wording, "user passwd bob \u2022\u2022\u2022\u2022");
  EXPECT_EQ(rows()[8].wording, "get a --user=bob:\u2022\u2022\u2022\u2022");
  EXPECT_THAT(panels().script(), ::testing::Not(HasSubstr("secret")));
}

TEST_F(ScenarioPanelsTest, AResultThatIsNotYetTrueLooksLikeTheFuture) {
  on.type("cluster 3|settle|watch a|get a|put a 1|run 1s");
  const auto later = [&] {
    std::string out;
    for (const scene::ScenarioRow& row : rows()) out += row.has_later_result ? row.label : "";
    return out;
  };
  EXPECT_EQ(later(), "");
  apply("scenario line 4");
  EXPECT_EQ(later(), "356");
}

TEST_F(ScenarioPanelsTest, RedoReturnsToWhereUndoWasUntilTheUserActs) {
  on.type("cluster 3|settle|put a 1|put a 2");
  const std::size_t end = on.position();
  EXPECT_TRUE(on.stepper().undo() && on.stepper().undo() && on.stepper().redo() &&
              on.stepper().redo());
  EXPECT_EQ(on.position(), end);
  EXPECT_TRUE(on.stepper().undo());
  on.type("put a 3");
  EXPECT_FALSE(on.stepper().redo());
}

TEST_F(ScenarioPanelsTest, ThePromptSuggestsCommandsAndArguments) {
  const auto first = [&](std::string_view typed) {
    const Suggestions found = suggestions_for(typed, on.names());
    return found.rows.empty() ? found.usage : found.rows[0].line + "| " + found.rows[0].meaning;
  };
  EXPECT_THAT(first("as c2: pu"), ::testing::StartsWith("as c2: put | "));
  EXPECT_EQ(first("crash"), "crash n1 | ");
  EXPECT_EQ(first("crash n1"), "crash n1 for 2s| restart it after 2 s");
  EXPECT_THAT(first("get a --pre"), ::testing::MatchesRegex("get a --prefix . .+"));
  EXPECT_THAT(first("put a"), ::testing::StartsWith("put KEY"));
  EXPECT_EQ(first("nonsense "), "");
}

TEST_F(ScenarioPanelsTest, AFindIsPreviewedAndThenKeptOrDiscarded) {
  on.type("cluster 3|settle|put a 1");
  const std::vector<std::string> before = texts();
  apply("outcomes open");
  apply("outcomes find failed-write");
  const scene::OutcomesModel& model = panels().map_model();
  ASSERT_GT(model.finds.size(), 1U);
  EXPECT_EQ(model.previewed, 0U);
  const std::vector<std::string> first = texts();
  apply("outcomes preview 2");
  const std::vector<std::string> second = texts();
  EXPECT_NE(second, first);
  EXPECT_EQ(rows()[2].result, model.finds[1].window);
  EXPECT_THAT(rows()[3].result, HasSubstr("takes effect"));
  apply("scenario discard");
  EXPECT_EQ(texts(), before);
  EXPECT_FALSE(model.previewed);
  apply("outcomes preview 9");
  apply("outcomes preview 2");
  apply("scenario keep");
  EXPECT_EQ(texts(), second);
  EXPECT_FALSE(panels().shows_map());
  apply("scenario undo");
  EXPECT_EQ(texts(), before);
}

TEST_F(ScenarioPanelsTest, TheHeadlineNamesATriedFaultInPlainWords) {
  on.type("cluster 3|settle|put a 1|run 3s");
  apply("outcomes open");
  try_band(outcomes::CellVerdict::TakesEffect);
  EXPECT_THAT(panels().headline(), HasSubstr("n1 crashes for 2 s, after n1 forwards the request"));
}

TEST_F(ScenarioPanelsTest, ManyTriesAreOneEditWhichDiscardTakesBack) {
  on.type("cluster 3|settle|put a 1|run 3s|get a");
  const Digest before = on.world().digest();
  apply("scenario line 3");
  apply("outcomes open");
  EXPECT_TRUE(rows()[4].can_differ);
  try_band(outcomes::CellVerdict::Fails);
  EXPECT_THAT(on.cursor_narration().telling.sentence.text, HasSubstr("no effect"));
  try_band(outcomes::CellVerdict::TakesEffect);
  apply("outcomes drag over");
  EXPECT_EQ(panels().lines_model().tried, 2U);
  EXPECT_THAT(rows()[3].result, HasSubstr("takes effect"));
  EXPECT_EQ(rows()[3].earlier, "OK");
  EXPECT_FALSE(on.world().member(1).up());
  apply("scenario discard");
  EXPECT_EQ(rows().size(), 5U);
  EXPECT_FALSE(panels().lines_model().can_undo);
  on.scrub(on.branch().length());
  EXPECT_EQ(on.world().digest(), before);
}

TEST_F(ScenarioPanelsTest, AKeptFaultIsSavedAndHasItsWhy) {
  on.type("cluster 3|settle|put a 1|run 3s");
  apply("outcomes open");
  try_band(outcomes::CellVerdict::TakesEffect);
  apply("scenario keep");
  apply("outcomes close");
  const std::vector<std::string> kept = texts();
  apply("scenario why 4");
  EXPECT_THAT(on.explainer().model().answer.question.text, HasSubstr("put"));
  ASSERT_TRUE(on.files().save_as(on.path("kept.orrery")));
  HeadlessController other;
  ASSERT_TRUE(other.files().open({on.path("kept.orrery")}));
  EXPECT_EQ(other.scenario_panels().script(), joined(kept, "\n") + "\n");
}

TEST_F(ScenarioPanelsTest, EscapeStopsTheMapAndLeavesItsCellsUntried) {
  on.type("cluster 3|settle|put a 1|run 3s");
  panels().apply("outcomes open");
  panels().advance();
  EXPECT_TRUE(panels().escape());
  EXPECT_FALSE(panels().has_work());
  EXPECT_EQ(panels().map_model().rows.back().bands.back().outcome.verdict,
            outcomes::CellVerdict::Untried);
  EXPECT_TRUE(panels().escape());
  EXPECT_FALSE(panels().shows_map());
}

TEST_F(ScenarioPanelsTest, TheMapShowsEveryBandAfterAThirdOfItsRuns) {
  on.type("cluster 3|settle|put a 1");
  auto baseline =
      outcomes::Baseline::play(on.timeline().config(), on.session().scenario().lines(), {}, {});
  ASSERT_TRUE(baseline);
  outcomes::OutcomeMap map(*std::move(baseline), outcomes::default_fault_choices());
  const auto outline = [&] {
    std::vector<std::string> out;
    for (const outcomes::MapRow& row : map.rows(2, 2)) {
      for (const outcomes::Band& band : row.bands)
        out.push_back(text("{} from {}: {}", row.title, band.first, band.outcome.label));
    }
    return out;
  };
  while (map.tried(2) < map.cells(2) / 3) ASSERT_TRUE(map.advance(2));
  const std::vector<std::string> early = outline();
  while (map.advance(2)) {
  }
  EXPECT_EQ(map.tried(2), map.cells(2));
  EXPECT_EQ(early, outline());
}

TEST_F(ScenarioPanelsTest, OneFollowerStandsForTheOthersOnlyInTheMapsFirstEstimate) {
  on.type("cluster 5|settle|get a|scenario");
  auto baseline =
      outcomes::Baseline::play(on.timeline().config(), on.session().scenario().lines(), {}, {});
  ASSERT_TRUE(baseline);
  outcomes::OutcomeMap map(*std::move(baseline), *outcomes::parse_fault_choices("crash=1s"));
  const auto has_untried_band = [&] {
    return std::ranges::any_of(map.rows(2, 2), [&](const outcomes::MapRow& row) {
      return std::ranges::any_of(row.bands, [&](const outcomes::Band& band) {
        return band.outcome.verdict == outcomes::CellVerdict::Untried &&
               (band.last - band.first + 1) * 8 > map.baseline().moments(2).size();
      });
    });
  };
  while (has_untried_band()) ASSERT_TRUE(map.advance(2));
  EXPECT_LE(map.tried(2), 3U * 9);
  while (map.advance(2)) {
  }
  EXPECT_EQ(map.tried(2), map.cells(2));
}

TEST_F(ScenarioPanelsTest, TheResultsOfManyLinesReadTheCallsOnce) {
  on.type("cluster 3|settle|repeat 30 lease grant 2|lease revoke L2|repeat 30 get k%|run 5s");
  finish();
  const scenario::EditableScenario& all = on.session().scenario();
  const scenario::WitnessedRun seen = all.witnessed(on.interpreter());
  std::vector<std::string> results;
  for (const scenario::UserLine& line : all.lines()) results.push_back(result_of(line, seen).text);
  EXPECT_EQ(results[2], "29 of 30: lease L1; its lease has expired");
  EXPECT_EQ(results[4], "OK, 30 requests");
  EXPECT_EQ(seen.calls.passes(), 1U);
}

TEST_F(ScenarioPanelsTest, ALongScriptShowsItsBeginningWhileItOpens) {
  ASSERT_TRUE(on.files().open({on.write("long.crank", "cluster 3\nrepeat 500 put k% v\n")}));
  ASSERT_THAT(on.preview_lengths, ::testing::SizeIs(1));
  EXPECT_LT(on.preview_lengths.front(), on.branch().length());
  EXPECT_THAT(on.run_names(), ElementsAre("long.crank"));
  // Its invariants were checked while it was played.
  EXPECT_THAT(on.pending_checks_text(), ::testing::StartsWith("Marking the timeline: "));
  EXPECT_THAT(rows().back().result, HasSubstr("500 requests"));
}

TEST_F(ScenarioPanelsTest, TheBeginningOfAScriptDoesNotStayIfItsOpeningIsStopped) {
  on.presses_escape_after_preview = true;
  EXPECT_FALSE(on.files().open({on.write("long.crank", "cluster 3\nrepeat 500 put k% v\n")}));
  EXPECT_THAT(on.preview_lengths, ::testing::SizeIs(1));
  EXPECT_THAT(on.run_names(), ::testing::Not(::testing::Contains("long.crank")));
  EXPECT_EQ(on.branch().length(), 0U);
}

// The lines' witness hands its checks to the log of violations, which must then agree with a replay of its own.
TEST_F(ScenarioPanelsTest, ViolationsAreTheSameWhoeverHasCheckedTheSteps) {
  const auto found_by = [&](script::ViolationLog& log) {
    std::vector<std::string> out;
    for (const script::Finding& one : log.findings(on.timeline(), on.branch().length()))
      out.push_back(text("{} {}", one.position, one.what.sentence));
    return out;
  };
  const auto expect_agreement = [&] {
    finish();
    EXPECT_LT(on.interpreter().steps_to_look_at(), 128U);
    script::ViolationLog fresh;
    EXPECT_THAT(found_by(fresh), ::testing::Not(::testing::IsEmpty()));
    EXPECT_EQ(found_by(on.interpreter().monitor().log()), found_by(fresh));
  };
  ASSERT_TRUE(on.files().open({on.write("lost.crank", kElectsTwoLeaders)}));
  expect_agreement();
  on.type("branch other|run 5s");
  expect_agreement();
  on.type("switch main|scenario insert 12 run 1s");
  expect_agreement();
}

TEST_F(ScenarioPanelsTest, AStaleLeaderThatOutlivesItsSuccessorIsNotElectedAgain) {
  on.type("cluster 3|settle|freeze n3|until leader != n3 and leader != none|crash leader");
  EXPECT_EQ(rows().at(3).result, "n1 is elected");
  EXPECT_EQ(rows().at(4).result, "leader is n1");
}

TEST_F(ScenarioPanelsTest, OnlyTheRowsThatAreAskedForAreRead) {
  on.type("cluster 3|settle|put a 1|put b 2|get a");
  finish();
  const scene::ScenarioModel& model = panels().lines_model();
  EXPECT_EQ(model.row(4).result, "a = 1");
  EXPECT_EQ(std::ranges::count(model.rows, true, &scene::ScenarioRow::is_read), 1);
}

// Each press extends the last wait, and the counters of its events are kept from the press before.
TEST_F(ScenarioPanelsTest, AWaitThatGrowsStepByStepIsSpelledAsIfAtOnce) {
  on.type("cluster 3|settle|put a 1 &");
  for (int press = 0; press < 60; ++press) {
    on.type("step 23");
    const std::vector<std::string> listed = texts();
    scenario::EditableScenario fresh;
    ASSERT_TRUE(fresh.follow(on.interpreter()));
    ASSERT_EQ(listed.back(), fresh.lines().back().text) << "at step " << on.position();
  }
}

TEST_F(ScenarioPanelsTest, AScriptWithoutNarrationOpensAsItsScenario) {
  ASSERT_TRUE(
      on.files().open({on.write("mine.crank", "cluster 3\ncontinue within 2s\nput a 1\n")}));
  EXPECT_FALSE(on.lab().is_open());
  EXPECT_THAT(texts(), ElementsAre("cluster 3", "run 2s", "put a 1"));
  ASSERT_TRUE(on.files().open({on.write("told.crank", "cluster 3\nsay Hello.\nsettle\n")}));
  EXPECT_TRUE(on.lab().is_open());
  EXPECT_FALSE(panels().is_offered());
}

TEST_F(ScenarioPanelsTest, AQuestionWhetherSomethingCanHappenLeadsToTheSearch) {
  on.type("cluster 3|settle|as c2: lock job|as c3: lock job &|run 1s");
  EXPECT_TRUE(panels().answers("Stale read"));
  EXPECT_FALSE(panels().answers("why did the read fail?"));
  on.explainer().apply("why words can two clients hold the same lock?");
  on.explainer().apply(on.explainer().model().other_questions.at(0).action);
  EXPECT_THAT(panels().map_model().entries, ::testing::Contains(::testing::Field(
                                                &scene::MapMenuEntry::label, "Two lock holders")));
}

TEST_F(ScenarioPanelsTest, AStaleReadIsMarkedAsEarlierOnceItsClientHasReadAgain) {
  on.type("cluster 3|run 10s|put a 1|partition n1|put a 2 --endpoints=n3");
  on.type("get a --consistency=s --endpoints=n1|get a --endpoints=n3");
  apply("scenario line 1");
  apply("scenario edit 1");
  apply("scenario fix 1 cluster 5");
  EXPECT_THAT(on.cursor_narration().telling.sentence.text,
              HasSubstr("Earlier: c1's read is stale"));
}

TEST_F(ScenarioPanelsTest, WhatAClientSuffersWinsTheHeadline) {
  on.type("cluster 3|settle|put a 1|partition n1|put a 2 --endpoints=n3");
  on.type("get a --consistency=s --endpoints=n1");
  finish();
  EXPECT_THAT(on.cursor_narration().telling.sentence.text, HasSubstr("stale"));
  on.type(
      "heal|as c2: lock job --name A --ttl 2|as c3: lock job --name B --ttl 2 &|pause A|run 6s");
  finish();
  EXPECT_THAT(on.cursor_narration().telling.sentence.text, HasSubstr("A and B"));
}

}  // namespace
}  // namespace orrery::gui
