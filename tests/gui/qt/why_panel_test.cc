// Tests "Why?" in the Story view: the answer, its numbered causes on the stage, and the same step without the fault.
#include <algorithm>

#include <gtest/gtest.h>

#include "gui/qt/pages/story_page.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class WhyInTheStory : public ::testing::Test {
 protected:
  WhyInTheStory() {
    page_.resize(1100, 700);
    page_.show();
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
    const auto& parts = page_.stage()->picture().parts;
    return std::ranges::any_of(
        parts, [&](const ShapeGroup& part) { return part.name == std::string("cause ") + number; });
  }

  QApplication& application_ = testing::application();
  Session session_;
  Theme theme_;
  StoryPage page_{&session_, &theme_, nullptr};
  std::uint32_t leader_ = 0;
};

TEST_F(WhyInTheStory, TheAnswerStaysWhileOneWalksFromCauseToCause) {
  const std::size_t crashed = session_.position();
  page_.line()->why()->click();
  ASSERT_TRUE(page_.why()->isVisible());
  EXPECT_FALSE(page_.why()->answer().text.empty());
  ASSERT_GE(page_.why()->causes().size(), 3U);
  EXPECT_TRUE(has_mark("1"));

  page_.why()->causes().front()->click();

  EXPECT_EQ(session_.position(), page_.why()->answer().causes.front().position);
  EXPECT_EQ(page_.why()->answer().causes.back().position, crashed);

  page_.line()->why()->click();
  EXPECT_FALSE(page_.why()->isVisible());
  EXPECT_FALSE(has_mark("1"));
}

TEST_F(WhyInTheStory, LongAnswersWrapInsteadOfLeavingThePanel) {
  page_.line()->why()->click();
  QApplication::processEvents();

  const WhyPanel& panel = *page_.why();
  ASSERT_FALSE(panel.causes().empty());
  for (const CauseRow* row : panel.causes()) {
    EXPECT_LE(row->mapTo(&panel, QPoint(row->width(), 0)).x(), panel.width());
  }
}

TEST_F(WhyInTheStory, WhatIfPlaysTheSameMomentWithoutTheCrash) {
  page_.line()->why()->click();
  ASSERT_EQ(page_.why()->what_if().size(), 1U);

  page_.why()->what_if().front()->click();

  EXPECT_EQ(session_.timeline().branch(), 1U);
  EXPECT_TRUE(session_.world().member(leader_).up());
  EXPECT_TRUE(session_.undo());
  EXPECT_FALSE(session_.world().member(leader_).up());
}

}  // namespace
}  // namespace orrery::gui
