// Tests that nothing moves away from under the mouse, no input is lost, and everything follows the theme.
#include <algorithm>

#include <QMenuBar>
#include <QTemporaryDir>
#include <QWheelEvent>

#include "gui/qt/render.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

class Explorer : public WindowDriver {
 public:
  Explorer() {
    window().show_view(WindowView::Overview);
    settle();
  }

  QRect place_of(const QWidget* widget) {
    return {widget->mapTo(&window(), QPoint()), widget->size()};
  }
};

TEST(WindowUsability, SelectingAMemberOrShowingAnErrorDoesNotShiftTheLayout) {
  Explorer explorer;
  const PicturePanel* stage = explorer.window().shell().cluster();
  const QRect before = explorer.place_of(stage);
  const QRect step = explorer.place_of(explorer.window().tools().step());
  explorer.click_in_cluster({.kind = Ref::Kind::Member, .member = 1});
  EXPECT_EQ(explorer.place_of(stage), before);
  explorer.press(Qt::Key_Escape);
  explorer.enter(u"crash n9"_s);
  ASSERT_TRUE(explorer.window().shell().console()->summary().contains(u"n9"_s));
  EXPECT_EQ(explorer.place_of(stage), before);
  EXPECT_EQ(explorer.place_of(explorer.window().tools().step()), step);
}

TEST(WindowUsability, ASavedRunIsListedFirstInTheRecentMenu) {
  Explorer explorer;
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"mine.orrery"_s);
  explorer.session().execute(u"crash n2"_s);
  EXPECT_TRUE(explorer.session().has_unsaved());
  ASSERT_TRUE(explorer.session().execute(u"save "_s + file));
  EXPECT_FALSE(explorer.session().has_unsaved());
  const auto menus = explorer.window().findChildren<QMenu*>();
  const auto recent = std::ranges::find(menus, u"Recent"_s, &QMenu::title);
  ASSERT_NE(recent, menus.end());
  Q_EMIT(*recent)->aboutToShow();
  EXPECT_TRUE((*recent)->actions().front()->text().contains(u"mine.orrery"_s));
}

TEST(WindowUsability, MenusAndSearchFollowTheThemeAtOnce) {
  Explorer explorer;
  for (const Theme::Mode mode : {Theme::Mode::Dark, Theme::Mode::Light}) {
    const Theme theme(mode, 150);
    explorer.window().set_theme(theme);
    WindowDriver::settle();
    const QImage menus = explorer.window().menuBar()->grab().toImage();
    EXPECT_EQ(menus.pixelColor(menus.width() - 4, 4), theme.color(Color::Card));
    const auto* line = explorer.window().tools().search()->findChild<QLineEdit*>();
    EXPECT_EQ(line->palette().color(QPalette::Base), theme.color(Color::Page));
    EXPECT_EQ(line->palette().color(QPalette::Text), theme.color(Color::Text));
    EXPECT_EQ(explorer.window().menuBar()->font().pixelSize(),
              theme.font(Face::Normal).pixelSize());
  }
  apply_theme(Theme());
}

TEST(WindowUsability, F1HelpForTheFocusedPanelIsNotClippedAtAnyTextScale) {
  Explorer explorer;
  for (const int scale : {100, 200}) {
    explorer.window().set_theme(Theme(Theme::Mode::Light, scale));
    WindowDriver::settle();
    explorer.window().shell().cluster()->setFocus();
    explorer.press(Qt::Key_F1);
    ASSERT_TRUE(explorer.window().tour().isVisible()) << scale;
    for (const QLabel* one : explorer.window().tour().findChildren<QLabel*>()) {
      EXPECT_GE(one->height(), one->heightForWidth(one->width())) << one->text().toStdString();
    }
    explorer.press(Qt::Key_Escape);
  }
  apply_theme(Theme());
}

TEST(WindowUsability, PlayingALabForRenderingStopsAtTheRequestedPart) {
  testing::application();
  for (const std::size_t part : {1U, 2U, 4U}) {
    Session session;
    ASSERT_TRUE(session.open_lab(testing::lab_path("01-first-watch")));
    RenderOrder order;
    order.stop = part;
    play_scenario(session, order);
    EXPECT_EQ(session.lab().part() + 1, part);
    EXPECT_FALSE(session.lab().narration_text.isEmpty());
  }
}

// Longer than what is looked at whenever the cursor moves.
TEST(WindowUsability, AViolationIsShownAsSoonAsTheRunOpens) {
  testing::application();
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"long.orrery"_s);
  Session made;
  ASSERT_TRUE(made.open(QStringLiteral(ORRERY_SOURCE_DIR "/labs/museum/A1-lost-delete.crank")));
  while (made.lab_player().continue_lab()) {
  }
  ASSERT_TRUE(made.execute(u"step 4000"_s));
  ASSERT_TRUE(made.execute(u"save "_s + file));
  Explorer explorer;
  ASSERT_TRUE(explorer.window().open(file));
  WindowDriver::settle();
  EXPECT_TRUE(explorer.window().shell().banner()->isVisible());
}

}  // namespace
}  // namespace orrery::gui
