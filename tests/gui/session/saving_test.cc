// Tests that a saved run keeps everything, that older readers and scripts keep working, and that damage is reported.
#include "course/bug_catalog/museum_scripts.h"
#include "debugger/source/source_lookup.h"
#include "gui/scene/views/side_by_side_view.h"
#include "gui/session/explainer.h"
#include "script/runs/run_file.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr std::string_view kTwoBranches =
    "until leader != none | put a 1 | mark m | pin n1.commit | break n1.term > 5 | back 5 | put b "
    "2 | back 3";

std::string saved_bytes(HeadlessController& on, std::string_view name = "a.orrery") {
  EXPECT_TRUE(on.files().save_as(on.path(name)));
  return platform::read_file(on.path(name)).value_or("");
}

std::string with_replaced(std::string bytes, std::string_view old, std::string_view with) {
  const std::size_t at = bytes.find(old);
  EXPECT_NE(at, std::string::npos) << old << " in " << bytes;
  return at == std::string::npos ? bytes : bytes.replace(at, old.size(), with);
}

const debugger::SourceSite& commit_site() {
  return debugger::find_place("replication.cc")->file->guards().back();
}

TEST(Saving, BranchesMarksPinsBreakpointsAndThePositionAreReopened) {
  HeadlessController first;
  first.type(kTwoBranches);
  const std::string bytes = saved_bytes(first);
  EXPECT_THAT(bytes, StartsWith("orrery 2\n"));

  HeadlessController second;
  ASSERT_TRUE(second.files().open({first.path("a.orrery")}));
  EXPECT_EQ(contents_of(second), contents_of(first));
  EXPECT_EQ(second.branches().size(), 2U);
  EXPECT_EQ(second.branches()[1].first_command, "put b 2");
  EXPECT_EQ(saved_bytes(second), bytes);
  second.type("jump m");
  EXPECT_EQ(second.branch().name, "main");
  EXPECT_THAT(second.output_of("pin n2.commit"), HasSubstr("pin 2"));
}

TEST(Saving, EveryKindOfBreakpointIsReopenedWithItsNumber) {
  HeadlessController first;
  first.type(R"(until leader != none | break violation | break key "a b\n\xff" on n2 | delete 1)");
  first.type("break hit 3 change n1.commit | break message MsgApp n1->n2 | break violation");
  first.type(R"(break n1.value("x y") in ["1", "2"] | always safe: all m: m.term < 9)");
  first.type("break hit 2 " + debugger::to_text(commit_site()) + " on n1");
  saved_bytes(first);

  HeadlessController second;
  second.type("load " + first.path("a.orrery"));
  EXPECT_EQ(contents_of(second), contents_of(first));
  EXPECT_EQ(second.breakpoints().size(), 6U);
}

TEST(Saving, ARestoredBreakpointStopsTheRun) {
  HeadlessController on;
  on.type("break leader != none");
  saved_bytes(on);
  ASSERT_TRUE(on.files().open({on.path("a.orrery")}));
  EXPECT_THAT(on.output_of("continue"), HasSubstr("breakpoint 1 at step"));
}

TEST(Saving, ASourceBreakpointFollowsItsFunctionWhenLinesHaveMoved) {
  HeadlessController on;
  const std::string line = debugger::to_text(commit_site());
  on.type("break " + line);
  const std::string bytes = saved_bytes(on);
  ASSERT_TRUE(on.files().open(
      {on.write("moved.orrery", with_replaced(bytes, line, "replication.cc:900"))}));
  ASSERT_EQ(on.breakpoints().size(), 1U);
  EXPECT_EQ(on.breakpoints()[0].trigger.site, commit_site());

  ASSERT_TRUE(on.files().open(
      {on.write("gone.orrery", with_replaced(bytes, "source-break 1 ", "source-break 1 x"))}));
  EXPECT_TRUE(on.breakpoints().empty());
  EXPECT_THAT(on.console, HasSubstr("breakpoint 1 was not restored: this release has no function"));
}

TEST(Saving, ARunWithOneBranchAndNothingElseIsSavedInFileFormat1) {
  HeadlessController on;
  on.type("until leader != none | put a 1");
  EXPECT_EQ(saved_bytes(on), script::to_text(script::record(on.timeline())));
  EXPECT_THAT(saved_bytes(on), StartsWith("orrery 1\n"));
}

TEST(Saving, TheBranchFlagWritesFileFormat1AndLeavesTheRunMarkedUnsaved) {
  HeadlessController on;
  on.type(kTwoBranches);
  on.type("save --branch " + on.path("one.orrery"));
  EXPECT_EQ(platform::read_file(on.path("one.orrery")),
            script::to_text(script::record(on.timeline())));
  EXPECT_TRUE(on.has_unsaved());
  on.type("save " + on.path("one.crank"));
  EXPECT_TRUE(on.has_unsaved());
  EXPECT_EQ(on.switcher().current_run().file, "");
}

TEST(Saving, ToolsReplayTheCurrentBranchOfAMultiBranchFileToItsEnd) {
  HeadlessController on;
  on.type(kTwoBranches);
  saved_bytes(on);
  const auto read = course::read_and_replay(on.path("a.orrery"));
  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(read->position(), on.branch().length());
  EXPECT_EQ(script::record(*read), script::record(on.timeline()));
}

TEST(Saving, TheLoadCommandInAScriptRestoresOnlyTheCurrentBranchWithoutBreakpoints) {
  HeadlessController on;
  on.type(kTwoBranches);
  saved_bytes(on);
  const std::size_t length = on.branch().length();
  on.type("include " + on.write("a.crank", "load a.orrery\n"));
  EXPECT_EQ(on.position(), length);
  EXPECT_EQ(on.branches().size(), 1U);
  EXPECT_TRUE(on.breakpoints().empty());
  EXPECT_THAT(on.console, HasSubstr("also restores the other branches"));
}

TEST(Saving, ACorruptFileIsRejectedWithALineNumberAndTheCurrentRunIsUnchanged) {
  HeadlessController on;
  on.type(kTwoBranches);
  const std::string bytes = saved_bytes(on);
  const std::string branch = text("branch {} main {}", on.branch().name, on.branch().fork);
  const std::string position = text("position {} {}\n", on.branch().name, on.position());
  const std::vector<std::array<std::string, 3>> rows{
      {branch, "branch b other 3", R"(expected "main" or a branch from an earlier line)"},
      {branch, "branch b main 99999", "expected a step of main, from 0 to"},
      {branch, "branch main main 3", "expected a name that no other branch has"},
      {branch, "branch b", R"(expected "branch NAME PARENT STEP")"},
      {branch, text("branch {} main {}", on.branch().name, on.branch().fork + 1),
       "the replay diverges"},
      {"mark m main", "mark m nowhere", "a branch from an earlier line"},
      {"pin 1 n1.commit", "pin 1 n1.commit +", "expected a term"},
      {"pin 1 n1.commit", "pin one n1.commit", "expected a number that no other pin has"},
      {"pin 1 n1.commit", "pin 1", "a number and an expression"},
      {"pin 1 n1.commit", "break 1 violation", "no other breakpoint has"},
      {"pin 1 n1.commit", "source-break 2 violation", "expected"},
      {"pin 1 n1.commit", "> put a 1", R"(or "position")"},
      {position, "position main -1\n", "expected a step of main"},
      {position, "", R"(expected a "position" line)"},
      {"orrery 2", "orrery 1", "expected a command"},
  };
  const std::string before = contents_of(on);
  for (const auto& [old, with, error] : rows) {
    const auto opened = on.files().open({on.write("bad.orrery", with_replaced(bytes, old, with))});
    ASSERT_FALSE(opened) << with;
    EXPECT_THAT(opened.error().detail, HasSubstr(error));
    EXPECT_THAT(opened.error().detail, ::testing::ContainsRegex("bad.orrery:[0-9]+:[0-9]+: "));
    EXPECT_FALSE(on.execute("load " + on.path("bad.orrery")));
  }
  EXPECT_EQ(contents_of(on), before);
  EXPECT_EQ(on.switcher().open_runs().size(), 1U);
}

TEST(Saving, BlanksAndCarriageReturnsAtTheEndsOfLinesChangeNothing) {
  HeadlessController on;
  on.type(kTwoBranches);
  const std::string bytes = saved_bytes(on);
  for (const std::string_view ending : {"  \n", "\r\n", "\t\r\n"}) {
    std::string padded;
    for (const std::string& line : script::line_texts(bytes)) padded += line + std::string(ending);
    const auto read = script::read_run("a.orrery", padded);
    ASSERT_TRUE(read) << read.error().detail;
    EXPECT_EQ(script::to_text(*read), bytes);
  }
}

TEST(Saving, AFileThatIsCutShortAnywhereIsRefused) {
  HeadlessController on;
  on.type(kTwoBranches);
  const std::string bytes = saved_bytes(on);
  for (std::size_t size = 0; size + 1 < bytes.size(); ++size) {
    EXPECT_FALSE(script::read_run("a.orrery", bytes.substr(0, size))) << size;
  }
}

TEST(Saving, SaveWritesInPlaceOnceTheRunHasAFile) {
  HeadlessController on;
  on.type("step 3");
  EXPECT_FALSE(on.files().save());
  saved_bytes(on, "my run.orrery");
  EXPECT_THAT(on.run_names(), ::testing::ElementsAre("my run.orrery"));
  on.type("back");
  EXPECT_FALSE(on.has_unsaved()) << "moving the cursor is no edit";
  for (const char* edit :
       {"mark m", "pin n1.term", "break violation", "branch b", "step", "unpin"}) {
    const int notified = on.runs_notifications;
    on.type(edit);
    EXPECT_TRUE(on.has_unsaved()) << edit;
    EXPECT_GT(on.runs_notifications, notified);
    ASSERT_TRUE(on.files().save());
    EXPECT_FALSE(on.has_unsaved());
  }
  HeadlessController other;
  ASSERT_TRUE(other.files().open({on.path("my run.orrery")}));
  EXPECT_EQ(contents_of(other), contents_of(on));
}

TEST(Saving, AFailedSaveLeavesTheRunMarkedUnsaved) {
  HeadlessController on;
  on.type("step 3");
  const auto saved = on.files().save_as(on.path("missing/a.orrery"));
  ASSERT_FALSE(saved);
  EXPECT_THAT(saved.error().detail, HasSubstr("missing/a.orrery"));
  EXPECT_THAT(on.run_names(), ::testing::ElementsAre("My cluster*"));
}

TEST(Saving, AnIncrementalAutosaveEqualsAFullSaveAndIsRecoveredAsUnsaved) {
  HeadlessController on;
  on.type("until leader != none");
  const RunId id = on.switcher().current_run().id;
  EXPECT_EQ(on.files().draft(id, 10), std::nullopt);
  on.type(kTwoBranches);
  on.type("switch main | put c 3");
  const std::string contents = contents_of(on);
  const Result<std::string> whole = on.files().saved_text();
  on.files().begin_again();
  std::optional<std::string> draft;
  while (!draft) draft = on.files().draft(id, 50);
  EXPECT_EQ(*draft, whole);

  ASSERT_TRUE(on.files().recover(on.write("123.orrery", *draft)));
  EXPECT_EQ(contents_of(on), contents);
  EXPECT_TRUE(on.has_unsaved());
  EXPECT_EQ(on.switcher().current_run().file, "");
}

class SavedView : public ::testing::Test {
 protected:
  SavedView() { on_.narrator().set_detail(scene::StepGranularity::Change); }

  static void finish(HeadlessController& on) {
    while (on.run_deferred() || on.explainer().has_work()) on.explainer().advance();
  }

  void click(const std::string& action) {
    on_.execute(on_.explainer().apply(action));
    finish(on_);
  }

  static std::string view_of(HeadlessController& on) {
    finish(on);
    Explainer& why = on.explainer();
    std::string out = text("{}\n{}\n{}\n", on.cursor_narration().telling.sentence.text,
                           joined(why.featured_panels(), " "), why.model().chosen.value_or(99));
    if (why.is_open()) out += explain::to_text(why.model().answer);
    if (std::ranges::count(why.featured_panels(), kSideBySidePanel) == 0) return out;
    scene::Scene scene{.now = on.world(), .before = on.base(), .viewport_size = {900, 500}};
    why.complete(scene, kSideBySidePanel);
    return text("{}{} in {}", out, scene.other_run->title, scene.other_run->view);
  }

  // Returns the file.
  std::string expect_same_when_reopened() {
    const std::string view = view_of(on_);
    std::string bytes = saved_bytes(on_);
    HeadlessController opened;
    opened.narrator().set_detail(on_.detail());
    EXPECT_TRUE(opened.files().open({on_.path("a.orrery")}));
    EXPECT_EQ(view_of(opened), view) << bytes.substr(bytes.find("\nview") + 1);
    EXPECT_EQ(contents_of(opened), contents_of(on_));
    EXPECT_FALSE(opened.has_unsaved());
    HeadlessController loaded;
    loaded.narrator().set_detail(on_.detail());
    loaded.type("load " + on_.path("a.orrery"));
    EXPECT_EQ(view_of(loaded), view);
    EXPECT_EQ(loaded.files().saved_text(), bytes);
    return bytes;
  }

  void fail_a_put() {
    on_.type("until leader == n3|put a 1|partition n3");
    on_.execute("put a 2 --endpoints=n3");
    finish(on_);
    click("why headline");
  }

  HeadlessController on_;
};

TEST_F(SavedView, TheAnswerIsBackAfterAVisitToAnotherRun) {
  fail_a_put();
  click("why link 1");
  const std::string view = view_of(on_);
  const RunId mine = on_.switcher().current_run().id;
  on_.type("cluster 1|put a 1");
  EXPECT_FALSE(on_.explainer().is_open());
  const RunId other = on_.switcher().current_run().id;
  ASSERT_TRUE(on_.switcher().switch_run(mine));
  EXPECT_EQ(view_of(on_), view);
  ASSERT_TRUE(on_.switcher().switch_run(other));
  ASSERT_TRUE(on_.switcher().close_run(other, Unsaved::Discard));
  EXPECT_EQ(view_of(on_), view);
}

TEST_F(SavedView, TheHeadlineOfACommandAWaitOrABreakpointIsReopened) {
  on_.type("until leader != none|crash leader|run 5s");
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview since "));

  on_.stepper().step();
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview waiting "));

  on_.type("break message MsgHeartbeat|continue");
  expect_same_when_reopened();
}

TEST_F(SavedView, TheAnswerItsLinkAndWhatIfAreReopened) {
  fail_a_put();
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview why "));
  click("why link 1");
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview link 1\n"));
  click(text("why without {}", on_.explainer().model().answer.what_if.at(0).step));
  click("why view raft-logs");
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview beside raft-logs without "));
}

TEST_F(SavedView, ATypedQuestionAndItsRemedyAreReopened) {
  on_.type("cluster 3 --as v3.4|until leader == n3|put a 1|partition n1|run 6s|heal|run 3s");
  click("why words why did we lose the leader");
  ASSERT_FALSE(on_.explainer().model().answer.remedies.empty());
  click("why remedy 1");
  click("why link 1");
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview beside "));
}

TEST_F(SavedView, ABugsHarmAndTheRunWithItsFixAreReopened) {
  ASSERT_TRUE(on_.files().open({bug_catalog::find_museum_script("19179").value()}));
  on_.files().play_to_harm();
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview harm "));
  click("why headline");
  click(text("why link {}", on_.explainer().model().answer.links.size()));
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview beside "));
}

TEST_F(SavedView, TwoBranchesSideBySideAreReopenedWithoutAnAnswer) {
  on_.type(kTwoBranches);
  click("why compare main");
  EXPECT_THAT(expect_same_when_reopened(), HasSubstr("\nview beside events switch main\n"));
}

TEST_F(SavedView, ALineThatDoesNotFitIsReportedAndTheRunOpensWithoutIt) {
  on_.type(kTwoBranches);
  const std::string bytes = saved_bytes(on_);
  const std::string contents = contents_of(on_);
  for (const char* line : {"since 99999", "since x", "why 99999 n1", "why 5 watch w9", "zoom 2"}) {
    HeadlessController opened;
    ASSERT_TRUE(opened.files().open({on_.write(
        "odd.orrery", with_replaced(bytes, "\nposition ", text("\nview {}\nposition ", line)))}));
    EXPECT_THAT(opened.console, HasSubstr(line));
    EXPECT_EQ(contents_of(opened), contents);
  }
}

}  // namespace
}  // namespace orrery::gui
