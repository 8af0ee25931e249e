// Tests the session: its single cursor, its single entry point for actions, and its cached results.
#include "gui/qt/session/session.h"

#include <QSignalSpy>
#include <gtest/gtest.h>

#include "gui/qt/paint/qt_strings.h"
#include "tests/gui/application.h"
#include "tests/gui/small_lab.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class SessionTest : public ::testing::Test {
 protected:
  void SetUp() override { testing::application(); }

  Session session_;
};

TEST_F(SessionTest, AStepIsEchoedInTheConsoleAsACommand) {
  session_.stepper().step();
  ASSERT_FALSE(session_.console().empty());
  EXPECT_EQ(session_.console().front().kind, ConsoleLine::Kind::Command);
  EXPECT_EQ(session_.console().front().text, u"step phase"_s);
}

TEST_F(SessionTest, AnUnparsableCommandIsAnErrorAndChangesNothing) {
  const auto before = session_.world();
  EXPECT_FALSE(session_.execute(u"stop it"_s));
  EXPECT_EQ(session_.console().back().kind, ConsoleLine::Kind::Error);
  EXPECT_EQ(session_.world(), before);
}

// They stand below the line itself.
TEST_F(SessionTest, ErrorsForTypedCommandsHaveNoSourceLocationPrefix) {
  for (const char* line : {"putt hello world1", "crash n9", "crash n1 n2", "load nowhere.orrery",
                           "jump 99999", "partition n1 |"}) {
    EXPECT_FALSE(session_.execute(q(line))) << line;
    EXPECT_FALSE(session_.error_message().isEmpty()) << line;
    EXPECT_FALSE(session_.error_message().contains(u"console:"_s))
        << session_.error_message().toStdString();
    EXPECT_EQ(session_.console().back().text, session_.error_message());
  }
}

TEST_F(SessionTest, TheDiffBaseIsTheStateBeforeTheLastStep) {
  session_.execute(u"step 5"_s);
  const auto before = session_.world();
  session_.stepper().step();
  EXPECT_EQ(session_.base(), before);
  session_.stepper().step();
  session_.stepper().back();
  EXPECT_EQ(session_.base(), before);
}

TEST_F(SessionTest, StepEmitsCursorMovedAndHistoryChangedButBackOnlyCursorMoved) {
  QSignalSpy cursor(&session_, &Session::cursor_moved);
  QSignalSpy history(&session_, &Session::history_changed);
  session_.stepper().step();
  session_.stepper().back();
  EXPECT_EQ(cursor.count(), 2);
  EXPECT_EQ(history.count(), 1);
}

TEST_F(SessionTest, ActingAtAnEarlierStepCreatesABranchAndKeepsTheOriginal) {
  session_.execute(u"step 30"_s);
  session_.execute(u"jump 10"_s);
  session_.execute(u"crash n2"_s);
  EXPECT_EQ(session_.timeline().branches().size(), 2U);
  EXPECT_EQ(session_.timeline().branches()[0].length(), 30U);
  EXPECT_EQ(session_.steps().marks().size(), 11U);
  session_.execute(u"switch main"_s);
  EXPECT_EQ(session_.steps().marks().size(), 30U);
}

TEST_F(SessionTest, TheExplanationOfAStepNamesTheDecidingConditionAndItsSourceLine) {
  session_.execute(u"until leader != none within 5s"_s);
  const Why& why = session_.why();
  ASSERT_GE(why.deciding, 0);
  const GuardRecord& guard = why.guards[static_cast<std::size_t>(why.deciding)];
  EXPECT_FALSE(guard.description.empty());
  EXPECT_TRUE(guard.file.starts_with("core/"));
  EXPECT_GT(guard.line, 0U);
}

TEST_F(SessionTest, ContinuingALabSetsTheDiffBaseToTheStateBeforeAllItsSteps) {
  ASSERT_TRUE(session_.open_lab(testing::lab_path("02-crash-and-cut")));
  // The first page only sets the lab up, so nothing on it is highlighted.
  ASSERT_TRUE(session_.lab_player().continue_lab());
  int compared = 0;
  for (int part = 0; part < 6 && !session_.lab().is_over(); ++part) {
    if (session_.lab().waits_for_answer()) session_.lab_player().answer_lab(1);
    const auto before = session_.world();
    const std::size_t from = session_.position();
    const std::size_t at = session_.lab().at;
    ASSERT_TRUE(session_.lab_player().continue_lab());
    if (session_.position() <= from || session_.lab().at != at) continue;
    EXPECT_EQ(session_.base(), before);
    ++compared;
  }
  EXPECT_GT(compared, 0);
}

// Part 1 ends with a longer log on n3, whose extra entry must not be drawn as lost in part 2.
TEST_F(SessionTest, ANewPartOfALabIsNotComparedWithThePreviousCluster) {
  ASSERT_TRUE(session_.open_lab(testing::lab_path("05-commit-rule")));
  for (int page = 0; page < 10 && session_.lab().at == 0; ++page) {
    if (session_.lab().waits_for_answer()) session_.lab_player().answer_lab(1);
    ASSERT_TRUE(session_.lab_player().continue_lab());
  }
  ASSERT_EQ(session_.lab().at, 1U);
  EXPECT_EQ(session_.base().member(3).running().raft.log().last_index(),
            session_.world().member(3).running().raft.log().last_index());
}

TEST_F(SessionTest, ALabHighlightsNoneOfItsSetupAndHidesTheCommitIndexThatItAsksFor) {
  const testing::SmallLab lab(R"(quietly cluster 3 --seed 1
quietly until leader != none within 5s
quietly put a 1
focus raft-logs n1 --hide-commit
ask What is n1's commitIndex?
? n1.commit

reveal
task Write b.
put b 2
goal any m: m.exists("b")
)");
  ASSERT_TRUE(session_.open_lab(lab.folder()));
  for (int page = 0; page < 10 && !session_.lab().waits_for_answer(); ++page) {
    ASSERT_TRUE(session_.lab_player().continue_lab());
  }
  EXPECT_EQ(session_.base().steps() + 1, session_.world().steps());
  EXPECT_TRUE(session_.lab_player().hides_commit());
  session_.lab_player().answer_lab(1);
  EXPECT_FALSE(session_.lab_player().hides_commit());
  ASSERT_TRUE(session_.lab_player().continue_lab());
  EXPECT_FALSE(session_.lab_player().hides_commit());
}

TEST_F(SessionTest, APinnedDiffBaseDoesNotMoveUntilUnpinned) {
  session_.execute(u"step 5"_s);
  session_.narrator().pin_base();
  const auto pinned = session_.base();
  session_.execute(u"step 20"_s);
  EXPECT_EQ(session_.base(), pinned);
  session_.narrator().unpin_base();
  EXPECT_NE(session_.base(), pinned);
}

TEST_F(SessionTest, OpeningAMissingLabFailsWithItsPathInTheError) {
  const auto opened = session_.open_lab(u"/nowhere/at-all"_s);
  ASSERT_FALSE(opened);
  EXPECT_NE(opened.error().detail.find("/nowhere/at-all"), std::string::npos);
}

TEST(Output, OnlyAnAnswerNeedsTheConsoleAndAWatchEventDoesNot) {
  testing::application();
  Session session;
  for (const char* line : {"cluster 1", "watch k --prefix"}) ASSERT_TRUE(session.execute(q(line)));
  for (const bool lists_results : {false, true}) {
    const auto need_of = [&](const char* line) {
      session.execute(q(line));
      return session.transcript().output_need(lists_results);
    };
    EXPECT_EQ(need_of("put k1 1"), OutputNeed::None);
    EXPECT_EQ(need_of("repeat 3 put k% 1"), OutputNeed::None);
    EXPECT_EQ(need_of("run 1s"), OutputNeed::None);
    EXPECT_EQ(need_of("get k1"), lists_results ? OutputNeed::None : OutputNeed::Short);
    EXPECT_EQ(need_of("get k --prefix"), OutputNeed::Long);
    EXPECT_EQ(need_of("crash n9"), OutputNeed::Remark);
  }
  EXPECT_TRUE(std::ranges::any_of(
      session.console(), [](const ConsoleLine& one) { return one.text.contains(q("PUT")); }));
}

}  // namespace
}  // namespace orrery::gui
