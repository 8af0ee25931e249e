// Simulates a user with a mouse and a keyboard. Every action is a real event, and is counted.
//   used by: tests/gui    uses: MainWindow, QtTest
//   ideas:   clicks go to places of the window, so that what is covered or clipped can't be clicked. ORRERY_PICTURES
//            names a folder that keeps a picture of the window after each act.
#pragma once

#include <memory>

#include <QMenu>
#include <QScrollArea>
#include <QWindow>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/pages/violation_banner.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/qt/window/main_window.h"
#include "tests/gui/application.h"

namespace orrery::gui::testing {

inline double share_of_white(const QImage& image) {
  int white = 0;
  for (int y = 0; y < image.height(); ++y) {
    for (int x = 0; x < image.width(); ++x) white += qGray(image.pixel(x, y)) > 245 ? 1 : 0;
  }
  return static_cast<double>(white) / (image.width() * image.height());
}

class WindowDriver {
 public:
  explicit WindowDriver(QSize size = QSize(1280, 800)) {
    application();
    session_ = std::make_unique<Session>();
    window_ = std::make_unique<MainWindow>(session_.get(), Theme());
    window_->resize(size);
    window_->show();
    window_->activateWindow();
    settle();
    // Without a place of the pointer's, a menu takes every click for the end of the one that has opened it.
    QTest::mouseMove(window_->windowHandle(), QPoint(1, 1));
    settle();
  }

  Session& session() { return *session_; }
  MainWindow& window() { return *window_; }
  const sim::World& world() const { return session_->world(); }
  int acts() const { return acts_; }
  QString sentence() { return window_->shell().headline()->sentence(); }

  static void settle() {
    for (int i = 0; i < 6; ++i) QCoreApplication::processEvents();
  }

  void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
    // A window manager does this when a dialog closes. Shortcuts work only in the active window.
    if (QApplication::activeWindow() == nullptr) window_->activateWindow(), settle();
    QWidget* focus = QApplication::activePopupWidget();
    if (focus == nullptr) focus = QApplication::focusWidget();
    QTest::keyClick(focus != nullptr ? focus : window_.get(), key, modifiers);
    end_act();
  }

  // Into whatever has the keyboard, and Enter.
  void type(const QString& text) {
    QTest::keyClicks(QApplication::focusWidget(), text);
    press(Qt::Key_Return);
  }

  // Types a command wherever the focus is, which sends it to the console.
  void enter(const QString& line) {
    for (const QChar letter : line) QTest::keyClicks(QApplication::focusWidget(), QString(letter));
    press(Qt::Key_Return);
  }

  // Picks a choice of the lab's question, from 1, by keyboard.
  void answer(std::uint32_t choice) {
    window_->guide().proof().finish();  // the steps that lead to the question
    settle();
    ASSERT_TRUE(window_->guide().question()->has_keyboard());
    for (std::uint32_t i = 0; i < choice; ++i)
      QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
    press(Qt::Key_Return);
  }

  // Runs the menu item that begins with these words.
  void run_menu_item(const QString& text) {
    const auto& all = window_->menus().commands();
    const auto found = std::ranges::find_if(
        all, [&](const QAction* one) { return plain_label(one).startsWith(text); });
    ASSERT_NE(found, all.end()) << text.toStdString();
    window_->menus().refresh();
    (*found)->trigger();
    end_act();
  }

  // Clicks an item of the cluster view, and then one of its actions.
  void act_in_cluster(const Ref& ref, const QString& action) {
    click_in_cluster(ref);
    choose(action);
  }

  void click_at(QPoint place, Qt::MouseButton button = Qt::LeftButton) {
    ASSERT_TRUE(window_->rect().contains(place)) << place.x() << "," << place.y();
    QTest::mouseClick(window_->windowHandle(), button, Qt::NoModifier, place);
    end_act();
  }

  // Scrolls to the widget first, as a user would.
  void click(QWidget* widget) {
    for (QWidget* in = widget->parentWidget(); in != nullptr; in = in->parentWidget()) {
      if (auto* area = qobject_cast<QScrollArea*>(in)) area->ensureWidgetVisible(widget);
    }
    click(static_cast<const QWidget*>(widget));
  }

  void click(const QWidget* widget) {
    const QPoint place = widget->mapTo(window_.get(), widget->rect().center());
    const QWidget* hit = window_->childAt(place);
    ASSERT_TRUE(hit != nullptr && (hit == widget || widget->isAncestorOf(hit)))
        << widget->accessibleName().toStdString() << " is covered or clipped";
    click_at(place);
  }

  // An entry of the menu that is open.
  void choose(const QString& text) {
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr) << "no menu is open for " << text.toStdString();
    for (QAction* action : menu->actions()) {
      if (!action->text().remove(u'&').contains(QString(text).remove(u'&'))) continue;
      QTest::mouseClick(menu, Qt::LeftButton, Qt::NoModifier,
                        menu->actionGeometry(action).center());
      return end_act();
    }
    FAIL() << text.toStdString() << " is not in the menu";
  }

  // An item of the cluster view, by what it stands for.
  void click_in_cluster(const Ref& ref) { click_item(*window_->shell().cluster(), ref); }

  void click_item(PicturePanel& panel, const Ref& ref) {
    for (const Item& item : panel.picture().items) {
      if (item.ref.kind != ref.kind || item.ref.member != ref.member) continue;
      if (ref.number != 0 && item.ref.number != ref.number) continue;
      // What lies in its middle may be another thing's.
      const QPointF place = q(item.area.centre());
      return click_at(panel.viewport()->mapTo(window_.get(), place.toPoint()));
    }
    FAIL() << "the panel does not show the item";
  }

 private:
  void end_act() {
    ++acts_;
    settle();
    const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
    if (folder.isEmpty()) return;
    const char* test = ::testing::UnitTest::GetInstance()->current_test_info()->name();
    window_->grab().save(QStringLiteral("%1/%2-%3.png")
                             .arg(folder, QString::fromLatin1(test))
                             .arg(acts_, 2, 10, QLatin1Char('0')));
  }

  std::unique_ptr<Session> session_;
  std::unique_ptr<MainWindow> window_;
  int acts_ = 0;
};

}  // namespace orrery::gui::testing
