// Completes lab 9 at 1280x800 by mouse alone and by keyboard alone, and checks after every action that the goal is on
// screen. Under tests/gui/under_xvfb the input comes from xdotool through the X server.
#include <QContextMenuEvent>
#include <QProcess>
#include <QToolButton>
#include <QUrl>
#include <gtest/gtest.h>

#include "gui/qt/pages/form_dialog.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class WholeLab : public ::testing::Test {
 protected:
  void SetUp() override {
    user_.window().move(0, 0);
    ASSERT_TRUE(!is_real() || QTest::qWaitForWindowActive(&user_.window()));
  }

  static bool is_real() { return QGuiApplication::platformName() == u"xcb"_s; }
  const OpenLab& lab() { return user_.session().lab(); }
  Guide& guide() { return user_.window().guide(); }
  bool is_done() { return lab().task && lab().task->state == TaskState::State::Done; }

  static void xdotool(const QStringList& arguments) {
    ASSERT_EQ(QProcess::execute(u"xdotool"_s, arguments), 0);
    QGuiApplication::sync();
    QTest::qWait(60);
  }

  void expect_goal_on_screen() {
    user_.settle();
    ++actions_;
    const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
    if (!folder.isEmpty()) user_.window().grab().save(u"%1/lab-%2.png"_s.arg(folder, q(actions_)));
    if (!lab().task || guide().proof().is_playing() || user_.window().view() == WindowView::Result)
      return;
    const LabText* text = guide().goal()->text();
    EXPECT_EQ(text->source_text(), lab().given);
    // A goal that has been reached gives its room to the closing text and the verdict.
    if (is_done() &&
        !(guide().task()->visibleRegion().isEmpty() && guide().verdict().visibleRegion().isEmpty()))
      return;
    EXPECT_EQ(text->visibleRegion().boundingRect(), text->rect()) << "action " << actions_;
  }

  // -- the mouse

  void click(QWidget* widget, QPoint place) {
    if (is_real()) {
      const QPoint at = widget->mapToGlobal(place);
      xdotool({u"mousemove"_s, q(at.x()), q(at.y()), u"click"_s, u"1"_s});
      QTest::qWait(QApplication::doubleClickInterval());
    } else if (qobject_cast<QMenu*>(widget) != nullptr) {
      QTest::mouseClick(widget, Qt::LeftButton, {}, place);
    } else {
      QTest::mouseClick(widget->window()->windowHandle(), Qt::LeftButton, {},
                        widget->mapTo(widget->window(), place));
    }
    expect_goal_on_screen();
  }

  void click(QWidget* widget) {
    ASSERT_NE(widget, nullptr);
    // What the wheel would do.
    for (QWidget* in = widget->parentWidget(); in != nullptr; in = in->parentWidget()) {
      if (auto* area = qobject_cast<QScrollArea*>(in)) area->ensureWidgetVisible(widget);
    }
    click(widget, widget->rect().center());
  }

  void choose(const QString& label) {
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    for (QAction* action : menu->actions()) {
      if (action->text().startsWith(label))
        return click(menu, menu->actionGeometry(action).center());
    }
    FAIL() << label.toStdString() << " is not in the menu";
  }

  // Asks for all hints, clicks a command in them, and then the console's Run button.
  void run_link(const QString& command) {
    while (guide().hints()->next()->isVisible() && lab().hints.size() < 3) {
      const std::size_t shown = lab().hints.size();
      click(guide().hints()->next());
      ASSERT_GT(lab().hints.size(), shown);
    }
    auto* text = dynamic_cast<LabText*>(guide().hints()->findChild<QLabel*>());
    ASSERT_NE(text, nullptr);
    QString hovered;
    const QObject listener;
    QObject::connect(text, &QLabel::linkHovered, &listener, [&](const QString& link) {
      hovered = QUrl::fromPercentEncoding(link.toLatin1());
    });
    for (QPoint at(0, 9); at.y() < text->height();
         at = at.x() > text->width() ? QPoint(0, at.y() + 9) : at + QPoint(6, 0)) {
      QMouseEvent moves(QEvent::MouseMove, at, text->mapToGlobal(at), Qt::NoButton, {}, {});
      QCoreApplication::sendEvent(text, &moves);
      if (hovered != command) continue;
      for (QWidget* in = text->parentWidget(); in != nullptr; in = in->parentWidget()) {
        auto* area = qobject_cast<QScrollArea*>(in);
        if (area != nullptr) area->ensureVisible(0, text->mapTo(area->widget(), at).y());
      }
      click(text, at + QPoint(2, 0));
      ASSERT_EQ(user_.window().shell().console()->line()->text(), command);
      return click(user_.window().shell().console()->run_button());
    }
    FAIL() << "the hints have no link " << command.toStdString();
  }

  FormDialog* form() {
    for (QDialog* dialog : user_.window().findChildren<QDialog*>()) {
      if (dialog->isVisible()) return dynamic_cast<FormDialog*>(dialog);
    }
    return nullptr;
  }

  void spin_revision(const QString& direction, int times) {
    ASSERT_NE(form(), nullptr);
    for (QToolButton* button :
         form()->findChild<QLineEdit*>(u"revision"_s)->findChildren<QToolButton*>()) {
      if (button->defaultAction()->text() != direction) continue;
      for (int i = 0; i < times; ++i) click(button);
    }
  }

  void watch_by_form(int revision) {
    click(user_.window().tools().request());
    choose(u"Watch"_s);
    ASSERT_NO_FATAL_FAILURE(spin_revision(u"Increase"_s, revision));
    click(form()->submit_button());
  }

  // Right-clicks the first client's watcher in Watcher groups, and chooses an action.
  void act_on_watcher(const QString& label) {
    auto* panel = qobject_cast<PicturePanel*>(user_.window().shell().panel(u"watchers"_s));
    ASSERT_TRUE(panel != nullptr && panel->isVisible());
    const auto& items = panel->picture().items;
    const auto found = std::ranges::find_if(items, [](const Item& item) {
      return item.ref.kind == Ref::Kind::Watcher && item.ref.text == "s1/0";
    });
    ASSERT_NE(found, items.end());
    const QPoint place = q(found->area.centre()).toPoint();
    const QPoint at = panel->viewport()->mapToGlobal(place);
    if (is_real()) {
      xdotool({u"mousemove"_s, q(at.x()), q(at.y()), u"click"_s, u"3"_s});
    } else {
      QContextMenuEvent event(QContextMenuEvent::Mouse, place, at);
      QCoreApplication::sendEvent(panel->viewport(), &event);
    }
    expect_goal_on_screen();
    choose(label);
  }

  void click_to_task() {
    for (int i = 0; i < 12 && (!lab().task || is_done() || guide().proof().is_playing()); ++i) {
      const bool asks = lab().waits_for_answer() && !guide().proof().is_playing();
      click(asks ? static_cast<QWidget*>(guide().question()->choices()[lab().question->right - 1])
                 : guide().continue_button());
    }
    ASSERT_TRUE(lab().task);
  }

  // -- the keyboard

  void press(const char* name, Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
    is_real() ? xdotool({u"key"_s, q(name)}) : user_.press(key, modifiers);
    expect_goal_on_screen();
  }

  void enter(const char* line) {
    if (is_real()) {
      xdotool({u"type"_s, u"--"_s, q(line)});
      xdotool({u"key"_s, u"Return"_s});
    } else {
      user_.enter(q(line));
    }
    expect_goal_on_screen();
    EXPECT_EQ(user_.session().error_message().toStdString(), "") << line;
  }

  void press_to_task() {
    for (int i = 0; i < 12 && (!lab().task || is_done() || guide().proof().is_playing()); ++i) {
      if (!lab().waits_for_answer() || guide().proof().is_playing()) {
        press("ctrl+Return", Qt::Key_Return, Qt::ControlModifier);
        continue;
      }
      for (std::uint32_t n = lab().question->right; n > 0; --n) press("Down", Qt::Key_Down);
      press("Return", Qt::Key_Return);
    }
    ASSERT_TRUE(lab().task);
  }

  void expect_full_points() {
    EXPECT_EQ(user_.window().view(), WindowView::Result);
    EXPECT_EQ(lab().done, std::vector<bool>(4, true));
    EXPECT_EQ(lab().right, 3U);
    std::cout << "lab 9 took " << actions_ << " actions\n";
  }

  testing::WindowDriver user_;
  int actions_ = 0;
};

TEST_F(WholeLab, Lab9IsCompletedByMouseAlone) {
  user_.window().start().show_labs(true);
  testing::WindowDriver::settle();
  const auto& cards = user_.window().start().labs();
  click(*std::ranges::find(cards, 9, [](const LabCard* card) { return card->content().number; }));
  ASSERT_NO_FATAL_FAILURE(click_to_task());
  ASSERT_NO_FATAL_FAILURE(watch_by_form(3));
  for (int i = 0; i < 20 && !is_done(); ++i) click(user_.window().tools().step());
  ASSERT_TRUE(is_done());

  ASSERT_NO_FATAL_FAILURE(click_to_task());
  ASSERT_NO_FATAL_FAILURE(act_on_watcher(u"Stall c2's process"_s));
  run_link(u"repeat 200 put k %"_s);
  ASSERT_TRUE(is_done());

  ASSERT_NO_FATAL_FAILURE(click_to_task());
  click(user_.window().tools().form_button(u"compact"_s));
  click(form()->submit_button());
  ASSERT_NO_FATAL_FAILURE(act_on_watcher(u"c2 reads again"_s));
  click(user_.window().tools().continue_button());
  ASSERT_TRUE(QTest::qWaitFor([&] { return is_done(); }, 60'000));

  ASSERT_NO_FATAL_FAILURE(click_to_task());
  click(user_.window().tools().form_button(u"compact"_s));
  ASSERT_NO_FATAL_FAILURE(spin_revision(u"Decrease"_s, 29));
  click(form()->submit_button());
  for (const char* command : {"resume stuck", "resume frozen", "run 2s"}) run_link(q(command));
  ASSERT_TRUE(is_done());
  click(guide().continue_button());
  expect_full_points();
}

TEST_F(WholeLab, Lab9IsCompletedByKeyboardAlone) {
  press("9", Qt::Key_9);
  for (const auto& lines : std::vector<std::vector<const char*>>{
           {"watch k --rev=3", "run 1s"},
           {"pause slow", "repeat 200 put k %"},
           {"compact 190", "resume slow", "run 2s"},
           {"compact 180", "resume stuck", "resume frozen", "run 2s"}}) {
    ASSERT_NO_FATAL_FAILURE(press_to_task());
    for (const char* line : lines) enter(line);
    ASSERT_TRUE(is_done()) << "part " << lab().part() + 1;
  }
  press("ctrl+Return", Qt::Key_Return, Qt::ControlModifier);
  expect_full_points();
}

}  // namespace
}  // namespace orrery::gui
