// Tests that runs open beside each other, and that only a confirmed close discards work.
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using ::testing::ElementsAre;

TEST(OpenRuns, EveryCommandThatReplacesARunLeavesTheOldOneOpen) {
  HeadlessController on;
  on.type("step 5 | save " + on.path("a.orrery"));
  const std::string script = on.write("a.crank", "cluster 1\nstep\ncluster 5\nstep 2\n");
  const std::string failing = on.write("b.crank", "cluster 1\nexpect steps == 9\n");
  for (const std::string& line :
       std::vector<std::string>{"cluster 5", "quietly cluster 1", "repeat 2 cluster 1",
                                "counterexample commit_own_term at 0",
                                "load " + on.path("a.orrery"), "open " + on.path("a.orrery"),
                                "load " + script, "include " + script, "include " + failing}) {
    on.files().begin_again();
    on.type("step 9 | mark m | back 2 | crash n1");
    const RunId mine = on.switcher().current_run().id;
    const std::string contents = contents_of(on);
    on.execute(line);
    EXPECT_NE(on.switcher().current_run().id, mine) << line;
    EXPECT_FALSE(on.has_unsaved()) << line;
    EXPECT_TRUE(on.stepper().undo());
    EXPECT_EQ(on.switcher().current_run().id, mine) << line;
    EXPECT_EQ(contents_of(on), contents) << line;
    EXPECT_TRUE(on.has_unsaved()) << line;
  }
}

TEST(OpenRuns, ANewRunReplacesAnUntouchedEmptyClusterOrAnUneditedCopyOfItself) {
  HeadlessController on;
  on.type("cluster 5 | counterexample commit_own_term | counterexample commit_own_term at 3");
  EXPECT_THAT(on.run_names(), ElementsAre("Without commit_own_term"));
  on.type("mark m | counterexample commit_own_term");
  EXPECT_THAT(on.run_names(),
              ElementsAre("Without commit_own_term*", "Without commit_own_term (2)"));
}

TEST(OpenRuns, AnEditedRunIsClosedOnlyWhenTheCallerConfirms) {
  HeadlessController on;
  on.type("step 3");
  const RunId first = on.switcher().current_run().id;
  on.switcher().begin(
      {.origin = {.name = "Shrunk"}, .run = std::make_unique<course::FileSession>(on.session())});
  const RunId second = on.switcher().current_run().id;
  EXPECT_THAT(on.run_names(), ElementsAre("My cluster*", "Shrunk*"));
  EXPECT_FALSE(on.switcher().close_run(first));
  EXPECT_EQ(on.error_message(), "My cluster has unsaved work.");
  EXPECT_TRUE(on.switcher().close_run(second, Unsaved::Discard));
  EXPECT_EQ(on.switcher().current_run().id, first);
  EXPECT_FALSE(on.switcher().switch_run(second));
  EXPECT_TRUE(on.switcher().close_run(first, Unsaved::Discard));
  EXPECT_THAT(on.run_names(), ElementsAre("My cluster"));
  EXPECT_EQ(on.position(), 0U);
}

TEST(OpenRuns, ARunWhoseFileIsOverwrittenByAnotherRunIsMarkedUnsaved) {
  HeadlessController on;
  on.type("step 3 | save " + on.path("a.orrery") + " | cluster 1 | save " + on.path("a.orrery"));
  EXPECT_THAT(on.run_names(), ElementsAre("a.orrery (earlier)*", "a.orrery"));
  EXPECT_EQ(on.switcher().open_runs()[0].file, "");
}

TEST(OpenRuns, ALabOpensBesideTheCurrentRunAndKeepsItsStateAcrossSwitches) {
  HeadlessController on;
  on.type("step 3");
  const RunId mine = on.switcher().current_run().id;
  ASSERT_TRUE(on.files().open_lab("1", Stepping::Reader));
  on.lab_player().continue_lab();
  EXPECT_THAT(on.run_names(), ElementsAre("My cluster*", "Lab 1: Writes and watches"));
  const RunId lab = on.switcher().current_run().id;
  const LabState state = on.lab();
  const std::string contents = contents_of(on);
  ASSERT_TRUE(on.switcher().switch_run(mine));
  EXPECT_FALSE(on.lab().is_open());
  ASSERT_TRUE(on.switcher().switch_run(lab));
  EXPECT_EQ(on.lab(), state);
  EXPECT_EQ(contents_of(on), contents);
  ASSERT_TRUE(on.files().open_lab("2", Stepping::Reader));
  EXPECT_THAT(on.run_names(), ElementsAre("My cluster*", "Lab 2: Crashes and partitions"));
}

TEST(OpenRuns, EditsMadeWhileAScriptIsPausedAreKeptAsASeparateRunWhenItContinues) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open({on.write("a.crank", kTwoPartLab)}));
  on.lab_player().continue_lab();
  on.type("step 3");
  on.lab_player().continue_lab();
  EXPECT_EQ(on.switcher().open_runs().size(), 1U) << "stepping alone is no work";
  on.type("crash n2");
  const std::string contents = contents_of(on);
  on.lab_player().continue_lab();
  ASSERT_EQ(on.switcher().open_runs().size(), 2U);
  EXPECT_TRUE(on.world().member(2).up());
  ASSERT_TRUE(on.switcher().switch_run(on.switcher().open_runs()[1].id));
  EXPECT_EQ(contents_of(on), contents);
  EXPECT_TRUE(on.has_unsaved());
  EXPECT_FALSE(on.interpreter().in_lab());
}

TEST(OpenRuns, WorkOnALabTaskIsSavedInTheProgressFileOrElseKeptAsAnOpenRun) {
  for (const bool is_recorded : {true, false}) {
    HeadlessController on;
    ASSERT_TRUE(on.files().open_lab(on.write_lab(), Stepping::Reader,
                                    is_recorded ? on.path("record.json") : ""));
    while (!on.lab().task) ASSERT_TRUE(on.lab_player().continue_lab());
    on.type("put x 1 | mark m | back 5 | put b 2");
    const std::string contents = contents_of(on);
    EXPECT_EQ(on.has_unsaved(), !is_recorded);
    ASSERT_TRUE(on.lab_player().begin_part(1));
    ASSERT_EQ(on.switcher().open_runs().size(), is_recorded ? 1U : 2U);
    ASSERT_TRUE(is_recorded ? on.lab_player().look_back(0, 0)
                            : on.switcher().switch_run(on.switcher().open_runs()[1].id));
    EXPECT_EQ(contents_of(on), contents);
  }
}

TEST(OpenRuns, WorkOnAnotherBranchOfASavedLabRunCountsAsAnEdit) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open({on.write("a.crank", kTwoPartLab)}));
  on.lab_player().continue_lab();
  on.type("branch b | save " + on.path("a.orrery") + " | crash n1 | switch main");
  EXPECT_TRUE(on.has_unsaved());
}

TEST(OpenRuns, TheExampleClusterHasALeaderKeysAndRangeWatchersAndIsNotEdited) {
  HeadlessController on;
  on.files().explore();
  EXPECT_THAT(on.run_names(), ElementsAre("Example cluster"));
  on.type("expect leader != none and settled and leader.keys == 4 and violations == 0");
  on.type(text("expect n{}.watchers(synced) == 4 and events(w1) == 3", on.shown_member()));
  EXPECT_FALSE(on.has_unsaved());
  on.files().begin_again();
  EXPECT_EQ(on.position(), 0U);
}

TEST(OpenRuns, BranchesAreListedAndSwitched) {
  HeadlessController on;
  on.type("step 9 | back 4 | crash n1");
  EXPECT_THAT(on.branches(), ElementsAre(BranchRow{0, "main", "", 0, 9, "step 9", false},
                                         BranchRow{1, "at-5", "main", 5, 6, "crash n1", true}));
  EXPECT_TRUE(on.switch_branch("main"));
  EXPECT_EQ(on.position(), 9U);
  EXPECT_FALSE(on.switch_branch("other"));
}

TEST(OpenRuns, ANewClusterInALabHasItsOwnTitleUntilTheLabGoesOn) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open_lab(on.write_lab(), Stepping::Reader));
  on.type("cluster 5");
  EXPECT_EQ(on.switcher().current_run().name, "New cluster in Lab 77: a small one");
  on.lab_player().continue_lab();
  EXPECT_EQ(on.switcher().current_run().name, "Lab 77: a small one");
}

TEST(OpenRuns, ARunFromAFormOpensBesideALabAndStaysOutOfItsRecord) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open_lab(on.write_lab(), Stepping::Reader, on.path("record.json")));
  while (!on.lab().task) ASSERT_TRUE(on.lab_player().continue_lab());
  on.type("put x 1");
  const std::string contents = contents_of(on);
  ASSERT_TRUE(on.attempt({"cluster 5"}));
  EXPECT_FALSE(on.lab().is_open() || on.interpreter().in_lab());
  ASSERT_TRUE(on.stepper().undo());
  EXPECT_EQ(contents_of(on), contents);
  ASSERT_TRUE(on.lab_player().look_back(0, 0));
  EXPECT_EQ(contents_of(on), contents);
}

TEST(OpenRuns, AnExampleReplacesItsUneditedCopy) {
  HeadlessController on;
  on.files().explore();
  on.files().open_example(on.timeline(), "Figure");
  on.files().open_example(on.timeline(), "Figure");
  EXPECT_THAT(on.run_names(), ElementsAre("Example cluster", "Figure"));
}

TEST(OpenRuns, AScriptEchoesNeitherItsQuietCommandsNorItsGoals) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open({on.write("a.crank", "quietly " + std::string(kTwoPartLab))}));
  on.files().play_to_harm();
  EXPECT_THAT(on.console, ::testing::HasSubstr("put c 3"));
  EXPECT_THAT(on.console, ::testing::Not(::testing::ContainsRegex("quietly|goal any|task Write")));
}

}  // namespace
}  // namespace orrery::gui
