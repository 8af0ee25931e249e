// Walks a newcomer's first ways through the debugger, and asserts that what they are after is in sight.
#include <string>

#include <QLabel>
#include <QScreen>

#include "base/text.h"
#include "gui/qt/shell/search_box.h"
#include "gui/qt/start_page/start_figure.h"
#include "gui/session/scenario_panels.h"
#include "sim/world_lookups.h"
#include "tests/gui/journeys/journey.h"

namespace orrery::gui {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

TEST_F(Journey, WhatIsCoveredOrScrolledAwayIsNotInSight) {
  const QWidget& cluster = window().start().figure().cluster();
  QWidget cover(&window());
  cover.setGeometry({cluster.mapTo(&window(), QPoint(30, 30)), QSize(9, 9)});
  EXPECT_TRUE(testing::is_in_sight(cluster));
  cover.show();
  EXPECT_FALSE(testing::is_in_sight(cluster));
  press("Read the book");
  EXPECT_THAT(labels(), Not(HasSubstr("processInternalRaftRequestOnce")));
}

TEST_F(Journey, CrashTheLeaderAndAskWhyThereIsANewOne) {
  StartFigure& figure = window().start().figure();
  EXPECT_THAT(labels(), AllOf(HasSubstr("log, the numbered boxes"), HasSubstr("through its code")));
  press("Crash the leader");
  const std::uint32_t leader = sim::leader_number(figure.timeline().world());
  EXPECT_TRUE(testing::is_in_sight(figure.cluster()));
  EXPECT_THAT(labels(), HasSubstr(text("n{} took over in term 3", leader)));

  press("Why is n");
  EXPECT_EQ(user_.world().digest(), figure.timeline().world().digest());
  EXPECT_THAT(words("cluster"), AllOf(HasSubstr("leader"), HasSubstr("down")));
  EXPECT_THAT(words("why"), AllOf(HasSubstr("crash"), HasSubstr("election timeout"),
                                  HasSubstr("with the votes of n1 and n2")));
  EXPECT_FALSE(session().has_unsaved());
}

TEST_F(Journey, TheStartPagesButtonsStayWhereTheyAre) {
  const auto places = [&] {
    std::vector<int> out;
    for (const auto* button : window().start().findChildren<Button*>())
      out.push_back(button->mapTo(&window(), QPoint()).y());
    return out;
  };
  window().resize(first_window_size(kLaptop));
  wait();
  const std::vector<int> before = places();
  for (const char* label : {"Partition the leader", "Write a key", "Heal", "Crash the leader"}) {
    press(label);
    EXPECT_EQ(places(), before) << label;
  }
  window().resize(kLaptop);
}

TEST_F(Journey, AFormThatGrowsKeepsItsButtonsOnTheScreen) {
  press("Explore a cluster");
  press("Request");
  user_.choose(u"Users and roles"_s);
  const QRect screen = form()->screen()->availableGeometry();
  form()->move(form()->x(), screen.bottom() - form()->height() - 10);
  set(u"operation"_s, u"Give a user access"_s);
  const Button& apply = *form()->submit_button();
  EXPECT_TRUE(testing::is_in_sight(apply));
  EXPECT_LE(apply.mapToGlobal(apply.rect().bottomLeft()).y(), screen.bottom());
  EXPECT_GE(form()->y(), screen.top());
  submit();
}

class FourViewsJourney : public Journey {
 protected:
  void expect_members_named() {
    EXPECT_THAT(words("raft-logs"), ContainsRegex("n1 .*n2 .*n3 "));
    for (const QString& name : {u"revisions"_s, u"watchers"_s, u"interval-tree"_s}) {
      EXPECT_NE(testing::words_in_sight(view(name)), "") << name.toStdString();
      EXPECT_TRUE(testing::is_in_sight(*card(name).link()));
      EXPECT_TRUE(card(name).link()->text().contains(u"n"_s + q(view(name).member())));
    }
  }
};

TEST_F(FourViewsJourney, AVictimAPartitionACrashInACompactionAndBack) {
  press("Explore a cluster");
  open_context_menu(u"watchers"_s, Ref::Kind::Watcher);
  user_.choose(u"victim"_s);
  wait();
  EXPECT_THAT(headline(), HasSubstr("to victims"));
  EXPECT_THAT(words("watchers"), ContainsRegex("victims: 1 watcher .* w1 pods"));
  expect_members_named();

  press("Partition");
  set(u"first"_s, u"n1"_s);  // the form offers the selected watcher's member
  set(u"first"_s, u"n3"_s);
  submit();
  press("Continue");
  EXPECT_THAT(headline(), ContainsRegex("Earlier: n. becomes leader of term 3"));
  EXPECT_THAT(words("cluster"), HasSubstr("n3 is partitioned"));
  EXPECT_THAT(words("raft-logs"), ContainsRegex("(term |t)3"));
  expect_members_named();

  const std::size_t before = session().position();
  press("Compact");
  set(u"point"_s, u"compactAfterCommitBatch"_s);
  submit();
  wait();
  EXPECT_THAT(headline(), ContainsRegex("crash.*its compaction"));
  EXPECT_THAT(words("revisions"), HasSubstr("is down: the compaction at"));
  expect_members_named();

  for (int i = 0; i < 40 && session().position() > before; ++i) press("Back");
  EXPECT_LE(session().position(), before);
  EXPECT_THAT(words("revisions"), AllOf(HasSubstr("web-1"), Not(HasSubstr("compact"))));
  expect_members_named();
}

class LargeViewJourney : public Journey {
 protected:
  void SetUp() override {
    window().suit_screen(kLaptop);
    Journey::SetUp();
    press("Explore a cluster");
  }

  // Those that are in sight.
  std::string views() {
    QStringList out;
    for (const std::string_view name : kPreviewedViews) {
      if (testing::is_in_sight(*view(q(name)).viewport())) out << q(name);
    }
    return out.join(u' ').toStdString();
  }
};

TEST_F(LargeViewJourney, ACommandBringsUpItsViewAndAStepDoesNot) {
  type("stall w1");
  EXPECT_EQ(views(), "watchers");
  EXPECT_THAT(words("watchers"), HasSubstr("victims"));
  type("compact 100 --batch-limit 30 --via n1 &");
  EXPECT_EQ(views(), "revisions");
  const QSize size = view(u"revisions"_s).size();
  EXPECT_GT(size.width(), 800);
  for (int i = 0; i < 40 && headline().find("n1 commits a batch") == std::string::npos; ++i) {
    press("Step");
    EXPECT_EQ(views(), "revisions") << headline();
  }
  EXPECT_THAT(words("revisions"), ContainsRegex("batch 1: .* deleted.* batch 2: next"));
  type("crash n1");
  EXPECT_THAT(words("revisions"), AllOf(HasSubstr("crash"), HasSubstr("n1 is down")));
  EXPECT_EQ(view(u"revisions"_s).size(), size);
  type("run 1s");
  type("crash n2");
  EXPECT_EQ(views(), "cluster");
}

TEST_F(LargeViewJourney, AViewOffersTheMemberOnWhichAStepHappens) {
  type("compact 5 --via n1 &");
  for (int i = 0; i < 9 && headline().find("n3 compacts") == std::string::npos; ++i) press("Step");
  EXPECT_EQ(view(u"revisions"_s).member(), 1U);
  press_in("revisions", "Show n3");
  EXPECT_EQ(card(u"revisions"_s).link()->text(), u"n3"_s);
  EXPECT_THAT(words("revisions"), HasSubstr("Compact at 5"));
}

TEST_F(LargeViewJourney, StepGoesThroughATreesMovesInBothLayouts) {
  type("watch /registry/pods/a /registry/pods/c --via n1");
  type("watch /registry/pods/d /registry/pods/f --via n1");
  const std::size_t position = session().position();
  press_in("previews", "Interval tree");
  press_in("interval-tree", "Step through");
  for (int i = 0; i < 3; ++i) press("Step");
  EXPECT_THAT(view(u"interval-tree"_s).picture().subtitle, HasSubstr("move 3 of"));
  press("Show all");
  press("Step");
  press("Back");
  EXPECT_THAT(view(u"interval-tree"_s).picture().subtitle, HasSubstr("move 3 of"));
  EXPECT_EQ(session().position(), position);
}

TEST_F(LargeViewJourney, AChosenViewStaysUntilItIsClickedAgain) {
  const Size size = view(u"interval-tree"_s).picture().size;
  press_in("previews", "Interval tree");
  EXPECT_EQ(view(u"interval-tree"_s).picture().size, size) << "the preview was the same picture";
  type("put a 1");
  EXPECT_EQ(views(), "interval-tree");
  press_in("previews", "Interval tree");
  type("put a 2");
  EXPECT_EQ(views(), "revisions");
}

TEST_F(LargeViewJourney, AllFourViewsAreOneClickAwayAndALabKeepsThem) {
  press("Show all");
  EXPECT_EQ(views(), "cluster raft-logs revisions watchers interval-tree");
  choose(u"View"_s, u"One large view"_s);
  EXPECT_TRUE(testing::is_in_sight(*view(q(kPreviewsPanel)).viewport()));
  ASSERT_TRUE(window().open(u"9"_s));
  window().show_view(WindowView::Debugger);
  wait();
  EXPECT_FALSE(view(q(kPreviewsPanel)).isVisible());
  EXPECT_TRUE(view(u"raft-logs"_s).isVisible() && view(u"revisions"_s).isVisible());
}

TEST_F(LargeViewJourney, WhyOpensBesideThePictureThatItTalksAboutAndScenarioStays) {
  type("stall w1");
  const auto place = [&](const QString& name) { return card(name).geometry(); };
  const QRect lines = place(u"scenario"_s);
  press("Why?");
  EXPECT_EQ(views(), "watchers");
  const QRect answer = place(u"why"_s);
  EXPECT_LT(answer.right(), place(u"watchers"_s).left());
  EXPECT_GT(place(u"watchers"_s).width(), 480);
  press_in("why", "Trigger");
  EXPECT_EQ(place(u"why"_s), answer) << "a row of the answer stays under the pointer";
  EXPECT_EQ(place(u"scenario"_s), lines);
  user_.press(Qt::Key_Escape);
  wait();
  EXPECT_FALSE(session().explainer().is_open());
  EXPECT_TRUE(view(q(kPreviewsPanel)).isVisible());
}

TEST_F(LargeViewJourney, ALinkOfWhyShowsItsViewBesideTheAnswerAndScenario) {
  type("crash leader");
  type("run 3s");
  const QRect lines = card(u"scenario"_s).geometry();
  press("Why?");
  const QPoint corner = card(u"why"_s).pos();
  press_in("why", "Trigger");
  EXPECT_THAT(words("cluster"), HasSubstr("down"));
  EXPECT_EQ(card(u"why"_s).pos(), corner);
  EXPECT_EQ(card(u"scenario"_s).geometry(), lines);
}

TEST_F(LargeViewJourney, TheMapShowsItsRowsEvenAboveAnOpenConsole) {
  type("cluster 3");
  type("put hello v1");
  shell().console()->show_transcript(true);
  press("What could go wrong?");
  while (session().scenario_panels().has_work()) wait();
  EXPECT_THAT(items("outcomes"), AllOf(HasSubstr("n1 crashes"), HasSubstr("n3 is isolated")));
  EXPECT_TRUE(view(u"scenario"_s).isVisible());
  press_in("previews", "Raft logs");
  EXPECT_EQ(views(), "raft-logs");
  press("What could go wrong?", shell().headline());
  EXPECT_TRUE(view(u"outcomes"_s).isVisible());
  press("Show all");
  EXPECT_FALSE(session().scenario_panels().shows_map());
}

TEST_F(Journey, ExploreOpensWithScenarioOnAScreenThatIsScaledByTwo) {
  press("Explore a cluster");
  for (const QSize screen : {QSize(960, 540), QSize(1280, 800)}) {
    window().suit_screen(screen);
    window().resize(first_window_size(screen));
    wait();
    EXPECT_TRUE(view(u"scenario"_s).isVisible()) << screen.width();
  }
  window().resize(kLaptop);
}

class BugJourney : public Journey {
 protected:
  void go_to_faulty_line(const char* title, const char* harm) {
    press(title);
    press("Open in the debugger");
    EXPECT_THAT(headline(), HasSubstr(harm));
    press("Why?");
    EXPECT_TRUE(shell().headline()->why()->isChecked());
    press_in("why", "Faulty line");
    EXPECT_THAT(words("why"), AllOf(HasSubstr("Why "), HasSubstr(harm)));
    const QString code = q(items("source"));
    EXPECT_GE(code.count(QRegularExpression(u"\n\\d+: "_s)), 10) << items("source");
    const QString line = QRegularExpression(u"\n(\\d+): .*; shown"_s).match(code).captured(1);
    EXPECT_TRUE(shell().headline()->source()->text().contains(u':' + line));
    EXPECT_THAT(items("source"), HasSubstr("line " + line.toStdString() + ": yes"));
    EXPECT_THAT(words("compare"), HasSubstr("ith the fix"));
  }
};

TEST_F(BugJourney, TheFaultyLineItsValuesTheHarmAndTheFixAreOnOneScreen) {
  go_to_faulty_line("A watch that lost a delete", "k1");
  EXPECT_THAT(words("source"), ContainsRegex("tombstone.* the bug [^=]+= "));
  choose(u"File"_s, u"Start page"_s);
  go_to_faulty_line("The corruption that hid", "k2");
  EXPECT_THAT(words("source"), HasSubstr("the bug entry.index = 12"));
}

TEST_F(BugJourney, ALongHeadlineMovesNoPanel) {
  go_to_faulty_line("The corruption that hid", "k2");
  const int height = shell().headline()->height();
  auto* sentence = shell().headline()->findChild<QLabel*>();
  for (std::size_t link = 1; link <= session().explainer().model().answer.links.size(); ++link) {
    (void)session().explainer().apply(text("why link {}", link));
    wait();
    EXPECT_EQ(shell().headline()->height(), height) << headline();
  }
  while (sentence->fontMetrics().horizontalAdvance(sentence->text()) <= sentence->width())
    sentence->setText(sentence->text() + u" And so on."_s);
  QResizeEvent refit(sentence->size(), sentence->size());
  QCoreApplication::sendEvent(sentence, &refit);
  wait();
  EXPECT_EQ(shell().headline()->height(), height);
}

TEST_F(Journey, SearchingForAnIssueOffersItsReplay) {
  press("Explore a cluster");
  auto* search = window().findChild<SearchBox*>();
  search->begin();
  QTest::keyClicks(search->line(), u"11651"_s);
  wait();
  user_.press(Qt::Key_Down);
  user_.press(Qt::Key_Return);
  wait();
  EXPECT_EQ(window().view(), WindowView::BugStory);
}

class RequestJourney : public Journey {
 protected:
  void follow_until(const char* sentence) {
    for (int i = 0; i < 22 && words("source").find(sentence) == std::string::npos; ++i) {
      ASSERT_NO_FATAL_FAILURE(press_in("source", "Follow the"));
      EXPECT_THAT(items("source"), HasSubstr("; shown"));
    }
    EXPECT_THAT(words("source"), HasSubstr(sentence));
  }
};

TEST_F(RequestJourney, APutIsFollowedToItsAnswerAndAReadToWhatItWaitsFor) {
  press("Explore a cluster");
  press("Source");
  press("Request");
  user_.choose(u"Put"_s);
  submit();
  follow_until("commits entry");
  EXPECT_THAT(items("source"), ContainsRegex("commit_to[^\n]*; shown"));
  follow_until("applies the entry");
  EXPECT_THAT(items("source"), ContainsRegex("store.step[^\n]*; shown"));
  follow_until("c1 receives the response");

  type("partition n1");
  type("get a --via=n1");
  follow_until("lost");
  EXPECT_THAT(words("source"), ContainsRegex("waits for.*(read index|ReadIndex)"));
}

}  // namespace
}  // namespace orrery::gui
