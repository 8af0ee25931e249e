// Tests moving, stacking, floating and closing the Debugger's panels, and restoring the layout.
#include <QSettings>
#include <QTemporaryDir>
#include <gtest/gtest.h>

#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;
using testing::WindowDriver;

// Each panel with where it is seen, or that it has a window of its own.
std::string look_of(MainWindow& window) {
  WindowDriver::settle();
  QStringList out;
  DockArea* dock_area = window.shell().dock_area();
  for (const QString& name : window.shell().panel_names()) {
    const PanelStack* card = dock_area->card_of(name);
    if (card == nullptr) {
      out << name + u": closed"_s;
      continue;
    }
    const QRect at = card->geometry();
    out << u"%1: %2 %3,%4 %5x%6 %7"_s.arg(name, card->isWindow() ? u"window"_s : u"card"_s)
               .arg(at.x())
               .arg(at.y())
               .arg(at.width())
               .arg(at.height())
               .arg(window.shell().panel(name)->isVisible() ? u"seen"_s : u"behind"_s);
  }
  return out.join(u'\n').toStdString();
}

// By the name on its card, to a place in the window.
void drag(MainWindow& window, const QString& panel, QPoint to) {
  const PanelStack* card = window.shell().dock_area()->card_of(panel);
  ASSERT_NE(card, nullptr);
  CardSign* tab = card->tab(panel);
  ASSERT_NE(tab, nullptr) << panel.toStdString();
  QTest::mousePress(tab, Qt::LeftButton, Qt::NoModifier, tab->rect().center());
  for (const QPointF place :
       {QPointF(tab->mapFrom(&window, to)) / 2, QPointF(tab->mapFrom(&window, to))}) {
    QMouseEvent moves(QEvent::MouseMove, place, tab->mapToGlobal(place), Qt::NoButton,
                      Qt::LeftButton, Qt::NoModifier);
    QCoreApplication::sendEvent(tab, &moves);
  }
  QTest::mouseRelease(tab, Qt::LeftButton, Qt::NoModifier, tab->mapFrom(&window, to));
  WindowDriver::settle();
}

QPoint place_in(MainWindow& window, const QString& panel, double across, double down) {
  const PanelStack* card = window.shell().dock_area()->card_of(panel);
  return card->mapTo(&window, QPoint(static_cast<int>(card->width() * across),
                                     static_cast<int>(card->height() * down)));
}

void choose_in_panel_menu(DockArea& dock_area, const QString& panel, const QString& entry) {
  QTest::mouseClick(dock_area.card_of(panel)->menu_button(), Qt::LeftButton);
  auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
  ASSERT_NE(menu, nullptr);
  const QList<QAction*> actions = menu->actions();
  QAction* action = *std::ranges::find(actions, entry, &QAction::text);
  QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(action).center());
}

class SavedLayout : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_.path());
  }

  // Starts the program again.
  std::unique_ptr<MainWindow> start() {
    auto window = std::make_unique<MainWindow>(&session_, Theme());
    window->remember_settings();
    // Some releases of Qt make a window that is found again as small as the screen.
    window->resize(1600, 1000);
    window->show();
    window->show_view(WindowView::Debugger);
    WindowDriver::settle();
    // The cluster is new, so most panels are empty.
    DockArea* dock_area = window->shell().dock_area();
    for (const std::string& name : std::vector(dock_area->placement().absent))
      dock_area->raise_panel(q(name));
    for (const std::string& name : std::vector(dock_area->placement().strips))
      dock_area->raise_panel(q(name));
    WindowDriver::settle();
    return window;
  }

  QTemporaryDir folder_;
  Session session_;
};

TEST_F(SavedLayout, MovedStackedFloatedAndClosedPanelsAreRestoredOnRestart) {
  std::string left;
  {
    auto window = start();
    const std::string untouched = look_of(*window);
    window->shell().raise_panel(u"server-log"_s);
    // Out of its stack, to the right of the interval tree.
    drag(*window, u"server-log"_s, place_in(*window, u"interval-tree"_s, 0.95, 0.6));
    EXPECT_TRUE(window->shell().panel(u"server-log"_s)->isVisible());
    // Onto another card.
    drag(*window, u"pinned"_s, place_in(*window, u"next-steps"_s, 0.5, 0.5));
    DockArea* dock_area = window->shell().dock_area();
    EXPECT_EQ(dock_area->card_of(u"pinned"_s), dock_area->card_of(u"next-steps"_s));
    // Into a window of its own, and one closed.
    window->shell().raise_panel(u"pages"_s);
    choose_in_panel_menu(*dock_area, u"pages"_s, u"Float"_s);
    WindowDriver::settle();
    ASSERT_TRUE(dock_area->card_of(u"pages"_s)->isWindow());
    dock_area->card_of(u"pages"_s)->setGeometry(300, 200, 500, 400);
    window->shell().raise_panel(u"disk"_s);
    choose_in_panel_menu(*dock_area, u"disk"_s, u"Close"_s);
    EXPECT_EQ(dock_area->card_of(u"disk"_s), nullptr);
    left = look_of(*window);
    EXPECT_NE(left, untouched);
    window->close();
  }
  auto again = start();
  EXPECT_EQ(look_of(*again), left);
  // And each goes back to where it had been.
  DockArea* dock_area = again->shell().dock_area();
  QTest::mouseClick(dock_area->card_of(u"pages"_s)->maximize_button(), Qt::LeftButton);
  EXPECT_EQ(dock_area->card_of(u"pages"_s), dock_area->card_of(u"revisions"_s));
  again->shell().raise_panel(u"disk"_s);
  EXPECT_EQ(dock_area->card_of(u"disk"_s), dock_area->card_of(u"revisions"_s));
  again->close();
}

TEST_F(SavedLayout, ACorruptOrObsoleteSavedLayoutFallsBackToTheDefault) {
  std::string untouched;
  {
    auto window = start();
    untouched = look_of(*window);
    window->close();
  }
  const QByteArray of_qt = QMainWindow().saveState();
  for (const QByteArray& state :
       {QByteArray(), QByteArray(1, '\5'), of_qt, QByteArray("{\"panels\":{\"share\":1}}"),
        QByteArray(100'000, '['), QByteArray("\xff\xfe\x00", 3)}) {
    QSettings(u"orrery"_s, u"orrery-gui"_s).remove(u"layouts"_s);
    QSettings(u"orrery"_s, u"orrery-gui"_s).setValue(u"panels"_s, state);
    auto window = start();
    EXPECT_EQ(look_of(*window), untouched) << state.left(40).toHex().toStdString();
    window->close();
  }
}

TEST_F(SavedLayout, ACustomLayoutOfAnEarlierReleaseOpensWithTodaysPanels) {
  const Area old =
      column_of({row_of({stack_of({u"cluster-overview"_s}), stack_of({u"members"_s, u"disk"_s})}),
                 stack_of({u"landmarks"_s}), stack_of({u"console"_s})});
  QSettings(u"orrery"_s, u"orrery-gui"_s).setValue(u"panels"_s, to_bytes({.root = old}));
  const auto window = start();
  WindowShell& shell = window->shell();
  EXPECT_TRUE(shell.cluster()->isVisible() && shell.panel(u"metrics"_s)->isVisible());
  EXPECT_EQ(shell.dock_area()->card_of(u"disk"_s), shell.dock_area()->card_of(u"metrics"_s));
  EXPECT_EQ(stacks_in(shell.dock_area()->plan().root).size(),
            shell.has_place_for(u"scenario"_s) ? 3U : 2U);
}

TEST_F(SavedLayout, APresetOfAnEarlierReleaseOpensAsTheDebuggerLayout) {
  const std::string untouched = look_of(*start());
  const Area old = row_of(
      {stack_of({u"next-steps"_s}),
       column_of({stack_of({u"cluster"_s}), stack_of({u"timeline"_s}), stack_of({u"console"_s})}),
       stack_of({u"auth"_s})});
  QSettings(u"orrery"_s, u"orrery-gui"_s).setValue(u"panels"_s, to_bytes({.root = old}));
  EXPECT_EQ(look_of(*start()), untouched);
}

TEST_F(SavedLayout, EachLayoutKeepsItsOwnChangesUntilItIsReset) {
  {
    const auto window = start();
    window->shell().add_to_layout(u"leases"_s);
    window->show_view(WindowView::Overview);
    window->shell().dock_area()->close_panel(u"messages"_s);
    window->close();
  }
  const auto window = start();
  EXPECT_TRUE(window->shell().panel(u"leases"_s)->isVisible());
  window->show_view(WindowView::Overview);
  EXPECT_FALSE(window->shell().panel(u"messages"_s)->isVisible());
  window->shell().reset_layout();
  EXPECT_TRUE(window->shell().panel(u"messages"_s)->isVisible());
}

TEST_F(SavedLayout, ADraggedSplitterKeepsItsPositionAfterARestart) {
  auto window = start();
  DockArea* dock_area = window->shell().dock_area();
  const int before = dock_area->card_of(u"next-steps"_s)->width();
  const QRect card = dock_area->card_of(u"next-steps"_s)->geometry();
  const QPoint seam(card.right() + 4, card.center().y());
  QTest::mousePress(dock_area, Qt::LeftButton, Qt::NoModifier, seam);
  QTest::mouseMove(dock_area, seam + QPoint(80, 0));
  QMouseEvent moves(QEvent::MouseMove, QPointF(seam + QPoint(80, 0)),
                    dock_area->mapToGlobal(QPointF(seam + QPoint(80, 0))), Qt::NoButton,
                    Qt::LeftButton, Qt::NoModifier);
  QCoreApplication::sendEvent(dock_area, &moves);
  QTest::mouseRelease(dock_area, Qt::LeftButton, Qt::NoModifier, seam + QPoint(80, 0));
  EXPECT_EQ(dock_area->card_of(u"next-steps"_s)->width(), before + 80);
  const std::string left = look_of(*window);
  window->close();
  window.reset();
  auto again = start();
  EXPECT_EQ(look_of(*again), left);
  again->close();
}

// -- every panel

const QStringList kPanels{u"cluster"_s,       u"raft-logs"_s, u"revisions"_s, u"watchers"_s,
                          u"interval-tree"_s, u"key-index"_s, u"frames"_s,    u"old-watch"_s,
                          u"members"_s,       u"leases"_s,    u"auth"_s,      u"clients"_s,
                          u"evidence"_s,      u"disk"_s,      u"pages"_s,     u"next-steps"_s,
                          u"lab"_s,           u"inspector"_s, u"source"_s,    u"checks"_s};

TEST(WindowShell, EveryPanelOpensInEveryLayoutWithRoomToReadIt) {
  WindowDriver driver;
  driver.session().execute(u"until leader != none"_s);
  WindowShell& shell = driver.window().shell();
  for (const QString& name : kPanels) EXPECT_NE(shell.panel(name), nullptr) << name.toStdString();
  for (const LayoutSpec& layout : layouts()) {
    driver.window().show_view(view_of(layout));
    for (const QString& name : shell.panel_names()) {
      SCOPED_TRACE(name.toStdString() + " in " + std::string(layout.name));
      shell.reset_layout();
      shell.add_to_layout(name);
      WindowDriver::settle();
      const QWidget* panel = shell.panel(name);
      EXPECT_TRUE(panel->isVisible());
      EXPECT_GE(panel->width(), 200);
      EXPECT_GE(panel->height(), 56);
    }
  }
  apply_theme(Theme());
}

// -- whose

TEST(Debugger, PerMemberPanelsShowAndNameTheSelectedMember) {
  WindowDriver driver(QSize(1920, 1080));
  driver.session().files().begin_again();
  for (const QString& line :
       {u"until leader != none"_s, u"put hello world1"_s,
        u"watch a --prefix --via n1 --client c2 &"_s, u"watch b --prefix --via n2 --client c3 &"_s,
        u"watch c --prefix --via n3 --client c4 &"_s, u"settle"_s}) {
    ASSERT_TRUE(driver.session().execute(line)) << line.toStdString();
  }
  driver.window().show_view(WindowView::Debugger);
  WindowShell& shell = driver.window().shell();
  std::map<QString, std::set<QString>> labels;
  for (std::uint32_t no = 1; no <= 3; ++no) {
    driver.session().select({.kind = Ref::Kind::Member, .member = no});
    for (const PictureRow& row : picture_rows()) {
      if (!row.of_one) continue;
      const QString name = QString::fromLatin1(row.name);
      shell.raise_panel(name);
      WindowDriver::settle();
      EXPECT_EQ(shell.dock_area()->faces().at(name).link.text, u"n%1, pinned"_s.arg(no));
      auto* panel = qobject_cast<PicturePanel*>(shell.panel(name));
      const QSizeF viewport_size = panel->viewport()->size();
      Scene scene = scene_of(driver.session(), driver.window().theme(), viewport_size,
                             QRectF(QPointF(), viewport_size));
      scene.member = no;
      scene.is_at_rest = panel->is_at_rest();
      driver.session().view_members().offer_member(scene, row.name);
      labels[name].insert(q(panel->picture().text_twin()));
      EXPECT_EQ(panel->picture().text_twin(), row.draw(driver.session(), scene).text_twin())
          << row.name << " of n" << no;
    }
  }
  // The watchers differ from member to member, and so must what is shown of them.
  EXPECT_EQ(labels.at(u"interval-tree"_s).size(), 3U);
  EXPECT_EQ(labels.at(u"frames"_s).size(), 3U);
}

TEST(Debugger, AHiddenPanelIsNotDrawn) {
  testing::application();
  Session session;
  const Theme theme;
  DockArea dock_area(&theme, nullptr);
  std::map<QString, int> drawn;
  for (const QString& name : {u"seen"_s, u"behind"_s, u"closed"_s}) {
    const auto draw = [&drawn, name](const Session&, const Scene&) {
      ++drawn[name];
      return Picture{.size = plain(QSizeF(10, 10))};
    };
    dock_area.add(name,
                  {.title = name, .widget = new PicturePanel(&session, &theme, draw, &dock_area)});
  }
  dock_area.set_plan({.root = stack_of({u"seen"_s, u"behind"_s})});
  dock_area.resize(600, 400);
  dock_area.show();
  for (int i = 0; i < 5; ++i) {
    session.execute(u"step"_s);
    WindowDriver::settle();
  }
  EXPECT_GE(drawn[u"seen"_s], 5);
  EXPECT_EQ(drawn[u"behind"_s], 0);
  EXPECT_EQ(drawn[u"closed"_s], 0);
}

TEST(Debugger, TheActiveTabKeepsAtLeastHalfItsPreferredWidthAtDoubleTextSize) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  driver.window().show_view(WindowView::Debugger);
  driver.window().set_theme(Theme(Theme::Mode::Light, 200));
  WindowDriver::settle();
  for (const QString& name : driver.window().shell().panel_names()) {
    const PanelStack* card = driver.window().shell().dock_area()->card_of(name);
    if (card == nullptr || card->front() != name || card->tab(name) == nullptr) continue;
    const CardSign* tab = card->tab(name);
    if (!tab->isVisible()) continue;  // the timeline has no names
    EXPECT_GE(tab->width(), tab->sizeHint().width() / 2) << name.toStdString();
  }
}

TEST(Debugger, ALabQuestionReopensAClosedLabPanel) {
  WindowDriver driver;
  driver.window().show_view(WindowView::Debugger);
  driver.window().shell().dock_area()->close_panel(u"lab"_s);
  ASSERT_TRUE(driver.session().open_lab(testing::lab_path("01-first-watch")));
  while (!driver.session().lab().waits_for_answer())
    ASSERT_TRUE(driver.session().lab_player().continue_lab());
  WindowDriver::settle();
  EXPECT_TRUE(driver.window().shell().panel(u"lab"_s)->isVisible());
}

}  // namespace
}  // namespace orrery::gui
