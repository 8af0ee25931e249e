// Tests the Source layout by mouse, in the real window. With ORRERY_PICTURES set, each click leaves a screenshot.
#include <gmock/gmock.h>

#include "base/safety_rules.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/shell/headline.h"
#include "gui/scene/base/canvas.h"
#include "script/console/debugger/counterexample_run.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class SourceWindow : public ::testing::Test {
 protected:
  void SetUp() override {
    window().show_view(WindowView::Debugger);
    user_.settle();
  }

  MainWindow& window() { return user_.window(); }
  Session& session() { return user_.session(); }
  PicturePanel& view(const QString& name) {
    return *qobject_cast<PicturePanel*>(window().shell().panel(name));
  }
  std::string text_of(const QString& name) { return view(name).picture().text_twin(); }
  QString link() { return window().shell().headline()->source()->text(); }

  void click(const QString& panel, std::string_view text) {
    for (const Item& item : view(panel).picture().items) {
      if (item.name.find(text) == std::string::npos) continue;
      return user_.click_at(
          view(panel).viewport()->mapTo(&window(), q(item.area.centre()).toPoint()));
    }
    FAIL() << text << " is not in\n" << text_of(panel);
  }

  // A playback ends at a breakpoint or with its story.
  void wait_for_playback() {
    while (text_of(u"counterexample"_s).find("Pause") != std::string::npos) QTest::qWait(50);
  }

  const raft::Log& log_of(std::uint32_t no) {
    return user_.world().member(no).running().raft.log();
  }

  testing::WindowDriver user_{QSize(1440, 900)};
};

TEST_F(SourceWindow, WithoutTheCommitRuleFigure8LosesACommittedEntry) {
  user_.click(window().tools().views()->part(4));
  const auto rule = rule_catalog::source_lines_of(SafetyRule::CommitOwnTerm).front();
  window().shell().show_source(q(text("{}:{}", rule.file, rule.line)));
  user_.settle();
  EXPECT_FALSE(view(u"safety-rules"_s).isVisible());
  click(u"source"_s, "without the safety rule commit_own_term");
  user_.settle();
  ASSERT_TRUE(view(u"safety-rules"_s).isVisible() && view(u"counterexample"_s).isVisible());
  click(u"source"_s, "a click sets a breakpoint; shown");
  click(u"source"_s, "Stop if taken");
  click(u"counterexample"_s, "Play with the rule on");
  wait_for_playback();
  const std::size_t stop = session().position();
  user_.click(window().tools().reverse());
  ASSERT_EQ(session().position(), 0U);
  user_.click(window().tools().continue_button());
  ASSERT_EQ(session().position(), stop);
  ASSERT_TRUE(link().startsWith(u"breakpoint: replication.cc:"_s) &&
              link().endsWith(u" is false"_s))
      << link().toStdString();
  const std::uint32_t leader = scene::mark_of(session().timeline().action_before(stop)).owner;
  const Index committed = log_of(leader).committed();

  click(u"safety-rules"_s, "Switch off: Commit own term only");
  ASSERT_EQ(session().position(), stop);
  const Index lost = log_of(leader).committed();
  ASSERT_GT(lost, committed) << "without the rule, the same step commits";
  const Term lost_term = log_of(leader).term_or_zero(lost);
  EXPECT_LT(lost_term, user_.world().member(leader).running().raft.term());

  click(u"source"_s, "a click removes it");
  click(u"counterexample"_s, "Play this counterexample");
  wait_for_playback();
  ASSERT_TRUE(session().timeline().at_tip());
  bool is_overwritten = false;
  for (std::uint32_t no = 1; no <= user_.world().member_count(); ++no) {
    if (!user_.world().member(no).up() || !user_.world().member(no).running().raft.is_leader())
      continue;
    is_overwritten = log_of(no).term_or_zero(lost) != lost_term;
  }
  EXPECT_TRUE(is_overwritten);
  click(u"counterexample"_s, "Leader Completeness is violated");
  EXPECT_EQ(
      std::ranges::find(session().checks(), "Leader Completeness", &CheckStatus::invariant)->state,
      CheckStatus::State::Broken);
}

TEST_F(SourceWindow, LineStepsHaveTheirOwnKeysAndStayInTheStep) {
  user_.click(window().tools().views()->part(4));
  ASSERT_TRUE(session().execute(u"put a 1 &"_s) && session().execute(u"until leader.commit > 4"_s));
  user_.settle();
  const std::size_t position = session().position();
  const std::string before = view(u"variables"_s).picture().subtitle;
  QTest::keyClick(&window(), Qt::Key_Down, Qt::AltModifier);
  user_.settle();
  EXPECT_NE(view(u"variables"_s).picture().subtitle, before);
  QTest::keyClick(&window(), Qt::Key_Up, Qt::AltModifier);
  user_.settle();
  EXPECT_EQ(view(u"variables"_s).picture().subtitle, before);
  EXPECT_EQ(session().position(), position);
}

TEST_F(SourceWindow, FollowLeadsThroughAPutAndTheStackBackToItsCall) {
  user_.click(window().tools().views()->part(4));
  ASSERT_TRUE(session().execute(u"put a 1 &"_s));
  user_.settle();
  const auto follow_until = [&](const char* part) {
    for (int i = 0; i < 22 && text_of(u"source"_s).find(part) == std::string::npos; ++i) {
      click(u"source"_s, "Follow the put");
      user_.settle();
    }
    return view(u"source"_s).picture().subtitle;
  };
  EXPECT_EQ(follow_until("commits entry"), "core/cluster/raft/replication.cc");
  EXPECT_EQ(view(u"stack"_s).picture().subtitle, "c1: put a 1");
  const std::size_t committed = session().position();
  click(u"stack"_s, "send_messages at");
  user_.settle();
  EXPECT_LT(session().position(), committed);
  EXPECT_THAT(text_of(u"stack"_s),
              ::testing::ContainsRegex("maybe_commit.*send_messages at [^;]*; shown"));
  EXPECT_EQ(follow_until("applies the entry"), "core/cluster/server/writes/apply_lane.cc");
  click(u"goroutines"_s, "put handler waits for its entry");
  user_.settle();
  EXPECT_THAT(text_of(u"source"_s), ::testing::ContainsRegex("WaitApply:[^\n]*; shown"));
  user_.press(Qt::Key_F10);
  user_.settle();
  EXPECT_THAT(text_of(u"source"_s), ::testing::HasSubstr("apply loop woke it"));
}

TEST_F(SourceWindow, AfterContinueTheCodeIsThatOfTheHeadlinesStep) {
  ASSERT_TRUE(session().execute(u"partition n3"_s) && session().execute(u"continue within 10s"_s));
  user_.click(window().tools().views()->part(4));
  user_.settle();
  const std::size_t step = session().narrator().headline_source_step();
  ASSERT_LT(step, session().position());
  const std::string stack = text_of(u"stack"_s);
  EXPECT_THAT(stack.substr(stack.find(", step ")),
              ::testing::StartsWith(", step " + std::to_string(step) + "\n"));
}

TEST_F(SourceWindow, AWatcherLeadsToTheLineThatLastChangedIt) {
  for (const QString& line : {u"put k 1"_s, u"watch k --rev 2 &"_s, u"run 1s"_s})
    ASSERT_TRUE(session().execute(line));
  const auto [key, watcher] = *user_.world().member(1).running().watches.watchers().begin();
  session().select({.kind = scene::Ref::Kind::Watcher, .member = 1, .text = to_text(key)});
  Q_EMIT session().panel_focus_requested(u"last-change"_s);
  user_.settle();
  EXPECT_EQ(window().view(), WindowView::Source);
  EXPECT_NE(text_of(u"source"_s).find("place Unsynced \u2192 Synced"), std::string::npos)
      << text_of(u"source"_s);
}

TEST_F(SourceWindow, TheHeadlineLinksToTheSourceFileAndEachViewKeepsItsOwnLayout) {
  ASSERT_TRUE(session().execute(u"put a 1 &"_s) && session().execute(u"until leader.commit > 4"_s));
  window().shell().raise_panel(u"inspector"_s);
  user_.settle();
  EXPECT_EQ(link(), u"Code"_s);
  user_.click(window().shell().headline()->source());
  EXPECT_EQ(window().view(), WindowView::Source);
  EXPECT_EQ(view(u"source"_s).picture().subtitle, "core/cluster/raft/replication.cc");
  EXPECT_FALSE(window().shell().panel(u"inspector"_s)->isVisible());
  user_.press(Qt::Key_F7);
  EXPECT_TRUE(window().shell().panel(u"inspector"_s)->isVisible());
  user_.press(Qt::Key_F7, Qt::ShiftModifier);
  EXPECT_EQ(window().view(), WindowView::Source);
}

}  // namespace
}  // namespace orrery::gui
