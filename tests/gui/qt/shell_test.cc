// Tests the main window's menus, shortcuts, saved settings and error messages.
#include <map>

#include <QMenuBar>
#include <QMimeData>
#include <QSettings>
#include <QStringConverter>
#include <QTemporaryDir>
#include <QTextBrowser>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/scene/queries/search_by_name.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

// -- menus and keys

QMenu* menu_of(MainWindow& window, const QString& title) {
  for (QAction* action : window.menuBar()->actions()) {
    if (action->text().remove(u'&') == title) return action->menu();
  }
  return nullptr;
}

void gather(const QMenu& menu, QStringList& out) {
  for (const QAction* action : menu.actions()) {
    out << action->text().remove(u'&').section(u'\t', 0, 0);
    if (action->menu() != nullptr) gather(*action->menu(), out);
  }
}

TEST(Menus, TheRunMenuListsEveryConsoleCommand) {
  WindowDriver driver;
  QStringList entries;
  gather(*menu_of(driver.window(), u"Run"_s), entries);
  for (const script::CommandRow& row : script::command_table()) {
    EXPECT_TRUE(entries.contains(q(row.name))) << row.name;
  }
}

TEST(Menus, EachOfTheFiveMenusHasItsExpectedEntries) {
  WindowDriver driver;
  const std::map<QString, QStringList> expected{
      {u"File"_s,
       {u"New empty cluster"_s, u"Recent"_s, u"Save"_s, u"Save as\u2026"_s,
        u"Save as script\u2026"_s, u"Save picture\u2026"_s, u"Share: copy the run"_s, u"Quit"_s}},
      {u"Run"_s, {u"Step"_s, u"Back"_s, u"Play and pause"_s, u"Run to"_s, u"a new leader"_s}},
      {u"Edit"_s, {u"Undo"_s, u"Redo"_s, u"Delete the line"_s}},
      {u"View"_s,
       {u"Overview"_s, u"Requests"_s, u"Storage"_s, u"Debugger"_s, u"Lecture"_s, u"Panels"_s,
        u"Dark"_s}},
      {u"Help"_s,
       {u"The book"_s, u"First lab"_s, u"Keyboard shortcuts"_s, u"Tour of the window"_s,
        u"About Orrery"_s}}};
  EXPECT_EQ(driver.window().menuBar()->actions().size(), 5);
  for (const auto& [title, labels] : expected) {
    QMenu* menu = menu_of(driver.window(), title);
    ASSERT_NE(menu, nullptr) << title.toStdString();
    Q_EMIT menu->aboutToShow();
    QStringList entries;
    gather(*menu, entries);
    for (const QString& one : labels) EXPECT_TRUE(entries.contains(one)) << one.toStdString();
  }
}

TEST(Menus, SteppingFromTheStartPageSwitchesToTheOverview) {
  WindowDriver driver;
  for (QAction* action : menu_of(driver.window(), u"Run"_s)->actions()) {
    if (plain_label(action) == u"Step"_s) action->trigger();
  }
  EXPECT_GT(driver.session().position(), 0U);
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
}

TEST(Keys, TheQuestionMarkKeyListsTheKeyboardShortcuts) {
  WindowDriver driver;
  driver.press(Qt::Key_Question);
  const auto* text = driver.window().findChild<QTextBrowser*>();
  ASSERT_NE(text, nullptr);
  QStringList keys;
  for (const QString& line : text->toPlainText().split(u'\n'))
    keys += line.trimmed().split(u", "_s);
  for (const char* key : {"Right",  "Left",   "Space",  "Enter", "1 to 9", "F1",     "F4",
                          "F5",     "F6",     "F9",     "F10",   "F11",    "Ctrl+F", "Ctrl+O",
                          "Ctrl+S", "Ctrl+W", "Ctrl+Z", "?",     "Ctrl+6", "Home",   "End"}) {
    EXPECT_TRUE(keys.contains(q(key))) << key;
  }
}

TEST(Keys, CtrlF5OpensTheMenuOfEventsToRunUntil) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  driver.press(Qt::Key_F5, Qt::ControlModifier);
  driver.choose(u"a new leader"_s);
  EXPECT_GT(driver.session().position(), 0U);
}

TEST(Keys, NoShortcutIsABareLetterOrServesTwoCommands) {
  WindowDriver driver;
  QStringList seen;
  for (const QAction* command : driver.window().menus().commands()) {
    for (const QKeySequence& shortcut : command->shortcuts()) {
      const QString key = shortcut.toString();
      EXPECT_FALSE(key.isEmpty()) << command->text().toStdString();
      EXPECT_FALSE(seen.contains(key)) << key.toStdString();
      seen << key;
      EXPECT_FALSE(QString(key).remove(u"Shift+"_s).contains(QRegularExpression(u"^[A-Z]$"_s)))
          << key.toStdString();
    }
  }
}

TEST(Menus, ACommandWithNothingToDoIsDisabled) {
  WindowDriver driver;
  Menus& menus = driver.window().menus();
  const QAction* next = *std::ranges::find(menus.commands(), u"Next open run"_s, plain_label);
  driver.session().execute(u"put a 1"_s);
  menus.refresh();
  EXPECT_FALSE(next->isEnabled());
  driver.press(Qt::Key_N, Qt::ControlModifier);
  menus.refresh();
  EXPECT_TRUE(next->isEnabled());
}

TEST(Menus, TheColorsFollowTheSystemUntilTheUserChooses) {
  WindowDriver driver;
  driver.run_menu_item(u"Dark"_s);
  EXPECT_EQ(driver.window().theme().mode(), Theme::Mode::Dark);
  driver.run_menu_item(u"Match the system"_s);
  driver.run_menu_item(u"Larger text"_s);
  EXPECT_FALSE(driver.window().appearance().chosen_mode());
  EXPECT_EQ(driver.window().theme().mode(), system_mode());
  apply_theme(Theme());
}

TEST(Keys, TypingReachesTheConsoleFromEveryPanelOfEveryLayout) {
  WindowDriver driver;
  int count = 0;
  for (const LayoutSpec& layout : layouts()) {
    driver.window().show_view(view_of(layout));
    for (int i = 0; i < 9; ++i) {
      driver.window().shell().main_part()->setFocus();
      for (int j = 0; j < i; ++j) driver.window().shell().focus_next_panel();
      const QString line = u"mark hello_world%1"_s.arg(++count);
      driver.enter(line);
      ASSERT_EQ(driver.session().typed().size(), count) << layout.name << " " << i;
      EXPECT_EQ(driver.session().typed().back(), line);
    }
  }
  EXPECT_EQ(driver.session().position(), 0U);
  apply_theme(Theme());
}

TEST(Keys, F5ContinuesF10StepsAndF11StepsIntoEvenFromTheConsole) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  driver.enter(u"break leader != none"_s);
  driver.press(Qt::Key_F11);
  EXPECT_EQ(driver.session().position(), 1U);
  driver.press(Qt::Key_F10);
  EXPECT_GT(driver.session().position(), 2U);
  driver.press(Qt::Key_F5);
  EXPECT_EQ(driver.session().breakpoints().front().hits, 1U);
  const std::size_t elected = driver.session().position();
  driver.press(Qt::Key_F11, Qt::ShiftModifier);
  EXPECT_GT(driver.session().position(), elected);
  driver.press(Qt::Key_F5, Qt::ShiftModifier);
  EXPECT_EQ(driver.session().position(), elected);
}

TEST(WindowSize, TheFirstWindowFitsTheScreenWithItsFrame) {
  for (const QSize screen :
       {QSize(1024, 768), QSize(1366, 768), QSize(1440, 900), QSize(2560, 1440)}) {
    WindowDriver driver(first_window_size(screen));
    driver.click(driver.window().start().invitations()[1]);
    EXPECT_LE(driver.window().height() + 40, screen.height());
    EXPECT_LT(driver.window().width(), screen.width());
  }
}

TEST(Keys, TheSearchFindsMembersEntriesAndMessages) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  driver.session().execute(u"until leader != none within 5s"_s);
  driver.session().execute(u"put hello world1 &"_s);
  const auto find = [&](const QString& text) {
    driver.press(Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), text);
    driver.press(Qt::Key_Return);
    return driver.session().selected().kind;
  };
  EXPECT_EQ(find(u"n2"_s), Ref::Kind::Member);
  EXPECT_EQ(find(u"entry 1"_s), Ref::Kind::Entry);
  EXPECT_EQ(find(u"put"_s), Ref::Kind::Message);
  driver.session().execute(u"settle"_s);
  EXPECT_EQ(find(u"hello"_s), Ref::Kind::Revision);
}

TEST(Keys, TheSearchFindsAKeyBehindManyOthers) {
  WindowDriver driver;
  driver.session().execute(u"cluster 1"_s);
  for (int i = 0; i < 45; ++i) {
    QStringList puts;
    for (int j = 0; j < 120; ++j) puts << u"put key%1 x"_s.arg(10'000 + i * 120 + j);
    ASSERT_TRUE(driver.session().execute(u"txn if ver(\"x\") = \"0\" then "_s + puts.join(u"; "_s)))
        << driver.session().error_message().toStdString();
  }
  const auto found = find_things(driver.world(), 1, "key15399", 10);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].ref.text, "key15399");
  EXPECT_EQ(find_things(driver.world(), 1, "key key15399", 10).size(), 1U);
}

// -- a long run

TEST(LongRun, ALongRunCommandShowsProgressAndEscapeStopsIt) {
  WindowDriver driver;
  driver.press(Qt::Key_F7);
  PromptLine* line = driver.window().shell().console()->line();
  line->setFocus();
  QTest::keyClicks(line, u"run 2000000s"_s);
  QString shown;
  QTimer beat;
  QObject::connect(&beat, &QTimer::timeout, [&] {
    const NoticeBar& notices = driver.window().notices();
    if (!driver.session().is_busy() || !notices.isVisible() || !shown.isEmpty()) return;
    shown = notices.text();
    QTest::keyClick(&driver.window(), Qt::Key_Escape);
  });
  beat.start(10);
  driver.press(Qt::Key_Return);
  EXPECT_TRUE(shown.startsWith(u"Still running"_s)) << shown.toStdString();
  EXPECT_FALSE(driver.session().is_busy());
  EXPECT_FALSE(driver.window().notices().isVisible());
  EXPECT_TRUE(driver.session().error_message().contains(u"stopped at step"_s))
      << driver.session().error_message().toStdString() << driver.session().position();
}

// -- what is selected

QString first_rows(InspectorPanel& inspector) {
  const QAbstractItemModel& model = *inspector.findChild<QTreeView*>()->model();
  return model.index(0, 0).data().toString() + u" "_s + model.index(0, 1).data().toString();
}

TEST(Inspector, DropsTheSelectedEntryAfterAJumpToAStepBeforeItExisted) {
  WindowDriver driver;
  driver.press(Qt::Key_F7);
  driver.session().execute(u"until leader != none within 5s"_s);
  driver.session().execute(u"put hello world1"_s);
  driver.session().execute(u"settle"_s);
  InspectorPanel& inspector = *driver.window().shell().inspector();
  driver.window().shell().raise_panel(u"inspector"_s);
  driver.session().select({.kind = Ref::Kind::Entry, .member = 1, .number = 5});
  WindowDriver::settle();
  const QString chosen = first_rows(inspector);
  EXPECT_TRUE(chosen.contains(u"entry 5"_s)) << chosen.toStdString();
  driver.session().execute(u"jump 5"_s);
  WindowDriver::settle();
  const QString then = first_rows(inspector);
  EXPECT_FALSE(then.contains(u"entry 5"_s)) << then.toStdString();
}

// -- what is remembered

class SavedPreferences : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_.path());
  }

  // Starts the program again.
  std::unique_ptr<MainWindow> start() {
    auto window = std::make_unique<MainWindow>(&session_, Theme());
    window->resize(1600, 1000);
    window->remember_settings();
    window->show();
    WindowDriver::settle();
    return window;
  }

  QTemporaryDir folder_;
  Session session_;
};

TEST_F(SavedPreferences, LabProgressIsSavedEvenIfTheWindowIsNotClosedCleanly) {
  auto first = start();
  ASSERT_TRUE(first->open(testing::lab_path("02-crash-and-cut")));
  while (session_.lab().part() == 0) {
    if (session_.lab().waits_for_answer()) session_.lab_player().answer_lab(1);
    ASSERT_TRUE(session_.lab_player().continue_lab());
  }
  first.reset();
  EXPECT_EQ(start()->start().invitations()[0]->text(),
            u"Continue: Crashes and partitions, part 2"_s);
}

TEST_F(SavedPreferences, ThemeTextSizeAndLabProgressSurviveARestart) {
  auto first = start();
  first->set_theme(Theme(Theme::Mode::Dark, 130));
  ASSERT_TRUE(first->open(testing::lab_path("02-crash-and-cut")));
  while (session_.lab().part() == 0) {
    if (session_.lab().waits_for_answer()) session_.lab_player().answer_lab(1);
    ASSERT_TRUE(session_.lab_player().continue_lab());
  }
  first->close();
  first.reset();
  const auto second = start();
  EXPECT_EQ(second->theme().mode(), Theme::Mode::Dark);
  EXPECT_EQ(second->theme().scale(), 130);
  EXPECT_EQ(second->start().invitations()[0]->text(),
            u"Continue: Crashes and partitions, part 2"_s);
  apply_theme(Theme());
}

TEST(WindowSize, SwitchingViewsDoesNotResizeASmallWindowEvenAtDoubleTextSize) {
  testing::application();
  Session session;
  ASSERT_TRUE(session.open_lab(testing::lab_path("01-first-watch")));
  for (const int scale : {100, 200}) {
    const Theme theme(Theme::Mode::Light, scale);
    apply_theme(theme);
    MainWindow window(&session, theme);
    window.resize(1024, 700);
    window.show();
    for (const WindowView view : {WindowView::Start, WindowView::Overview, WindowView::Storage,
                                  WindowView::Debugger, WindowView::Lecture}) {
      window.show_view(view);
      WindowDriver::settle();
      EXPECT_EQ(window.size(), QSize(1024, 700)) << static_cast<int>(view) << " at " << scale;
    }
  }
  apply_theme(Theme());
}

// -- what can't be opened, and what can

void drop(MainWindow& window, const QString& path) {
  QMimeData data;
  data.setUrls({QUrl::fromLocalFile(path)});
  // Qt 6.12 deprecates the only constructor that Qt 6.4 has.
  QT_IGNORE_DEPRECATIONS(QDragEnterEvent enters(QPoint(200, 200), Qt::CopyAction, &data,
                                                Qt::LeftButton, Qt::NoModifier);)
  QCoreApplication::sendEvent(&window, &enters);
  QDropEvent event(QPointF(200, 200), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
  QCoreApplication::sendEvent(&window, &event);
  WindowDriver::settle();
}

void write(const QString& path, const QByteArray& bytes) {
  QFile file(path);
  ASSERT_TRUE(file.open(QIODevice::WriteOnly));
  file.write(bytes);
}

TEST(DroppedFiles, AnUnsupportedFileIsNamedInANoticeAndTheStartPageStaysUsable) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString picture = folder.filePath(u"holiday.png"_s);
  write(picture, "\x89PNG");
  drop(driver.window(), picture);
  EXPECT_TRUE(driver.window().notices().isVisible());
  EXPECT_TRUE(driver.window().notices().text().contains(picture));
  EXPECT_EQ(driver.window().view(), WindowView::Start);
  driver.click(driver.window().start().invitations()[1]);
  EXPECT_EQ(driver.window().view(), WindowView::Debugger);
}

TEST(DroppedFiles, AScriptWithAnErrorIsReportedWithFileLineAndColumn) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString script = folder.filePath(u"mine.crank"_s);
  write(script, "cluster 3\nstep 5\nputt hello world1\n");
  drop(driver.window(), script);
  EXPECT_TRUE(driver.window().notices().text().contains(script + u":3:1"_s))
      << driver.window().notices().text().toStdString();
  EXPECT_EQ(driver.window().view(), WindowView::Start);
}

TEST(DroppedFiles, AScriptInAnotherEncodingOpens) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString text = u"cluster 3\r\nstep 5\r\nput name \u00e9t\u00e9\r\n"_s;
  const QString script = folder.filePath(u"mine.crank"_s);
  QStringEncoder utf16(QStringEncoder::Utf16, QStringConverter::Flag::WriteBom);
  const QByteArray wide = utf16(text);
  for (const QByteArray& bytes : {QByteArray("\xEF\xBB\xBF" + text.toUtf8()), wide}) {
    write(script, bytes);
    drop(driver.window(), script);
    EXPECT_EQ(driver.window().notices().text().toStdString(), "");
    while (driver.session().lab_player().continue_lab()) {
    }
    driver.session().execute(u"settle"_s);
    EXPECT_TRUE(driver.session().execute(u"expect n1.value(\"name\") == \"\u00e9t\u00e9\""_s));
  }
}

}  // namespace
}  // namespace orrery::gui
