// Tests the Debugger layout as a user meets it: by mouse clicks and form fields in the real window.
#include <QListWidget>

#include "gui/qt/pages/form_dialog.h"
#include "gui/qt/pages/violation_banner.h"
#include "gui/qt/panels/checks_panel.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/shell/headline.h"
#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

const QStringList kFourViews{u"raft-logs"_s, u"revisions"_s, u"watchers"_s, u"interval-tree"_s};

// -- the layout

TEST_F(Workspace, ShowsTheFourViewsAndEveryControlAtEachSize) {
  ASSERT_EQ(window().view(), WindowView::Debugger);
  // Without a key and a watcher, three of the views are empty and fold.
  run({"until leader != none", "put a 1", "watch a --prefix"});
  for (const QSize size :
       {QSize(1280, 800), QSize(1366, 768), QSize(1440, 900), QSize(1920, 1080)}) {
    window().resize(size);
    user_.settle();
    ASSERT_EQ(window().size(), size);
    const bool has_scenario = view(u"scenario"_s).isVisible();
    EXPECT_EQ(has_scenario, size.width() >= 1366);
    for (const QString& name : kFourViews) {
      EXPECT_TRUE(view(name).isVisible());
      EXPECT_GE(view(name).width(), has_scenario ? 430 : 480) << name.toStdString();
      EXPECT_GE(view(name).height(), 215) << name.toStdString();
    }
    for (const QWidget* widget : window().findChildren<QAbstractButton*>()) {
      if (!widget->isVisible()) continue;
      EXPECT_EQ(widget->visibleRegion().boundingRect().width(), widget->width())
          << widget->accessibleName().toStdString();
      EXPECT_GE(widget->width(), widget->sizeHint().width())
          << widget->accessibleName().toStdString();
    }
    for (const QString& id : {u"crash"_s, u"partition"_s, u"compact"_s}) {
      const Button* button = window().tools().form_button(id);
      EXPECT_GT(button->width(), button->height() * 3 / 2) << "it has lost its label";
    }
    EXPECT_TRUE(card(u"next-steps"_s).link()->isVisible());
  }
}

TEST_F(Workspace, APanelIsMaximizedAndRestored) {
  run({"until leader != none", "watch a --prefix", "put a 1"});
  const QSize before = view(u"watchers"_s).size();
  click(card(u"watchers"_s).maximize_button());
  EXPECT_GT(view(u"watchers"_s).width(), 1400);
  EXPECT_FALSE(view(u"revisions"_s).isVisible());
  EXPECT_TRUE(shell().console()->line()->isVisible());
  click(card(u"watchers"_s).maximize_button());
  EXPECT_EQ(view(u"watchers"_s).size(), before);
  EXPECT_TRUE(view(u"revisions"_s).isVisible());
}

TEST_F(Workspace, TheViewsFitTheirPanelsAgainAfterWhyHasHadTheirPlace) {
  run({"until leader != none", "watch a --prefix", "put a 1"});
  click(shell().headline()->why());
  ASSERT_EQ(std::ranges::count_if(kFourViews,
                                  [&](const QString& name) { return view(name).isVisible(); }),
            1);
  window().grab();
  click(shell().headline()->why());
  for (const QString& name : kFourViews)
    EXPECT_EQ(view(name).viewport()->size(), view(name).size()) << name.toStdString();
}

TEST_F(Workspace, ContinueKeepsTheMemberOfTheLastCommand) {
  run({"until leader != none", "put a 1", "move-leader n1", "settle", "crash n1", "restart n1"});
  ASSERT_EQ(view(u"revisions"_s).member(), 1U);
  run({"put a 2 --endpoints n2 &", "crash n1", "restart n1", "continue"});
  EXPECT_EQ(view(u"revisions"_s).member(), 1U);
}

TEST_F(Workspace, TheMemberChooserPinsPerMemberPanelsOrLetsThemFollowTheSteps) {
  run({"until leader != none", "put a 1"});
  choose_from_link(u"revisions"_s, u"n3"_s);
  EXPECT_EQ(session().shown_member(), 3U);
  EXPECT_EQ(card(u"interval-tree"_s).link()->text(), u"n3, pinned"_s);
  run({"crash n2"});
  EXPECT_EQ(view(u"revisions"_s).member(), 3U);
  choose_from_link(u"revisions"_s, u"Follow my commands"_s);
  EXPECT_EQ(card(u"revisions"_s).link()->text(), u"n2"_s);
  EXPECT_TRUE(text_of(u"revisions"_s).contains(u"n2 is down"_s));
}

TEST_F(Workspace, ACompactionWithACrashPointShowsTheDiskOfTheCrashedMember) {
  run({"until leader != none", "repeat 6 put a %", "watch a --via n1",
       "compact 6 --batch-limit 2 --crash n2"});
  EXPECT_TRUE(text_of(u"revisions"_s).contains(u"n2 is down: the compaction at 6"_s))
      << text_of(u"revisions"_s).toStdString();
  EXPECT_EQ(view(u"watchers"_s).member(), 1U);
}

TEST_F(Workspace, TheConsoleShowsTheLastCommandAndOpensForALongAnswer) {
  click(window().tools().step());
  EXPECT_TRUE(shell().console()->summary().startsWith(u"step"_s));
  EXPECT_FALSE(shell().console()->log()->isVisible());
  click(shell().console()->line());
  user_.type(u"step 20"_s);
  EXPECT_FALSE(shell().console()->log()->isVisible());
  user_.type(u"show members"_s);
  EXPECT_TRUE(shell().console()->log()->isVisible());
  click(shell().console()->toggle());
  EXPECT_FALSE(shell().console()->log()->isVisible());
}

// -- forms

TEST_F(Workspace, AFormExplainsABadValueAndRunsNothing) {
  open_form(u"compact"_s);
  set(u"revision"_s, u"soon"_s);
  EXPECT_TRUE(form()->preview().contains(u"whole number"_s)) << form()->preview().toStdString();
  QTest::mouseClick(form()->submit_button(), Qt::LeftButton);
  EXPECT_TRUE(session().typed().isEmpty());
}

TEST_F(Workspace, TheErrorOfAFormsCommandIsShownInTheFormOrTheConsole) {
  run({"until leader != none"});
  request(u"Get"_s);
  set(u"revision"_s, u"999"_s);
  QTest::mouseClick(form()->submit_button(), Qt::LeftButton);
  user_.settle();
  const QString error_text = form() != nullptr ? form()->error() : shell().console()->summary();
  EXPECT_TRUE(error_text.contains(u"future revision"_s)) << error_text.toStdString();
}

// -- the debugger loop

TEST_F(Workspace, AKeysContextMenuCanPinItBreakOnChangeAndGoToItsLastChange) {
  run({"until leader != none", "put a 1", "settle", "put b 1", "settle"});
  const std::uint32_t shown = view(u"revisions"_s).member();
  for (const QString& entry : {u"Pin"_s, u"Break when this changes"_s, u"Go to last change"_s}) {
    open_context_menu(u"revisions"_s, Ref::Kind::Revision, "a");
    user_.choose(entry);
  }
  EXPECT_EQ(member(shown).store.current_revision(), 2);
  EXPECT_TRUE(text_of(u"pinned"_s).contains(u"value(\"a\")"_s))
      << text_of(u"pinned"_s).toStdString();
  const std::size_t change = session().position();

  click(window().tools().reverse());
  EXPECT_EQ(session().position(), 0U);
  click(window().tools().continue_button());
  EXPECT_EQ(session().position(), change);
  EXPECT_TRUE(text_of(u"breakpoints"_s).contains(u"stopped here"_s));
  session().jump(session().branch().length());
  click(window().tools().reverse());
  EXPECT_EQ(session().position(), change);

  click_command(u"breakpoints"_s, "delete");
  EXPECT_TRUE(session().interpreter().breakpoints().empty());
}

TEST_F(Workspace, PinningAnInspectorRowShowsTheSameValueAsTheRow) {
  run({"until leader != none", "put a 1", "settle"});
  shell().raise_panel(u"inspector"_s);
  user_.settle();
  QTreeView* tree = shell().inspector()->tree();
  int pinned = 0;
  for (QModelIndex row = tree->model()->index(0, 0); row.isValid(); row = tree->indexBelow(row)) {
    const InspectorNode node = shell().inspector()->model()->node_at(row);
    if (node.expression.empty()) continue;
    tree->scrollTo(row);
    open_context_menu(tree->viewport(), tree->visualRect(row).center());
    user_.choose(u"Pin"_s);
    const auto pins = pinned_values(session().interpreter(), user_.world());
    ASSERT_EQ(std::ssize(pins), ++pinned) << node.expression;
    if (node.value.find_first_not_of("-0123456789n") != std::string::npos) continue;
    EXPECT_EQ(pins.back().after, node.value) << node.expression;
  }
  EXPECT_GE(pinned, 10);
}

TEST_F(Workspace, TheGranularityMenuChangesHowFarStepGoes) {
  run({"until leader != none", "settle", "put a 1 &"});
  const std::size_t start = session().position();
  EXPECT_EQ(window().tools().granularity()->text(), u"by event"_s);
  click(window().tools().granularity());
  user_.choose(u"Phase"_s);
  click(window().tools().step());
  EXPECT_EQ(session().position(), start + 1);
  click(window().tools().granularity());
  user_.choose(u"Event"_s);
  EXPECT_EQ(window().tools().granularity()->text(), u"by event"_s);
  for (int i = 0; i < 3; ++i) click(window().tools().step());
  EXPECT_GT(session().position(), start + 4);
}

TEST_F(Workspace, SearchJumpsToACrashInBothAShortAndALongRun) {
  run({"until leader != none", "crash n2"});
  const std::size_t crash = session().position();
  for (const char* more : {"step 20", "step 3000"}) {
    session().jump(session().branch().length());
    run({more});
    click(window().tools().search());
    user_.type(u"crash n2"_s);
    if (session().position() != crash) user_.press(Qt::Key_Return);
    EXPECT_EQ(session().position(), crash) << more;
  }
}

TEST_F(Workspace, TheServerLogOpensOnRequest) {
  run({"until leader != none"});
  click(card(u"server-log"_s).tab(u"server-log"_s));
  EXPECT_TRUE(text_of(u"server-log"_s).contains(u"became leader at term"_s))
      << text_of(u"server-log"_s).toStdString();
}

// -- regressions

TEST_F(Workspace, TheWhyButtonExplainsTheLastStepAndTheSourceLinkOpensTheSourcePanel) {
  run({"until leader != none"});
  click(shell().headline()->why());
  EXPECT_TRUE(shell().why()->isVisible());
  EXPECT_TRUE(text_of(u"why"_s).contains(u"\n1. "_s));
  click(shell().headline()->source());
  EXPECT_TRUE(shell().panel(u"source"_s)->isVisible());
}

TEST_F(Workspace, EveryPanelPaintsWhileItFloats) {
  for (const QString& name : shell().panel_names()) {
    shell().dock_area()->toggle_floating(name);
    user_.settle();
    EXPECT_TRUE(card(name).isWindow() && card(name).updatesEnabled()) << name.toStdString();
    for (const QWidget* part : card(name).findChildren<QWidget*>()) {
      EXPECT_TRUE(!part->isVisible() || part->updatesEnabled()) << name.toStdString();
    }
    shell().dock_area()->close_panel(name);
  }
}

TEST_F(Workspace, NoPanelStaysWhiteInTheDarkTheme) {
  run({"until leader != none", "put a 1"});
  for (const QString& name : shell().panel_names()) {
    shell().raise_panel(name);
    user_.settle();
  }
  choose(u"View"_s, u"Dark"_s);
  for (const QString& name : shell().panel_names()) {
    shell().raise_panel(name);
    user_.settle();
    EXPECT_LT(testing::share_of_white(card(name).grab().toImage()), 0.05) << name.toStdString();
  }
}

TEST_F(Workspace, GoingToAViolationExplainsThatStepAndShowsItsMemberWithoutPinningIt) {
  run({"cluster 3 --bug mvcc_restore_ignores_lone_tombstone", "until leader != none", "put a 1",
       "del a", "settle", "compact 3 --batch-limit 1 --crash n3", "restart n3", "run 2s"});
  ASSERT_TRUE(invariant("WatchResumable").since.has_value());
  const std::size_t step = *invariant("WatchResumable").since;
  click(window().tools().views()->part(0));
  click(window().shell().banner()->to_moment());
  EXPECT_EQ(session().position(), step);
  EXPECT_EQ(session().cursor_narration().position, step);
  EXPECT_EQ(session().view_members().member_for(MemberTopic::Store), 3U);
  EXPECT_EQ(session().pinned_member(), 0U);
}

TEST(LabFocus, ALabThatWasOpenedBeforeTheWindowShowsItsView) {
  testing::application();
  Session session;
  ASSERT_TRUE(session.open(u"13"_s));
  session.lab_player().continue_lab();
  MainWindow window(&session, Theme());
  window.show_view(WindowView::Overview);
  window.show();
  testing::WindowDriver::settle();
  EXPECT_TRUE(window.shell().panel(u"revisions"_s)->isVisible());
}

// -- whole sessions, by mouse and forms alone

TEST_F(Workspace, AWorkloadACrashDuringCompactionAndARewindCanAllBeDoneFromTheGui) {
  choose(u"File"_s, u"New cluster with options"_s);
  set(u"size"_s, u"5"_s);
  submit();
  request(u"Sample workload"_s);
  submit();
  const std::uint32_t leader = session().shown_member();
  EXPECT_EQ(member(leader).watches.watchers().size(), 50U);

  open_context_menu(u"watchers"_s, Ref::Kind::Watcher);
  user_.choose(u"victim"_s);
  run({"expect victims == 1"});
  EXPECT_TRUE(text_of(u"watchers"_s).contains(u"victim"_s));

  ++actions_;
  ASSERT_FALSE(view(u"interval-tree"_s).picture().fields.empty());
  user_.click_at(
      in_window(u"interval-tree"_s, view(u"interval-tree"_s).picture().fields.front().area));
  const std::size_t before_lookup = session().position();
  QTest::keyClicks(view(u"interval-tree"_s).field_editor(), u"/registry/pods/zebra"_s);
  EXPECT_TRUE(q(view(u"interval-tree"_s).picture().subtitle).contains(u"zebra"_s));
  EXPECT_EQ(session().position(), before_lookup);

  const QString follower = leader == 5 ? u"n4"_s : u"n5"_s;
  open_form(u"partition"_s);
  set(u"first"_s, u"n"_s + q(leader));
  set(u"first"_s, follower);
  submit();
  EXPECT_TRUE(text_of(u"cluster"_s).contains(u"partitioned"_s));

  open_form(u"compact"_s);
  set(u"batch"_s, u"10"_s);
  set(u"point"_s, u"compactAfterCommitBatch"_s);
  submit();
  ASSERT_FALSE(user_.world().member(leader).up());
  click_command(u"cluster"_s, "restart");
  EXPECT_TRUE(user_.world().member(leader).up());

  session().narrator().set_detail(StepGranularity::Engineer);
  click(window().tools().back());
  EXPECT_FALSE(user_.world().member(leader).up());
  click(window().tools().reverse());
  EXPECT_EQ(session().position(), 0U);
  RecordProperty("actions", actions_);
}

// etcd #19179: a compaction that resumes after a crash drops a tombstone that a watcher still needs.
TEST_F(Workspace, ReproducingTheLostDeleteEventBugTakesAtMostTwentyGuiActions) {
  choose(u"File"_s, u"New cluster with options"_s);
  set(u"size"_s, u"1"_s);
  set(u"bugs"_s, u"mvcc_restore_ignores_lone_tombstone"_s);
  submit();
  open_form(u"put"_s);
  submit();
  request(u"Delete"_s);
  submit();
  open_form(u"compact"_s);
  set(u"batch"_s, u"1"_s);
  set(u"point"_s, u"compactBeforeSetFinishedCompact"_s);
  submit();
  click_command(u"cluster"_s, "restart");
  click(window().tools().continue_button());
  open_form(u"watch"_s);
  set(u"revision"_s, u"3"_s);
  submit();

  EXPECT_LE(actions_, 20);
  RecordProperty("actions", actions_);
  EXPECT_TRUE(shell().banner()->isVisible());
  EXPECT_EQ(invariant("WatchResumable").state, CheckStatus::State::Broken);
  run({"run 1s", "expect not w1.canceled and w1.events == 0"});
}

}  // namespace
}  // namespace orrery::gui
