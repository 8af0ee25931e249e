// Plants mistakes in the labs' reference Raft, and tests where the grader's failure opens and what `rerun` says.
#include <algorithm>

#include "course/raft_grader/grade.h"
#include "course/raft_grader/scenarios.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/explainer.h"
#include "platform/sandbox/seccomp_filter.h"
#include "script/console/debugger/program_assignments.h"
#include "source_dir.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

namespace grader = course::raft_grader;
namespace scenarios = grader::scenarios;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;

class TrustingController : public HeadlessController {
 public:
  bool is_trusting = true;
  bool cancels = false;
  std::string progress;

 private:
  course::Capabilities capabilities() override {
    return is_trusting ? course::Capabilities::all() : course::Capabilities::of_user();
  }
  void report_progress(std::uint64_t /*done*/, std::uint64_t /*all*/) override {
    progress = work_description();
    if (cancels) stop();
  }
};

class PlantedMistake : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!platform::why_not_sandboxed().empty()) GTEST_SKIP() << platform::why_not_sandboxed();
  }

  void edit(std::string_view before, std::string_view after) {
    ASSERT_THAT(code_, HasSubstr(before));
    on_.write("node.py", code_.replace(code_.find(before), before.size(), after));
  }

  // The other scenarios do nothing, which is fast and keeps this one's number.
  void open_failure(int lab, void (*play)(grader::Scenario&)) {
    grader::Stage stage = *grader::find_stage(lab);
    std::vector<grader::ScenarioCheck> checks(stage.scenarios.begin(), stage.scenarios.end());
    for (grader::ScenarioCheck& one : checks) {
      if (one.play != play) one.play = [](grader::Scenario& /*unused*/) {};
    }
    stage.scenarios = checks;
    stage.searches = {};
    const auto lost = grader::grade_program(stage, "python3 " + on_.path("node.py")).value().lost;
    const auto failed =
        std::ranges::find_if(lost, [](const auto& one) { return !one.run.empty(); });
    ASSERT_NE(failed, lost.end());
    feedback_ = failed->why;
    ASSERT_TRUE(on_.files().open({on_.write("failure.orrery", failed->run)}));
    on_.type(on_.explainer().apply("why failure"));
  }

  void expect_opening(std::string_view sentence, std::string_view code) {
    const explain::WhyLink* link = on_.explainer().model().chosen_link();
    ASSERT_NE(link, nullptr);
    ASSERT_EQ(link->file, "node.py");
    EXPECT_THAT(link->sentence, HasSubstr(sentence));
    EXPECT_THAT(std::string(lines_in(code_).at(link->line - 1)), HasSubstr(code));
    EXPECT_EQ(on_.narrator().headline_source().text, text("node.py:{}", link->line));
    EXPECT_THAT(feedback_, HasSubstr(text("first mistake is at step {}:", on_.position())));
  }

  void forget_the_timer() {
    edit("                self.follow(None)", "                self.role = 'follower'");
    open_failure(22, scenarios::deposed_leader_campaigns);
  }

  TrustingController on_;
  std::string code_ =
      platform::read_file(ORRERY_SOURCE_DIR "/labs/28-short-logs/key/node.py").value();
  std::string feedback_;
};

TEST_F(PlantedMistake, AMissingTimerOpensWhereTheLeaderSteppedDown) {
  forget_the_timer();
  expect_opening("sets no timer for its next election", "self.role = 'follower'");
}

TEST_F(PlantedMistake, AFailureOfDeterminismOpensAtTheFirstReplyThatDiffers) {
  edit(R"(disk.get("vote"))", "None; self.do(note=__import__('os').urandom(8).hex())");
  open_failure(21, grader::find_stage(21)->scenarios.front().play);
  const explain::WhyLink* link = on_.explainer().model().chosen_link();
  ASSERT_NE(link, nullptr);
  EXPECT_THAT(link->sentence, ContainsRegex("n1 handles .* it replies differently"));
  EXPECT_THAT(feedback_, HasSubstr("n1, event 1: the program is not deterministic"));
}

TEST_F(PlantedMistake, Figure8OpensAtTheCommitAndNotAtTheElection) {
  edit("self.write(self.last() + 1, [[self.term, None]])", "pass");
  edit(" and self.term_at(most) == self.term", "");
  open_failure(25, scenarios::figure_8);
  expect_opening("(Figure 8)", "self.commit = max");

  const std::size_t violation = on_.explainer().model().answer.links.back().step;
  on_.explainer().close();
  on_.jump(on_.branch().length());
  on_.go_to_violation(violation);
  expect_opening("(Figure 8)", "self.commit = max");
}

TEST_F(PlantedMistake, AForgottenVoteHasBothVotesAndTheRestartWithTheirLines) {
  edit(R"(disk.get("vote"))", "None");
  open_failure(23, scenarios::voter_restarts);
  while (on_.explainer().has_work()) on_.explainer().advance();

  expect_opening("n2 restarts without its vote for n1", "self.vote: str | None = None");
  EXPECT_THAT(
      on_.output_of("why violation --details"),
      ContainsRegex("n2 votes for n1[^\n]*node.py:.*Tested.*n2 votes for n3[^\n]*node.py:"));
}

TEST_F(PlantedMistake, AClearedVoteOpensAtItsLineWithItsVariableInView) {
  edit("self.write(self.last() + 1, [[self.term, None]])", "pass");
  edit("        index, term = before\n",
       "        self.vote = None\n        index, term = before\n");
  open_failure(23, scenarios::second_candidate_after_heartbeat);
  expect_opening("clears its vote", "self.vote = None");

  scene::Scene scene{.now = on_.world(), .before = on_.base(), .viewport_size = {300, 200}};
  on_.explainer().complete(scene, "variables");
  scene::SourceWorkspace source;
  EXPECT_THAT(source.draw("variables", on_.interpreter(), on_.runs(), scene).text_twin(),
              ContainsRegex("n[1-3] vote: "));
}

TEST_F(PlantedMistake, AVoteForAnOutdatedLogOpensAtTheVote) {
  edit(" and last >= [self.term_at(self.last()), self.last()]", "");
  open_failure(25, scenarios::candidate_with_shorter_log);
  expect_opening("its own is more up to date", "self.vote = term, vote");
}

TEST_F(PlantedMistake, ALateMessageThatTruncatesOpensAtTheTruncation) {
  edit("        if entries:", "        if entries or index < self.last():");
  open_failure(26, scenarios::stale_append_entries);
  expect_opening("does not conflict", ":] = entries");
}

TEST_F(PlantedMistake, AnUnsavedEntryOpensWhereItWasAppended) {
  edit("self.do(save=gone | {str(", "(gone | {str(");
  open_failure(26, scenarios::only_leader_restarts);
  expect_opening("saves nothing", ":] = entries");
}

TEST_F(PlantedMistake, AMiscountedMajorityOpensAtTheCommit) {
  edit("[self.majority - 1]", "[0]");
  open_failure(24, scenarios::leader_without_majority);
  expect_opening("only 1 of the 3 members stored", "self.commit = max");
}

TEST_F(PlantedMistake, AReceivedFailureOpensWithoutStartingItsProgram) {
  on_.is_trusting = false;
  edit("self.vote in (None, sender) and ", "");
  open_failure(22, scenarios::second_candidate);

  const explain::WhyLink* link = on_.explainer().model().chosen_link();
  ASSERT_NE(link, nullptr);
  EXPECT_THAT(link->sentence, HasSubstr("n2 votes for n3"));
  EXPECT_EQ(link->file, "");
  EXPECT_FALSE(on_.explainer().has_work());
}

TEST_F(PlantedMistake, RerunJudgesEachEditByTheRequirementThatFailed) {
  forget_the_timer();
  EXPECT_THAT(on_.output_of("rerun"), ContainsRegex("still fails lab 22's.*exactly the recorded"));

  edit("self.role = 'follower'", "self.role = 'follower'; self.do(set='other', ms=None)");
  EXPECT_THAT(on_.output_of("rerun"), ContainsRegex("still fails lab 22's.*First difference"));
  expect_opening("sets no timer", "set='other'");

  edit("self.do(set='other', ms=None)", "self.follow(None)");
  EXPECT_THAT(on_.output_of("rerun"),
              HasSubstr("no longer fails lab 22's requirement \"A crashed"));
  EXPECT_FALSE(on_.explainer().is_open());
  on_.type("save " + on_.path("all.orrery"));
  EXPECT_EQ(course::read_and_replay(on_.path("all.orrery")).value().branches().size(), 3U);

  edit(R"(            self.send(sender, "vote", yes=False))", "            self.follow(None)");
  EXPECT_THAT(on_.output_of("rerun"), HasSubstr("another scenario still fails lab 22's"));
}

TEST_F(PlantedMistake, RerunShowsProgressAndACanceledOneGivesNoVerdict) {
  forget_the_timer();
  on_.cancels = true;

  EXPECT_FALSE(on_.execute("rerun"));

  EXPECT_THAT(on_.progress, HasSubstr("replaying your program"));
  EXPECT_THAT(on_.error_message(), HasSubstr("canceled"));
  EXPECT_EQ(on_.timeline().branches().size(), 1U);
}

bool assigns_log(const std::string& line) {
  script::EventTrace trace = {};
  trace.sources = std::make_shared<script::ProgramSources>(script::ProgramSources{{"a", line}});
  trace.lines = {{"a", 1}};
  return script::assignment_line(trace, {"log"}).line == 1;
}

TEST(ProgramAssignments, DifferFromOtherUsesOfTheName) {
  for (const char* line :
       {"rf.log, rf.base = nil, 0", "s.log[s.at(i):] = x", "if a: s.log.append(e)",
        "del self.log[i:]", "rf.log[i].Term++", "self.log: list[int] = []"}) {
    EXPECT_TRUE(assigns_log(line)) << line;
  }
  for (const char* line : {"if s.log == x:", "send(log=1)", "x = 1  # log = 2", "a[s.log] = 1",
                           "x = 'log = 1'", "s.logger = 1", "if s.log: x = 1", "f(\"", ""}) {
    EXPECT_FALSE(assigns_log(line)) << line;
  }
}

}  // namespace
}  // namespace orrery::gui
