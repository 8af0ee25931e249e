// Tests that a button or a form whose action fails leaves the run as it was.
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

constexpr const char* kNeverTrue = "until n1.rev > 1000 within 1s";

TEST(FailedAction, TheStepsOfAllItsCommandsAreTakenBack) {
  HeadlessController on;
  on.type("put a 1|save " + on.path("before.orrery"));
  const std::string before = contents_of(on);
  EXPECT_FALSE(on.attempt({"put b 2", "crash n3", kNeverTrue}));
  EXPECT_THAT(on.error_message(), ::testing::HasSubstr("did not become true"));
  EXPECT_EQ(contents_of(on), before);
  EXPECT_FALSE(on.has_unsaved());
  EXPECT_EQ(on.branch_summary().ranks().size(), on.position());
  ASSERT_TRUE(on.stepper().undo());
  EXPECT_EQ(on.position(), 0U) << "Undo takes back the last action that succeeded";
}

TEST(FailedAction, InThePastItLeavesNoBranch) {
  HeadlessController on;
  on.type("put a 1|back 20");
  const std::string before = contents_of(on);
  EXPECT_FALSE(on.attempt({"crash n3", kNeverTrue}));
  EXPECT_EQ(contents_of(on), before);
  EXPECT_FALSE(on.has_just_branched());
}

TEST(FailedAction, ARunThatItOpenedIsClosed) {
  HeadlessController on;
  on.type("put a 1");
  const std::string before = contents_of(on);
  EXPECT_FALSE(on.attempt({"cluster 5", kNeverTrue}));
  EXPECT_EQ(on.switcher().open_runs().size(), 1U);
  EXPECT_EQ(contents_of(on), before);
}

TEST(FailedAction, ALabDoesNotGradeIt) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open_lab(on.write_lab(), Stepping::Reader, on.path("record")));
  for (int i = 0; i < 9 && !on.lab().task; ++i) on.lab_player().continue_lab();
  ASSERT_TRUE(on.lab().task);
  EXPECT_FALSE(on.attempt({"put b 2", "settle", kNeverTrue}));
  on.type("run 1s");
  EXPECT_EQ(on.lab_player().grade_lab().value().parts.at(0).points, 0U);
  EXPECT_TRUE(on.attempt({"put b 2", "settle"}));
  EXPECT_GT(on.lab_player().grade_lab().value().parts.at(0).points, 0U);
}

TEST(FailedAction, AViolatedAlwaysAndATypedCommandStayWhereTheyStopped) {
  HeadlessController on;
  on.type("put a 1|settle");
  const std::size_t before = on.position();
  EXPECT_FALSE(on.execute(kNeverTrue));
  EXPECT_GT(on.position(), before);
  on.type("always few: n1.rev < 3");
  EXPECT_FALSE(on.attempt({"put a 2", "settle"}));
  on.type("expect n1.rev == 3");
}

}  // namespace
}  // namespace orrery::gui
