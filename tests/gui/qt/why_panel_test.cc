// Tests "Why?": the answer, its numbered causes in the cluster view, and the same step without the fault.
#include "gui/qt/panels/why_panel.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/shell.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class WhyInOverview : public ::testing::Test {
 protected:
  WhyInOverview() {
    shell_.resize(1100, 700);
    shell_.show();
    for (const QString& line :
         {u"until leader != none within 5s"_s, u"settle"_s, u"as c1: put hello world2 &"_s,
          u"until leader.last > leader.commit within 1s"_s}) {
      EXPECT_TRUE(session_.execute(line)) << line.toStdString();
    }
    for (std::uint32_t no = 1; no <= 3; ++no) {
      if (session_.world().member(no).running().raft.is_leader()) leader_ = no;
    }
    session_.execute(u"crash n"_s + q(leader_));
  }

  bool has_mark(const char* number) {
    const auto& parts = shell_.cluster()->picture().parts;
    return std::ranges::any_of(
        parts, [&](const ShapeGroup& part) { return part.name == std::string("cause ") + number; });
  }

  QApplication& application_ = testing::application();
  Session session_;
  Theme theme_;
  WindowShell shell_{&session_, &theme_, nullptr};
  std::uint32_t leader_ = 0;
};

TEST_F(WhyInOverview, ClickingACauseJumpsToItsStepAndTheWhyPanelKeepsItsExplanation) {
  const std::size_t crashed = session_.position();
  shell_.headline()->why()->click();
  ASSERT_TRUE(shell_.why()->isVisible());
  EXPECT_FALSE(shell_.why()->answer().text.empty());
  ASSERT_GE(shell_.why()->causes().size(), 3U);
  EXPECT_TRUE(has_mark("1"));

  shell_.why()->causes().front()->click();

  EXPECT_EQ(session_.position(), shell_.why()->answer().causes.front().position);
  EXPECT_EQ(shell_.why()->answer().causes.back().position, crashed);

  shell_.headline()->why()->click();
  EXPECT_FALSE(shell_.why()->isVisible());
  EXPECT_FALSE(has_mark("1"));
}

TEST_F(WhyInOverview, LongAnswersWrapInsteadOfLeavingThePanel) {
  shell_.headline()->why()->click();
  QApplication::processEvents();

  const WhyPanel& panel = *shell_.why();
  ASSERT_FALSE(panel.causes().empty());
  for (const CauseRow* row : panel.causes()) {
    EXPECT_LE(row->mapTo(&panel, QPoint(row->width(), 0)).x(), panel.width());
  }
}

TEST_F(WhyInOverview, TheWhatIfButtonReplaysWithoutTheCrashOnANewBranch) {
  shell_.headline()->why()->click();
  ASSERT_EQ(shell_.why()->what_if().size(), 1U);

  shell_.why()->what_if().front()->click();

  EXPECT_EQ(session_.timeline().branch(), 1U);
  EXPECT_TRUE(session_.world().member(leader_).up());
  EXPECT_TRUE(session_.undo());
  EXPECT_FALSE(session_.world().member(leader_).up());
}

}  // namespace
}  // namespace orrery::gui
