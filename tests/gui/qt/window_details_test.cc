// Tests the window's small conveniences: forms that remember, the focus, the menus' ticks and letters, what is said
// about another run, and what the File menu writes for other people.
#include <QCheckBox>
#include <QTemporaryDir>

#include "gui/qt/start_page/start_figure.h"
#include "gui/session/explainer.h"
#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

class WindowDetails : public Workspace {
 protected:
  // Returns the visible items of a menu of the bar, as they are when it opens.
  QList<QAction*> items_of(const QString& title) {
    QList<QAction*> out;
    for (const QAction* menu : window().menuBar()->actions()) {
      if (menu->text().remove(u'&') != title) continue;
      Q_EMIT menu->menu()->aboutToShow();
      out = menu->menu()->actions();
    }
    out.removeIf([](const QAction* one) { return one->isSeparator() || !one->isVisible(); });
    return out;
  }

  static QStringList labels_of(const QList<QAction*>& items) {
    QStringList out;
    for (const QAction* one : items) out << one->text().remove(u'&').section(u'\t', 0, 0);
    return out;
  }

  QWidget* framed_part() {
    for (const QWidget* frame : window().findChildren<QWidget*>(u"focus-frame"_s)) {
      if (frame->isVisible()) return frame->parentWidget();
    }
    return nullptr;
  }

  QString save_from_menu(const QString& item, const QString& name) {
    user_.run_menu_item(item);
    user_.type(folder_.filePath(name));
    window().activateWindow();
    user_.settle();
    return folder_.filePath(name);
  }

  QTemporaryDir folder_;
};

TEST_F(WindowDetails, AFormOpensWithItsLastValuesAndAllRequestsKeepTheirMember) {
  open_form(u"watch"_s);
  set(u"key"_s, u"a"_s);
  set(u"scope"_s, u"A range"_s);
  set(u"end"_s, u"d"_s);
  EXPECT_EQ(form()->preview(), u"> watch a d"_s);
  set(u"member"_s, u"n1"_s);
  submit();
  run({"until leader != none", "expect leader != n1"});
  open_form(u"watch"_s);
  EXPECT_EQ(form()->preview(), u"> watch a d --endpoints=n1"_s);
  submit();
  open_form(u"put"_s);
  set(u"value"_s, u"mine"_s);
  EXPECT_EQ(form()->preview(), u"> put hello mine --endpoints=n1"_s);
  submit();
  run({"settle", "crash n1"});
  open_form(u"put"_s);
  EXPECT_TRUE(form()->preview().startsWith(u"> put hello v3"_s))
      << "a default that follows the run";
  EXPECT_FALSE(form()->preview().contains(u"n1"_s));
}

TEST_F(WindowDetails, AFormKeepsAPartitionedMemberThatTheUserChose) {
  run({"settle", "partition n1"});
  open_form(u"get"_s);
  set(u"member"_s, u"n1"_s);
  set(u"background"_s, {});
  submit();
  open_form(u"get"_s);
  EXPECT_TRUE(form()->preview().contains(u"--endpoints=n1"_s));
}

TEST_F(WindowDetails, TheTimelineNamesAllSidesOfAPartition) {
  run({"settle", "partition n1 | n2 | n3", "run 10ms"});
  while (session().branch_summary().ranks().size() < session().position()) user_.settle();
  user_.settle();
  std::string shown;
  for (const Shape& one : shell().timeline()->landmarks()->picture().shapes)
    shown += one.text + "\n";
  EXPECT_NE(shown.find("partition n1 | n2 | n3"), std::string::npos) << shown;
}

TEST_F(WindowDetails, AWatchFromACompactedRevisionRunsUntilItIsCanceled) {
  run({"repeat 4 put hello %", "compact 4", "settle"});
  open_form(u"watch"_s);
  set(u"revision"_s, u"2"_s);
  submit();
  run({"expect w1.canceled"});
  EXPECT_TRUE(user_.sentence().contains(u"compacted"_s)) << user_.sentence().toStdString();
}

TEST_F(WindowDetails, WhyTakesTheFocusAndGivesItBackAndTheFocusedPanelIsFramed) {
  run({"until leader != none", "watch a", "crash leader", "until leader != none"});
  const QWidget* before = QApplication::focusWidget();
  EXPECT_EQ(framed_part(), nullptr);
  user_.press(Qt::Key_F4);
  EXPECT_TRUE(shell().why()->hasFocus());
  EXPECT_EQ(framed_part(), &card(u"why"_s));
  const std::string first = session().explainer().model().answer.links.at(0).sentence;
  user_.press(Qt::Key_Down);
  EXPECT_EQ(session().explainer().model().answer.links.at(0).sentence, first);
  user_.press(Qt::Key_F4);
  EXPECT_EQ(QApplication::focusWidget(), before);
  QSet<QWidget*> visited;
  for (int i = 0; i < 4; ++i) {
    user_.press(Qt::Key_F6);
    ASSERT_NE(framed_part(), nullptr);
    EXPECT_TRUE(framed_part()->isAncestorOf(QApplication::focusWidget()));
    visited << framed_part();
  }
  EXPECT_EQ(visited.size(), 4);
}

TEST_F(WindowDetails, TheRunMenuIsShort) {
  run({"until leader != none", "crash n1"});
  EXPECT_LE(items_of(u"Run"_s).size(), 13);
}

TEST_F(WindowDetails, StepAndBackGoThroughTheMovesOfTheIntervalTree) {
  window().resize(1366, 768);
  run({"until leader != none", "watch m p", "watch c f", "watch g z"});
  PicturePanel& tree = view(u"interval-tree"_s);
  const auto link = std::ranges::find(tree.picture().items, "move 0", &Item::view_action);
  ASSERT_NE(link, tree.picture().items.end());
  const QPoint place =
      in_window(u"interval-tree"_s, link->area.adjusted(link->area.width() - 40, 0, 0, 0));
  const std::size_t position = session().position();
  QStringList screens;
  user_.click_at(place);
  for (int move = 0; move <= 10; ++move) {
    if (move > 0) click(window().tools().step());
    screens << text_of(u"interval-tree"_s);
  }
  click(window().tools().back());
  EXPECT_EQ(text_of(u"interval-tree"_s), screens[9]);
  for (int i = 0; i < 2; ++i) click(window().tools().step());
  EXPECT_TRUE(text_of(u"interval-tree"_s).contains(u"Step through"_s));
  EXPECT_EQ(screens.filter(u"rotation at"_s).size(), 2);
  EXPECT_EQ(screens.removeDuplicates(), 0);
  EXPECT_EQ(session().position(), position);
}

TEST_F(WindowDetails, AnEmptyCheckBoxStandsOutInTheDarkTheme) {
  window().set_theme(Theme(Theme::Mode::Dark, 100));
  QCheckBox box;
  const QImage image = box.grab().toImage();
  int lightest = 0;
  for (int x = 0; x < image.width(); ++x)
    lightest = std::max(lightest, qGray(image.pixel(x, image.height() / 2)));
  window().set_theme(Theme(Theme::Mode::Light, 100));
  EXPECT_GT(lightest, 128);
}

TEST_F(WindowDetails, TheArrowKeysReachTheAnswerOfWhyBeforeItsScrollBar) {
  run({"until leader != none", "crash leader", "until leader != none"});
  user_.press(Qt::Key_F4);
  shell().why()->setFixedHeight(200);
  user_.settle();
  ASSERT_TRUE(shell().why()->picture().items.back().name.ends_with(" page"));
  user_.press(Qt::Key_Down);
  EXPECT_FALSE(shell().why()->accessibleDescription().endsWith(u" page"_s));
}

TEST_F(WindowDetails, MenuItemsHaveDistinctAccessLetters) {
  for (const QString& title : {u"File"_s, u"Edit"_s, u"Run"_s, u"View"_s, u"Help"_s}) {
    QStringList letters;
    const QList<QAction*> items = items_of(title);
    for (const QAction* item : items) letters << QKeySequence::mnemonic(item->text()).toString();
    letters.removeAll(QString());
    EXPECT_EQ(letters.removeDuplicates(), 0) << title.toStdString();
    EXPECT_GE(letters.size(), items.size() * 4 / 5) << title.toStdString();
  }
}

TEST_F(WindowDetails, ViewTicksWhatIsOnAndRunOffersLabCommandsOnlyInALab) {
  window().set_motion(Motion::Moves);
  choose(u"View"_s, u"Dark"_s);
  QList<QAction*> ticked = items_of(u"View"_s);
  ticked.removeIf([](const QAction* one) { return !one->isChecked(); });
  EXPECT_EQ(labels_of(ticked), (QStringList{u"Debugger"_s, u"Dark"_s, u"Animate messages"_s}));
  EXPECT_FALSE(labels_of(items_of(u"Run"_s)).contains(u"Continue the lab"_s));
  ASSERT_TRUE(window().open(testing::lab_path("03-voting")));
  EXPECT_TRUE(labels_of(items_of(u"Run"_s)).contains(u"Continue the lab"_s));
}

TEST_F(WindowDetails, ANewRunSoonSaysNothingOfTheOldOne) {
  run({"put a 1"});
  user_.press(Qt::Key_N, Qt::ControlModifier);
  EXPECT_FALSE(shell().console()->summary().contains(u"put a 1"_s));
  EXPECT_TRUE(window().notices().text().endsWith(u"is still open."_s));
  user_.press(Qt::Key_F10);
  EXPECT_EQ(window().notices().text(), QString());
  run({"cluster 5"});
  EXPECT_TRUE(shell().console()->summary().startsWith(u"cluster 5"_s));
}

TEST_F(WindowDetails, ASavedPictureHasThePanelsAndNoMenuOrNotice) {
  run({"put a 1"});
  window().notices().show_notice({.message = u"A passing remark"_s});
  QFile file(save_from_menu(u"Save picture"_s, u"run.svg"_s));
  ASSERT_TRUE(file.open(QIODevice::ReadOnly));
  const QByteArray drawing = file.readAll();
  EXPECT_TRUE(drawing.contains("Raft logs"));
  for (const char* chrome : {"A passing remark", "Continue", "Show console"})
    EXPECT_FALSE(drawing.contains(chrome)) << chrome;
  const QImage pixels(save_from_menu(u"Save picture"_s, u"run.png"_s));
  EXPECT_EQ(pixels.height(), shell().height());
}

TEST_F(WindowDetails, ASharedPageHoldsTheWholeBranch) {
  run({"put a 1"});
  const Digest end = user_.world().digest();
  run({"back 9"});
  Session reader;
  ASSERT_TRUE(reader.open(save_from_menu(u"Share as a web page"_s, u"run.html"_s)));
  reader.scrub(reader.branch().length());
  EXPECT_EQ(reader.world().digest(), end);
}

TEST_F(WindowDetails, TheArrowToTheStoreDoesNotStartAtAnEntryThatMadeNoRevision) {
  run({"until leader != none", "settle"});
  window().show_view(WindowView::Storage);
  user_.settle();
  const std::vector<Item>& items = view(u"storage"_s).picture().items;
  const auto arrow = std::ranges::find_if(
      items, [](const Item& one) { return one.name.starts_with("Committed entries are applied"); });
  ASSERT_NE(arrow, items.end());
  const double y = arrow->area.centre().y();
  for (const Item& one : items) {
    const bool is_beside = one.area.top() <= y && y <= one.area.bottom();
    EXPECT_FALSE(one.ref.kind == Ref::Kind::Entry && is_beside) << one.name;
  }
}

TEST(StartPageOnALaptop, EveryWayIntoOrreryIsOnScreen) {
  for (const QSize screen : {QSize(1366, 768), QSize(1280, 800)}) {
    testing::WindowDriver user(first_window_size(screen));
    user.press(Qt::Key_Shift);
    int found = 0;
    for (const QAbstractButton* one : user.window().start().findChildren<QAbstractButton*>()) {
      if (!QStringList{u"All labs"_s, u"All bugs"_s, u"New cluster"_s}.contains(one->text()))
        continue;
      ++found;
      EXPECT_EQ(one->visibleRegion().boundingRect(), one->rect()) << one->text().toStdString();
    }
    EXPECT_EQ(found, 3);
    const StartFigure& figure = user.window().start().figure();
    EXPECT_GE(figure.height(), figure.layout()->totalHeightForWidth(figure.width()))
        << "its parts overlap";
  }
}

}  // namespace
}  // namespace orrery::gui
