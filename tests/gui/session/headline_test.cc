// Tests which step the headline reports after a command has run many, and that its source link is that step's.
#include "gui/scene/source/source_workspace.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

class HeadlineAfterACommand : public ::testing::TestWithParam<scene::StepGranularity> {
 protected:
  HeadlineAfterACommand() {
    on_.files().explore();
    on_.narrator().set_detail(GetParam());
  }

  const narration::Sentence& after(std::string_view lines) {
    on_.type(lines);
    while (on_.run_deferred()) {
    }
    return on_.cursor_narration().telling.sentence;
  }

  HeadlessController on_;
};

TEST_P(HeadlineAfterACommand, ContinueReportsTheNewLeaderWithTheCodeOfThatStep) {
  EXPECT_EQ(after("partition n3|continue within 10s").kind, "two-lead");
  const std::size_t elected = on_.cursor_narration().position;
  const std::string link = on_.narrator().headline_source().text;
  ASSERT_LT(elected, on_.position());

  on_.jump(elected);

  EXPECT_NE(link, "");
  EXPECT_EQ(link, scene::source_link(on_.interpreter()).text);
}

TEST_P(HeadlineAfterACommand, ARequestReportsItsResultEvenIfALeaderWasElectedMeanwhile) {
  on_.type("partition n3");
  on_.execute("put a 1 --endpoints=n3");
  EXPECT_THAT(after("").text, ::testing::StartsWith("c1 "));
  EXPECT_EQ(after("").tone, narration::Tone::Lost);
}

TEST_P(HeadlineAfterACommand, IdleTimeIsNeverReportedAsAClockTick) {
  for (const char* line : {"run 1s", "settle", "continue within 3s", "run 130ms"})
    EXPECT_LE(after(line).rank, narration::Rank::Story) << line;
}

TEST_P(HeadlineAfterACommand, SteppingAndBreakpointsKeepTheirOwnStep) {
  on_.narrator().set_detail(scene::StepGranularity::Engineer);
  after("put a 1 &|step 40");
  EXPECT_EQ(on_.cursor_narration().position, on_.position());
  after("settle|put a 2 &|break message MsgAppResp|continue within 1s");
  EXPECT_EQ(on_.cursor_narration().position, on_.position());
}

TEST_P(HeadlineAfterACommand, AnEarlierStepSaysSoAndKeepsTheUsersWords) {
  EXPECT_THAT(after("partition n3|continue within 10s").text,
              ::testing::MatchesRegex("Earlier: n. becomes leader of term 3."));
  EXPECT_EQ(after("").why, "");
  on_.jump(on_.cursor_narration().position);
  EXPECT_THAT(after("").text,
              ::testing::MatchesRegex("n. becomes leader of term 3. n3 is still .*"));
  EXPECT_THAT(after("heal|run 1s|put is wins &|run 1s").text,
              ::testing::MatchesRegex("Earlier: c1 receives OK.* is = wins.*"));
}

TEST_P(HeadlineAfterACommand, ALostLeaseComesBeforeTheEndOfThePartitionThatCostIt) {
  on_.type(
      "cluster 3|settle|lease grant 4|put svc/a up --lease=L1|lease keep-alive L1 --endpoints=n1");
  EXPECT_THAT(after("partition n1 for 9s|run 12s").text, ::testing::HasSubstr("ease"));
}

TEST_P(HeadlineAfterACommand, AnOpenedScriptReportsWhatItsLastWaitBroughtAbout) {
  ASSERT_TRUE(on_.files().open(
      {on_.write("lease.crank",
                 "cluster 3\nsettle\nlease grant 4\nput svc/a up --lease=L1\n"
                 "lease keep-alive L1 --endpoints=n1\npartition n1 for 9s\nrun 12s\n")}));
  EXPECT_THAT(after("").text, ::testing::HasSubstr("ease"));
}

TEST_P(HeadlineAfterACommand, AWriteBetweenAGetAndAWatchIsHarm) {
  on_.type("cluster 3|settle|put j/0 a|as c2: get j/ --prefix|put j/1 b|settle");
  EXPECT_THAT(after("as c2: watch j/ --prefix").text,
              ::testing::StartsWith("c2 never sees revision 3"));
}

INSTANTIATE_TEST_SUITE_P(ByEventAndByPhase, HeadlineAfterACommand,
                         ::testing::Values(scene::StepGranularity::Student,
                                           scene::StepGranularity::Engineer));

}  // namespace
}  // namespace orrery::gui
