// Tests that a click on Step always shows something, and that the headline's second line is true of its run.
#include <gmock/gmock.h>

#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class PlannedSteps : public ::testing::Test {
 protected:
  PlannedSteps() {
    on_.type("until leader != none|settle");
    on_.narrator().set_detail(scene::StepGranularity::Change);
  }
  const narration::Sentence& headline() {
    while (on_.run_deferred()) {
    }
    return on_.cursor_narration().telling.sentence;
  }
  // Returns the number of clicks.
  int step_until(std::string_view words) {
    int clicks = 0;
    for (; clicks < 200 && headline().text.find(words) == std::string::npos; ++clicks)
      on_.stepper().step();
    EXPECT_THAT(headline().text, HasSubstr(words));
    return clicks;
  }
  void take_offer(std::string_view label) {
    const std::vector<HeadlineOffer> offers = on_.cursor_narration().offers;
    const auto offer = std::ranges::find(offers, label, &HeadlineOffer::label);
    ASSERT_NE(offer, offers.end()) << headline().text;
    on_.type(offer->command);
  }
  std::string drawn(const std::string& view) {
    return draw_panel(on_, view, {800, 500}).text_twin();
  }

  HeadlessController on_;
};

TEST_F(PlannedSteps, WithAVictimAClickIsOneHeartbeatAndTheBacklogIsOneClick) {
  on_.type("watch a --name w1|stall w1");
  step_until("w1 is waiting for c1 to read again");
  const Nanos before = on_.world().now();
  on_.stepper().step();
  EXPECT_GT(on_.world().now(), before);
  EXPECT_LE(on_.world().now() - before, millis(100).value());
  take_offer("Resume reading");
  const std::size_t resumed = on_.position();
  const int clicks = step_until("to synced");
  EXPECT_LT(clicks, 15);
  const std::size_t synced = on_.position();
  for (int i = 0; i < clicks; ++i) on_.stepper().back();
  EXPECT_LE(on_.position(), resumed);
  on_.jump(resumed);
  EXPECT_EQ(step_until("to synced"), clicks);
  EXPECT_EQ(on_.position(), synced);
}

TEST_F(PlannedSteps, ACompactionIsNearAndStepStopsAtItsIndexPassEachBatchAndEachCommit) {
  on_.type("repeat 163 put a %|compact 164 --batch-limit 40 --via n3 &");
  const std::size_t sent = on_.position();
  EXPECT_LE(step_until("n3 compacts its store"), 3);
  std::vector<std::size_t> stops{on_.position()};
  std::vector<std::string> headlines;
  for (int i = 0; i < 60 && !on_.world().member(3).running().compact.jobs.empty(); ++i) {
    on_.stepper().step();
    stops.push_back(on_.position());
    if (headline().text.starts_with("n3 ")) headlines.push_back(headline().text);
  }
  std::vector<std::string> expected{"n3 removes compacted revisions from its key index."};
  for (int deleted = 40; deleted <= 160; deleted += 40) {
    expected.emplace_back("n3 deletes 40 records from its backend in one batch of the compaction.");
    expected.push_back(
        text("n3 commits a batch of its compaction: {} records deleted so far.", deleted));
  }
  expected.emplace_back("n3 resumes its compaction.");
  expected.emplace_back("n3 deletes 2 records from its backend in the compaction's last batch.");
  expected.emplace_back("n3 commits the last batch of its compaction at revision 164.");
  std::erase_if(headlines,
                [](const std::string& one) { return one.find("compact") == std::string::npos; });
  EXPECT_EQ(headlines, expected);
  for (std::size_t i = stops.size(); i-- > 0; on_.stepper().back())
    ASSERT_EQ(on_.position(), stops[i]);
  on_.jump(sent);
  EXPECT_LE(step_until("n3 compacts its store"), 3);
}

TEST_F(PlannedSteps, ACrashUndoesABatchOnlyUntilItIsCommitted) {
  on_.type("repeat 9 put a %|compact 10 --batch-limit 4 --via n3 &");
  const auto disk_after_crash = [&](std::string_view stop) {
    step_until(stop);
    const std::size_t at = on_.position();
    on_.type("crash n3");
    scene::Scene scene = panel_scene(on_, "revisions", {900, 400});
    scene.member = 3;
    const std::string out = scene::picture_row("revisions").draw(on_, scene).text_twin();
    on_.jump(at);
    on_.type("branch");
    return out;
  };
  EXPECT_THAT(disk_after_crash("n3 deletes 4 records"),
              HasSubstr("a at revision 2, put 1; version"));
  const std::string committed = disk_after_crash("n3 commits a batch");
  EXPECT_THAT(committed, HasSubstr("a at revision 2, put 1; gone"));
  EXPECT_THAT(committed, HasSubstr("a at revision 6, put 5; version"));
  EXPECT_THAT(committed, HasSubstr("the compaction at 10 is scheduled on disk, not finished"));
  EXPECT_THAT(committed, ::testing::ContainsRegex("not finished; 4 gone, [1-9] records? up to it"));
}

TEST_F(PlannedSteps, OverlappingWatchesAreNamedWhenTheyDeliver) {
  on_.type("watch a f --name wide|watch b d --name narrow|put c 1 &");
  step_until("c1's watch wide delivers: c = 1");
  step_until("c1's watch narrow delivers: c = 1");
}

TEST_F(PlannedSteps, ALeaseExpiresOnlyIfTheUserRunsToItsTimer) {
  on_.type("lease grant 20");
  step_until("for a lease to expire");
  for (int i = 0; i < 5; ++i) on_.stepper().step();
  EXPECT_LT(on_.world().now(), seconds(3));
  take_offer("Run to the next timer");
  EXPECT_THAT(headline().text, HasSubstr("expired"));
}

TEST_F(PlannedSteps, AnIdleClusterNamesItsFaultAndOffersTheRepair) {
  on_.type("crash n1");
  step_until("n1 is down");
  take_offer("Restart");
  EXPECT_TRUE(on_.world().member(1).up());
  EXPECT_TRUE(on_.cursor_narration().offers.empty());
}

TEST_F(PlannedSteps, TheSecondLineStatesNoRuleInARunThatMayBreakIt) {
  on_.type("put a 1");
  EXPECT_THAT(headline().why, HasSubstr("only after it is committed"));
  on_.type("cluster 3 --bug mvcc_restore_ignores_lone_tombstone|until leader != none|put a 1");
  EXPECT_EQ(headline().why, "");
  on_.type("put a 2|compact 3 --crash n1");
  on_.jump(on_.branch_summary().faults().back().position);
  EXPECT_THAT(headline().why, HasSubstr("compaction at revision 3"));
}

TEST_F(PlannedSteps, ACardKeepsADoomedPutAndForgetsAnAnsweredOne) {
  on_.type(
      "partition n3|put x doomed --via n3 &|until leader != n3 within 10s|put x fresh --via "
      "leader");
  EXPECT_THAT(drawn("cluster"), HasSubstr("put x fresh, put x doomed"));
  on_.type("crash n1");
  EXPECT_THAT(drawn("cluster"), HasSubstr("put x doomed"));
  EXPECT_THAT(drawn("cluster"), Not(HasSubstr("put x fresh, put")));
}

TEST_F(PlannedSteps, AKeepAliveCountsItsLeaseDownAndShowsNoOldRenewal) {
  on_.type("lease grant 10|lease keep-alive L1 --via n1 &|run 1s|partition n1|run 4s");
  EXPECT_THAT(drawn("cluster"), HasSubstr(" of 10 s left"));
  on_.type("run 15s");
  EXPECT_THAT(drawn("cluster"), Not(HasSubstr("keepalived")));
}

TEST_F(PlannedSteps, PaddingAndInvisibleCharactersAreNotDrawn) {
  on_.type("put a v1" + std::string(200, '.'));
  EXPECT_THAT(headline().text, HasSubstr("a = v1... at"));
  on_.type(R"(put "a\u202eb" v)");
  for (const auto& [name, picture] : shown_screen(on_, "overview")) {
    for (const scene::Shape& shape : picture.shapes)
      EXPECT_THAT(shape.text, Not(HasSubstr("\xe2\x80\xae"))) << name;
  }
}

}  // namespace
}  // namespace orrery::gui
