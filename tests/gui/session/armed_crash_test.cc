// Tests `crash ... at POINT --arm`, by which a crash waits for its member.
#include "sim/armed_crash.h"

#include "replay/intervention.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using ::testing::HasSubstr;

class ArmedCrashes : public ::testing::Test {
 protected:
  void SetUp() override { on_.type("cluster 3|until leader != none|settle"); }
  std::size_t waiting() const { return sim::armed_crashes(on_.world()).size(); }

  HeadlessController on_;
};

TEST_F(ArmedCrashes, ArmingTakesNoTimeAndTheNextWriteLosesItsEntry) {
  const Nanos before = on_.world().now();
  on_.type("crash n2 at walBeforeSync --arm");
  EXPECT_EQ(on_.world().now(), before);
  on_.type("run 2s|expect n2.status == up|put a 1 &|until n2.status != up");
  EXPECT_EQ(on_.world().member(2).status(), server::Status::Down);
  EXPECT_EQ(on_.cursor_narration().telling.sentence.kind, "crash-loses");
  EXPECT_EQ(waiting(), 0U);
}

TEST_F(ArmedCrashes, TheMemberEndsAsItDoesAfterCrashAt) {
  for (const char* crash : {"crash n2 at walBeforeSync", "crash n2 keep all at walBeforeSync",
                            "crash n2 keep torn 1 at beforeSyncDataPages",
                            "crash n2 at afterCommit", "crash n2 at apply.take-tx"}) {
    on_.type(text("cluster 3|until leader != none|run 1s|put a 1 &|{}", crash));
    const sim::World awaited = on_.world();
    on_.type(text("cluster 3|until leader != none|run 1s|{} --arm|put a 1 &|until n2.status != up",
                  crash));
    EXPECT_EQ(on_.world().now(), awaited.now()) << crash;
    EXPECT_EQ(on_.world().member_digest(2), awaited.member_digest(2)) << crash;
  }
}

TEST_F(ArmedCrashes, StepStopsAtTheCrash) {
  on_.narrator().set_detail(scene::StepGranularity::Student);
  on_.type("crash n2 at walBeforeSync --arm|put a 1 &");
  for (int i = 0; i < 30 && on_.world().member(2).up(); ++i) ASSERT_TRUE(on_.stepper().step());
  EXPECT_TRUE(holds_alternative<sim::Crash>(on_.timeline().action_before(on_.position())));
}

TEST_F(ArmedCrashes, ItIsSavedRewoundAndCanceledLikeAFailpoint) {
  on_.type("crash n2 at walBeforeSync --arm|save " + on_.path("armed.orrery") + "|back");
  EXPECT_EQ(waiting(), 0U);
  on_.type("forward|failpoint n2 walBeforeSync off|put a 1|settle|expect n2.status == up");
  on_.type("load " + on_.path("armed.orrery"));
  EXPECT_EQ(waiting(), 1U);
  on_.type("put a 1|settle|expect n2.status == down");
}

TEST_F(ArmedCrashes, WithoutTheCrashTheMemberStaysUp) {
  on_.type("crash n2 at walBeforeSync --arm|put a 1 &|until n2.status != up");
  const std::size_t crash = on_.position();
  on_.type("settle");
  std::vector<std::string> faults;
  for (const auto& one : explain::interventions_of(on_.timeline(), on_.position())) {
    if (one.is_fault) faults.push_back(one.name);
  }
  EXPECT_THAT(faults, ::testing::ElementsAre("the crash of n2"));
  on_.type(text("without {}|expect n2.status == up", crash));
}

TEST_F(ArmedCrashes, ErrorsSayWhatIsMissing) {
  EXPECT_THAT(on_.output_of("crash n2 --arm"), HasSubstr("needs the failpoint"));
  EXPECT_THAT(on_.output_of("crash n2 at never --arm"), HasSubstr("walBeforeSync"));
  on_.type("crash n2");
  EXPECT_THAT(on_.output_of("crash n2 at walBeforeSync --arm"), HasSubstr("already down"));
}

}  // namespace
}  // namespace orrery::gui
