// Clicks every menu item and every button of the real window, in both themes, on a fresh and on a large cluster.
#include <QClipboard>
#include <QMenuBar>
#include <QTemporaryDir>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/pages/form_dialog.h"
#include "script/console/syntax/parser.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

// The words of the entries that lead to it, from the bar on.
using EntryPath = QStringList;

// An entry gets its access letter when its menu first opens.
QString label_of(const QAction* entry) {
  return entry->text().remove(u'&');
}

void gather_entries(const QList<QAction*>& entries, const EntryPath& before,
                    std::vector<EntryPath>& out) {
  for (const QAction* entry : entries) {
    if (entry->isSeparator() || !entry->isEnabled()) continue;
    const EntryPath path = before + EntryPath{label_of(entry)};
    if (entry->menu() == nullptr) {
      out.push_back(path);
      continue;
    }
    Q_EMIT entry->menu()->aboutToShow();
    gather_entries(entry->menu()->actions(), path, out);
  }
}

// Leaves an empty cluster.
void close_all_runs(Session& session) {
  for (const OpenRun& run : session.switcher().open_runs())
    session.switcher().close_run(run.id, Unsaved::Discard);
}

class MenuEntries : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    QApplication::setQuitOnLastWindowClosed(false);
    driver_ = std::make_unique<WindowDriver>();
    ASSERT_TRUE(QDir::setCurrent(folder_.path()));
  }

  void TearDown() override {
    driver_->session().execute(u"listen close"_s);
    QDir::setCurrent(before_);  // labs are looked for from there
    apply_theme(Theme());
  }

  void close_everything() {
    while (QWidget* popup = QApplication::activePopupWidget()) popup->close();
    MainWindow& window = driver_->window();
    for (QDialog* dialog : window.findChildren<QDialog*>()) dialog->close();
    if (window.tour().isVisible()) window.tour().end();
    window.player().stop();
    window.player().set_speed(kNormalPlaySpeed);
  }

  // Starts from a view and a theme that the entry can change.
  void begin_again(WindowView view, Theme::Mode mode) {
    close_everything();
    MainWindow& window = driver_->window();
    close_all_runs(driver_->session());
    driver_->session().execute(u"until leader != none within 5s"_s);
    driver_->session().execute(u"put hello world1 &"_s);
    window.show();
    window.activateWindow();
    if (window.theme().mode() != mode) window.set_theme(Theme(mode));
    window.show_view(view);
    window.shell().reset_layout();
    WindowDriver::settle();
  }

  // Whatever an entry could change.
  QString look() {
    MainWindow& window = driver_->window();
    Session& session = driver_->session();
    QStringList out{window.isVisible() ? u"open"_s : u"closed"_s,
                    q(static_cast<int>(window.view())),
                    q(static_cast<int>(window.theme().mode())),
                    q(window.theme().scale()),
                    q(window.player().speed()),
                    q(static_cast<int>(window.player().is_playing())),
                    q(session.console().size()),
                    q(session.position()),
                    q(static_cast<int>(session.narrator().has_pinned_base())),
                    q(static_cast<int>(session.detail())),
                    window.notices().text(),
                    window.tour().isVisible() ? u"tour"_s : QString(),
                    QApplication::clipboard()->text().left(40)};
    const QWidget* focus = QApplication::focusWidget();
    out << (focus == nullptr ? QString() : focus->accessibleName() + focus->objectName());
    for (const QDialog* dialog : window.findChildren<QDialog*>()) {
      if (dialog->isVisible()) out << dialog->windowTitle() << u"dialog"_s;
    }
    for (const QString& name : window.shell().panel_names()) {
      if (window.shell().panel(name)->isVisible()) out << name;
    }
    out << q(session.runs()) << q(QApplication::activePopupWidget() == nullptr ? 0 : 1);
    return out.join(u'|');
  }

  // False = it can't be reached by clicks.
  bool click_through(const EntryPath& path) {
    const QMenuBar* bar = driver_->window().menuBar();
    const auto named = [](const QList<QAction*>& entries, const QString& label) -> QAction* {
      const auto at = std::ranges::find(entries, label, label_of);
      return at == entries.end() ? nullptr : *at;
    };
    QAction* entry = named(bar->actions(), path.front());
    driver_->click_at(bar->mapTo(&driver_->window(), bar->actionGeometry(entry).center()));
    for (const QString& label : path.mid(1)) {
      QMenu* menu = entry->menu();
      if (!QTest::qWaitFor([menu] { return QApplication::activePopupWidget() == menu; }, 2'000)) {
        return false;
      }
      entry = named(menu->actions(), label);
      if (entry == nullptr) return false;
      const QPoint place = menu->actionGeometry(entry).center();
      if (!menu->rect().contains(place)) return false;
      QTest::mouseClick(menu, Qt::LeftButton, Qt::NoModifier, place);
    }
    WindowDriver::settle();
    return true;
  }

  // Advances to the student's first task, and then one more step.
  static void go_to_task(Session& session) {
    for (int i = 0; i < 20 && !session.lab().task; ++i) {
      if (session.lab().waits_for_answer())
        session.lab_player().answer_lab(session.lab().question->right);
      session.lab_player().continue_lab();
    }
    session.execute(u"step"_s);
    WindowDriver::settle();
  }

  // In one of two surroundings, since "Dark" does nothing in the dark.
  bool does_something(const EntryPath& path) {
    struct Surroundings {
      WindowView view;
      Theme::Mode mode;
    };
    for (const auto& [view, mode] : {Surroundings{WindowView::Debugger, Theme::Mode::Light},
                                     Surroundings{WindowView::Storage, Theme::Mode::Dark}}) {
      begin_again(view, mode);
      const bool is_of_a_part = path.back().contains(u"part"_s);
      if (is_of_a_part || path.back().contains(u"the lab"_s)) {
        EXPECT_TRUE(driver_->window().open(testing::lab_path("01-first-watch")));
        WindowDriver::settle();
      }
      if (is_of_a_part) go_to_task(driver_->session());
      const QString before = look();
      if (!click_through(path)) return false;
      if (look() != before) return true;
    }
    return false;
  }

  QString before_ = QDir::currentPath();
  QTemporaryDir folder_;
  std::unique_ptr<WindowDriver> driver_;
};

TEST_F(MenuEntries, ClickingEachEntryHasAVisibleEffect) {
  begin_again(WindowView::Overview, Theme::Mode::Light);
  ASSERT_TRUE(driver_->window().open(testing::lab_path("01-first-watch")));  // for its commands
  std::vector<EntryPath> all;
  driver_->window().menus().refresh();
  gather_entries(driver_->window().menuBar()->actions(), {}, all);
  EXPECT_GT(all.size(), 100U);
  // These need something that moves, a changed layout or a second run, and have tests of their own.
  // Only a lab offers its guide, and it shows the guide already.
  const QStringList unseen{u"Reduce motion"_s, u"Animate messages"_s, u"Lab guide"_s,
                           u"Reset this layout"_s, u"Next open run"_s};
  for (const EntryPath& path : all) {
    if (unseen.contains(path.back())) continue;
    EXPECT_TRUE(does_something(path)) << path.join(u" > "_s).toStdString();
  }
}

// In the dark theme, which also shows what a control leaves unstyled. The parameter asks for a large cluster.
class EveryControl : public MenuEntries, public ::testing::WithParamInterface<bool> {
 protected:
  // Returns to the same step of the same run, in the default layout.
  void reset() {
    close_everything();
    MainWindow& window = driver_->window();
    Session& session = driver_->session();
    if (run_ != session.runs()) {
      close_all_runs(session);
      if (GetParam()) {
        for (const char* line :
             {"cluster 5", "until leader != none", "workload", "break key none", "pin leader"}) {
          ASSERT_TRUE(session.execute(q(line))) << line;
        }
      }
      run_ = session.runs();
      start_ = session.position();
    }
    session.execute(u"switch main"_s);
    session.jump(start_);
    window.show();
    window.activateWindow();
    if (window.theme().mode() != Theme::Mode::Dark || window.theme().scale() != 100) {
      window.set_theme(Theme(Theme::Mode::Dark));
    }
    window.show_view(WindowView::Debugger);
    window.shell().reset_layout();
    window.shell().console()->show_transcript(false);
    WindowDriver::settle();
  }

  // Submits a form that the control has opened, and checks the command that it ran.
  void expect_no_error(const QString& control) {
    for (QDialog* dialog : driver_->window().findChildren<QDialog*>()) {
      auto* form = dynamic_cast<FormDialog*>(dialog);
      if (form == nullptr || !form->isVisible()) continue;
      QTest::mouseClick(form->submit_button(), Qt::LeftButton);
    }
    WindowDriver::settle();
    const Session& session = driver_->session();
    const auto command = script::parse_command_text("", session.typed().back().toStdString());
    EXPECT_TRUE(command) << control.toStdString() << ": " << command.error().detail;
    // A control may fail because of the cluster's state, but never because its command is malformed.
    EXPECT_FALSE(session.error_message().contains(
        QRegularExpression(u"overflow|too large|^expected|unknown"_s)))
        << control.toStdString() << ": " << session.error_message().toStdString();
    const bool is_dark = driver_->window().theme().mode() == Theme::Mode::Dark;
    if (!is_dark || !driver_->window().isVisible()) return;
    EXPECT_LT(testing::share_of_white(driver_->window().grab().toImage()), 0.02)
        << control.toStdString();
  }

  std::vector<QAbstractButton*> visible_buttons() {
    std::vector<QAbstractButton*> out;
    for (QAbstractButton* button : driver_->window().findChildren<QAbstractButton*>()) {
      if (!button->visibleRegion().isEmpty()) out.push_back(button);
    }
    return out;
  }

  std::optional<std::uint64_t> run_;
  std::size_t start_ = 0;
};

TEST_P(EveryControl, MenuItemsRunWellFormedCommandsAndTheDarkThemeStaysDark) {
  reset();
  std::vector<EntryPath> all;
  driver_->window().menus().refresh();
  gather_entries(driver_->window().menuBar()->actions(), {}, all);
  for (const EntryPath& path : all) {
    // The language's own commands are covered by the test above; they do not depend on the cluster.
    if (path.contains(u"All commands"_s)) continue;
    reset();
    ASSERT_TRUE(click_through(path)) << path.join(u" > "_s).toStdString();
    expect_no_error(path.join(u" > "_s));
  }
}

TEST_P(EveryControl, ButtonsAndTheirMenusRunWellFormedCommandsAndTheDarkThemeStaysDark) {
  reset();
  const std::size_t count = visible_buttons().size();
  EXPECT_GE(count, 35U);
  for (std::size_t i = 0; i < count; ++i) {
    qsizetype entries = 1;
    for (qsizetype entry = 0; entry < entries; ++entry) {
      reset();
      const std::vector<QAbstractButton*> buttons = visible_buttons();
      if (i >= buttons.size()) break;
      const QString name = buttons[i]->accessibleName();
      driver_->click(buttons[i]);
      if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
        entries = menu->actions().size();
        QTest::mouseClick(menu, Qt::LeftButton, {},
                          menu->actionGeometry(menu->actions()[entry]).center());
      }
      expect_no_error(name + u" "_s + q(entry));
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Window, EveryControl, ::testing::Bool(),
                         [](const auto& is_large) { return is_large.param ? "Large" : "Fresh"; });

}  // namespace
}  // namespace orrery::gui
