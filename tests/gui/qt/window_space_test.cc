// Tests with real fonts how the window uses its space: empty panels, cut text, forms, the panel menu and the timeline.
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/explainer.h"
#include "platform/sandbox/seccomp_filter.h"
#include "source_dir.h"
#include "tests/gui/cut_text.h"
#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class WindowSpace : public Workspace {
 protected:
  void expect_no_cut_text() {
    for (const LayoutSpec& layout : layouts()) expect_no_cut_text_in(layout);
  }

  void expect_no_cut_text_in(const LayoutSpec& layout) {
    SCOPED_TRACE(layout.name);
    shell().show_layout(layout);
    user_.settle();
    testing::expect_no_cut_text(window());
    ++actions_;
    keep_picture();
  }
};

TEST_F(WindowSpace, NoTextIsCutInAnyLayoutAt1280By800) {
  window().resize(1280, 800);
  expect_no_cut_text();
  run({"until leader != none", "workload --keys=30 --watchers=6", "lease grant 60",
       "put hello world"});
  expect_no_cut_text();
  run({"partition leader", "run 3s", "crash n2", "put hello again &", "run 200ms"});
  expect_no_cut_text();
}

TEST_F(WindowSpace, NoTextIsCutBesideALabsGuide) {
  window().resize(1280, 800);
  ASSERT_TRUE(window().open(u"9"_s));
  user_.settle();
  expect_no_cut_text();
  session().narrator().set_detail(StepGranularity::Engineer);
  run({"cluster 5", "until leader != none", "watch hello &", "settle", "partition n1 n2 n3 | n4 n5",
       "run 3s", "break n1.consistent_index > 1000", "pin n1.consistent_index", "put hello world &",
       "until n1.rev == 2"});
  expect_no_cut_text();
}

TEST_F(WindowSpace, NoTextIsCutBesideWhyOnAStudentsProgram) {
  if (!platform::why_not_sandboxed().empty()) GTEST_SKIP() << platform::why_not_sandboxed();
  window().resize(1280, 800);
  session().set_program_prompt([](const QString& /*program*/) { return true; });
  run({("cluster 3 --program \"python3 " ORRERY_SOURCE_DIR "/labs/28-short-logs/key/node.py\""),
       "until leader != none", "partition leader", "run 1s", "break node.py:101", "continue"});
  session().explainer().open();
  for (const char* layout : {"source", "debugger"})
    expect_no_cut_text_in(*find_layout(layout)->layout);
}

TEST_F(WindowSpace, AnEmptyPanelIsAbsentUntilItHasContentAndThenStays) {
  shell().show_layout(*find_layout("requests")->layout);
  run({"until leader != none", "role add r"});
  ASSERT_TRUE(QTest::qWaitFor([&] { return !view(u"leases"_s).isVisible(); }));
  const int auth = card(u"auth"_s).height();
  run({"lease grant 60"});
  EXPECT_TRUE(QTest::qWaitFor([&] { return view(u"leases"_s).isVisible(); }));
  const int beside_leases = card(u"auth"_s).height();
  EXPECT_LT(beside_leases, auth);
  run({"jump 1"});
  EXPECT_EQ(card(u"auth"_s).height(), beside_leases);
  EXPECT_TRUE(shell().saved_layouts().isEmpty());
}

TEST_F(WindowSpace, ALeaseCoversTheLeastNeededPanelUnlessTheUserHasArrangedTheLayout) {
  shell().show_layout(*find_layout("debugger")->layout);
  run({"until leader != none", "lease grant 60"});
  EXPECT_TRUE(view(u"leases"_s).isVisible());
  keep_picture();
  run({"put a 1"});
  EXPECT_FALSE(view(u"leases"_s).isVisible());
  shell().dock_area()->close_panel(u"next-steps"_s);
  run({"lease grant 60"});
  EXPECT_FALSE(view(u"leases"_s).isVisible());
  EXPECT_EQ(shell().headline()->evidence()->text(), u"Show Leases"_s);
  click(shell().headline()->evidence());
  EXPECT_TRUE(view(u"leases"_s).isVisible());
}

TEST_F(WindowSpace, APinnedMemberStaysAndTheHeadlinesMemberIsOneClickAway) {
  shell().show_layout(*find_layout("storage")->layout);
  run({"until leader != none"});
  session().select({.kind = Ref::Kind::Member, .member = 1});
  run({"crash n2"});
  EXPECT_EQ(view(u"disk"_s).member(), 1U);
  EXPECT_EQ(shell().headline()->evidence()->text(), u"Show n2"_s);
  click(shell().headline()->evidence());
  EXPECT_EQ(view(u"disk"_s).member(), 2U);
}

TEST_F(WindowSpace, NoChoiceSquashesAForm) {
  run({"until leader != none"});
  request(u"Maintenance"_s);
  auto* operation = form()->findChild<QComboBox*>();
  for (int i = 0; i < operation->count(); ++i) {
    operation->setCurrentIndex(i);
    user_.settle();
    EXPECT_GE(operation->height(), operation->sizeHint().height())
        << operation->currentText().toStdString();
  }
}

TEST_F(WindowSpace, ThePanelMenuGroupsEveryPanelThatAppliesToEtcd) {
  QMenu menu;
  QStringList missing = shell().panel_names();
  shell().fill_panel_menu(menu, [&](const QString& panel) { missing.removeOne(panel); });
  for (const QMenu* group : menu.findChildren<QMenu*>()) {
    EXPECT_LE(group->actions().size(), 7);
    for (QAction* action : group->actions()) action->trigger();
  }
  EXPECT_EQ(missing.join(u' ').toStdString(), "event lab outcomes previews programs why");
}

TEST_F(WindowSpace, TheTimelineShowsTheMarksAndViolationsOfItsBranch) {
  const auto has = [&](const char* name) {
    return q(shell().timeline()->landmarks()->picture().text_twin()).contains(q(name));
  };
  run({"until leader != none", "settle", "mark early", "put a 1"});
  run({"mark late"});
  EXPECT_TRUE(has(": early") && has(": late"));
  run({"back 5", "put b 2"});
  EXPECT_TRUE(has(": early") && !has(": late") && !has("Invariant violated"));
  run({"counterexample commit_own_term off"});
  session().jump(session().branch().length());
  EXPECT_TRUE(QTest::qWaitFor([&] { return has("Invariant violated at step"); }));
}

TEST_F(WindowSpace, SourceNumbersTheLineThatTheHeadlineLinksTo) {
  shell().show_layout(*find_layout("source")->layout);
  run({"until leader != none", "put a 1", "put a 2", "compact 3 &"});
  for (int i = 0; i < 70; ++i) {
    run({"step"});
    const QString link = q(session().narrator().headline_source().text);
    if (link.isEmpty()) continue;
    shell().show_source(link);
    EXPECT_GT(std::ranges::count(view(u"source"_s).picture().shapes,
                                 link.section(u':', -1).toStdString(), &Shape::text),
              0)
        << link.toStdString();
  }
}

}  // namespace
}  // namespace orrery::gui
