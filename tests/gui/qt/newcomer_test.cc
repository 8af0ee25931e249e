// Tests what confuses first-time users: no text is out of date, nothing happens unasked, and the screen explains
// itself.
#include <algorithm>
#include <memory>

#include <QHelpEvent>
#include <QTemporaryDir>
#include <QToolTip>

#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

class Newcomer : public ::testing::Test {
 protected:
  Newcomer() {
    driver_.window().show_view(WindowView::Overview);
    WindowDriver::settle();
  }

  void type(std::initializer_list<const char*> lines) {
    for (const char* line : lines) {
      ASSERT_TRUE(driver_.session().execute(QString::fromLatin1(line))) << line;
    }
    WindowDriver::settle();
  }

  QString notice() { return driver_.window().notices().text(); }
  WindowShell& shell() { return driver_.window().shell(); }

  QRect place_of(const QWidget* widget) {
    return {widget->mapTo(&driver_.window(), QPoint()), widget->size()};
  }

  WindowDriver driver_;
};

TEST_F(Newcomer, TheNoticeAboutActingAtAnEarlierStepDoesNotCarryOverToANewCluster) {
  type({"crash n2", "back", "crash n3"});
  EXPECT_TRUE(notice().startsWith(u"You acted at an earlier step"_s)) << notice().toStdString();
  driver_.press(Qt::Key_N, Qt::ControlModifier);
  EXPECT_TRUE(notice().endsWith(u"is still open."_s)) << notice().toStdString();
}

TEST_F(Newcomer, RestartingALabTaskShowsNoNoticeAboutActingAtAnEarlierStep) {
  ASSERT_TRUE(driver_.window().open(testing::lab_path("03-voting")));
  Session& session = driver_.session();
  for (int i = 0; i < 9 && !session.lab().task; ++i) {
    if (session.lab().waits_for_answer())
      session.lab_player().answer_lab(session.lab().question->right);
    session.lab_player().continue_lab();
  }
  type({"campaign n1", "run 50ms"});
  ASSERT_TRUE(session.lab_player().begin_task_again());
  type({"campaign n1"});
  EXPECT_EQ(notice(), QString());
  type({"back", "campaign n2"});
  EXPECT_TRUE(notice().startsWith(u"You acted at an earlier step"_s)) << "that was another act";
  ASSERT_TRUE(session.lab_player().begin_part(1));
  WindowDriver::settle();
  EXPECT_EQ(notice(), QString()) << "the lab goes on, and nobody has acted";
}

TEST_F(Newcomer, SteppingAnIdleClusterShowsAnIdleNotice) {
  type({"until leader != none within 5s", "settle"});
  for (int i = 0; i < 30 && notice().isEmpty(); ++i) driver_.press(Qt::Key_F10);
  EXPECT_TRUE(shell().headline()->sentence().startsWith(u"The cluster is idle"_s));
}

TEST_F(Newcomer, TheSelectedMemberKeepsTheFocusWhenTheClusterViewIsRedrawn) {
  driver_.click_in_cluster({.kind = Ref::Kind::Member, .member = 3});
  driver_.press(Qt::Key_Escape);  // closes its menu
  const auto chosen = [this] {
    const int item = shell().cluster()->focused_item();
    const auto& items = shell().cluster()->picture().items;
    return item < 0 ? std::string() : items.at(static_cast<std::size_t>(item)).name;
  };
  EXPECT_TRUE(chosen().starts_with("n3, ")) << chosen();
  type({"campaign n1", "campaign n3"});
  EXPECT_TRUE(chosen().starts_with("n3, ")) << "not its vote, which stands beside n1: " << chosen();
  const std::size_t position = driver_.session().position();
  driver_.press(Qt::Key_Escape);
  driver_.press(Qt::Key_Return);
  EXPECT_EQ(driver_.session().position(), position) << "nothing is chosen any more";
}

TEST_F(Newcomer, OpeningTheWhyPanelKeepsItsButtonInPlaceAndThePromptInSight) {
  type({"until leader != none within 5s"});
  for (const WindowView view : {WindowView::Overview, WindowView::Requests}) {
    driver_.window().show_view(view);
    const QRect button = place_of(shell().headline()->why());
    driver_.click(shell().headline()->why());
    ASSERT_TRUE(shell().panel(u"why"_s)->isVisible());
    EXPECT_FALSE(shell().console()->line()->visibleRegion().isEmpty());
    EXPECT_EQ(place_of(shell().headline()->why()), button);
    driver_.press(Qt::Key_Escape);
    EXPECT_FALSE(shell().panel(u"why"_s)->isVisible());
  }
}

TEST_F(Newcomer, HoveringOverATermNumberInTheClusterViewShowsADefinition) {
  PicturePanel* stage = shell().cluster();
  const auto& shapes = stage->picture().shapes;
  const auto term = std::ranges::find(shapes, std::string("term 1"), &Shape::text);
  ASSERT_NE(term, shapes.end());
  const QPoint at = q(term->at.centre()).toPoint();
  QHelpEvent pointed(QEvent::ToolTip, at, stage->viewport()->mapToGlobal(at));
  QCoreApplication::sendEvent(stage->viewport(), &pointed);
  EXPECT_TRUE(QToolTip::text().startsWith(u"A term is"_s)) << QToolTip::text().toStdString();
  QToolTip::hideText();
}

TEST_F(Newcomer, ARequestCanBeSentWithTheMouseAlone) {
  driver_.act_in_cluster({.kind = Ref::Kind::Member, .member = 1}, u"Send a request"_s);
  driver_.click(shell().console()->run_button());
  EXPECT_EQ(driver_.world().clients().size(), 1U);
}

TEST_F(Newcomer, CrashesAndRestartsAMemberByClickingIt) {
  const Ref n2{.kind = Ref::Kind::Member, .member = 2};
  driver_.act_in_cluster(n2, u"Crash n2"_s);
  EXPECT_FALSE(driver_.world().member(2).up());
  driver_.act_in_cluster(n2, u"Restart n2"_s);
  EXPECT_TRUE(driver_.world().member(2).up());
}

TEST_F(Newcomer, TakingATasksCommandsIntoTheConsoleKeepsTheGuideVisible) {
  ASSERT_TRUE(driver_.window().open(testing::lab_path("07-timed-out")));
  WindowDriver::settle();
  const Guide& guide = driver_.window().guide();
  for (const char* line : {"put ticket ann --via=n1 &", "run 6s"}) {
    driver_.session().take({.label = "From the lab", .command = line, .is_draft = true});
    WindowDriver::settle();
    EXPECT_EQ(shell().console()->line()->text(), QString::fromLatin1(line));
    EXPECT_TRUE(guide.isVisible()) << line;
  }
}

TEST_F(Newcomer, GoesToAMinorStepFromTheMenuBesideStep) {
  type({"until leader != none within 5s", "put a 1"});
  const std::vector<SmallerStep> minor = driver_.session().narrator().smaller_steps();
  ASSERT_FALSE(minor.empty());
  driver_.click(driver_.window().tools().granularity());
  driver_.choose(u"Minor steps"_s);
  ASSERT_TRUE(QTest::qWaitFor(
      [] { return qobject_cast<QMenu*>(QApplication::activePopupWidget()->parent()) != nullptr; }));
  driver_.choose(q(minor.front().description));
  EXPECT_EQ(driver_.session().position(), minor.front().position);
}

TEST_F(Newcomer, TheGuidedTourCoversEveryPartOfEveryLayout) {
  for (const LayoutSpec& layout : layouts()) {
    driver_.window().show_view(view_of(layout));
    // A lecture hides the console once the caret has left it.
    if (layout.name == "lecture") driver_.settle();

    driver_.press(Qt::Key_F1, Qt::ShiftModifier);
    QStringList messages;
    while (driver_.window().tour().isVisible()) {
      messages << driver_.window().tour().accessibleName();
      driver_.press(Qt::Key_Return);
    }
    const Area root = shell().dock_area()->plan().root;
    // The panels, the toolbar, the headline, the timeline and the console. A lecture hides the last two.
    const int bars = layout.name == "lecture" ? 2 : 4;
    EXPECT_EQ(messages.size(), std::ssize(stacks_in(root)) + bars)
        << layout.name << ": " << messages.join(u'\n').toStdString();
    EXPECT_FALSE(messages.join(u' ').contains(u"three views"_s));
  }
  apply_theme(Theme());
}

TEST_F(Newcomer, TheGuidedTourContinuesAfterItsPartAndTheFocusedWidgetAreDeleted) {
  UiTour& tour = driver_.window().tour();
  auto part = std::make_unique<QWidget>(&driver_.window());
  part->show();
  part->setFocus();
  ASSERT_EQ(QApplication::focusWidget(), part.get());
  tour.begin({{part.get(), u"first"_s}, {part.get(), u"second"_s}});

  part.reset();

  driver_.press(Qt::Key_Return);
  EXPECT_EQ(tour.text(), u"second"_s);
  driver_.press(Qt::Key_Return);
  EXPECT_FALSE(tour.isVisible());
}

TEST_F(Newcomer, LabShortcutsDoNothingWhenNoLabIsOpen) {
  for (const auto& [key, with] :
       {std::pair(Qt::Key_Return, Qt::ControlModifier), std::pair(Qt::Key_L, Qt::ControlModifier),
        std::pair(Qt::Key_R, Qt::ControlModifier)}) {
    driver_.press(key, with);
    EXPECT_FALSE(driver_.window().guide().isVisible());
    EXPECT_EQ(driver_.window().view(), WindowView::Overview);
  }
}

TEST_F(Newcomer, HeldMessagesAreLabeledInTheClusterViewUntilReleased) {
  const auto held = [this] {
    return std::ranges::count_if(shell().cluster()->picture().items, [](const Item& item) {
      return item.name.ends_with("held until you release it");
    });
  };
  type({"campaign n1", "settle", "hold n1->n2 MsgApp", "put hello world1 --via=n1"});
  EXPECT_GT(held(), 0);
  type({"release"});
  EXPECT_EQ(held(), 0);
}

TEST_F(Newcomer, ALeadersVoteCountIsHiddenOnceAnotherMemberCampaigns) {
  const auto leader = [this] {
    const auto& items = shell().cluster()->picture().items;
    const auto at =
        std::ranges::find_if(items, [](const Item& item) { return item.name.starts_with("n1, "); });
    return at == items.end() ? std::string() : at->name;
  };
  type({"cluster 3 --seed 1 --as v3.4", "campaign n1", "until leader == n1 within 1s"});
  EXPECT_NE(leader().find("2 of 3 votes"), std::string::npos) << leader();
  type({"campaign n3"});
  EXPECT_EQ(leader().find(" votes"), std::string::npos) << leader();
}

TEST_F(Newcomer, TheResultsPageOpensTheNextLab) {
  ASSERT_TRUE(driver_.window().open(testing::lab_path("01-first-watch")));
  WindowDriver::settle();
  driver_.press(Qt::Key_R, Qt::ControlModifier);
  ASSERT_EQ(driver_.window().view(), WindowView::Result);
  driver_.window().pages().result().next()->click();
  WindowDriver::settle();
  EXPECT_EQ(driver_.session().lab().number, 2);
}

TEST_F(Newcomer, ALostPointsReplayOpensWithAWayBackToThePoints) {
  const QTemporaryDir folder;
  const QString run = folder.filePath(u"lost.orrery"_s);
  type({"campaign n1", "mark begin", "settle"});
  ASSERT_TRUE(driver_.session().execute(u"save "_s + run));
  Q_EMIT driver_.window().pages().result().run_requested(run);
  WindowDriver::settle();
  EXPECT_NE(driver_.window().view(), WindowView::Result);
  EXPECT_EQ(notice(), u"Every member runs your function."_s);
}

TEST_F(Newcomer, AScriptWithoutNarrationPlaysWithoutOpeningTheLabPanel) {
  const QTemporaryDir folder;
  const QString script = folder.filePath(u"mine.crank"_s);
  QFile file(script);
  ASSERT_TRUE(file.open(QIODevice::WriteOnly));
  file.write("cluster 3\nuntil leader != none within 5s\n");
  file.close();
  ASSERT_TRUE(driver_.window().open(script));
  while (driver_.session().lab_player().continue_lab()) {
  }
  WindowDriver::settle();
  EXPECT_FALSE(shell().panel(u"lab"_s)->isVisible());
}

}  // namespace
}  // namespace orrery::gui
