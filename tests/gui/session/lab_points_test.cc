// Tests that work in the window earns its points.
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

TEST(LabPoints, ThePartThatALabOpensWithCountsForTheCurrentEdition) {
  HeadlessController on;
  ASSERT_TRUE(on.open_lab("1", Stepping::Reader));
  for (int presses = 0; presses < 20 && !on.lab().task; ++presses) {
    if (on.lab().waits_for_answer()) on.answer_lab(1);
    on.continue_lab();
  }
  on.type("put hello world1");
  const auto grade = on.grade_lab();
  ASSERT_TRUE(grade);
  EXPECT_EQ(grade->edition, 2U);
  EXPECT_GT(grade->parts.front().points, 0U);
}

}  // namespace
}  // namespace orrery::gui
