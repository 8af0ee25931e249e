// Tests runs as documents: the title, saving in place, runs that open beside each other, and that no menu item loses
// work. The random tests print their seed when they fail.
#include <QFileInfo>
#include <QMenuBar>
#include <QMessageBox>
#include <QTemporaryDir>
#include <gtest/gtest.h>

#include "gui/qt/pages/form_dialog.h"
#include "tests/base/random_numbers.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class OpenRuns : public ::testing::Test {
 protected:
  void SetUp() override {
    // Some menu items write a file with a relative name.
    ASSERT_TRUE(QDir::setCurrent(folder_.path()));
    QApplication::setQuitOnLastWindowClosed(false);
    user_.press(Qt::Key_F7);
  }

  void TearDown() override { QDir::setCurrent(before_); }

  Session& session() { return user_.session(); }
  MainWindow& window() { return user_.window(); }
  static QMessageBox* question() {
    return qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
  }

  void reply(const QString& text) {
    ASSERT_NE(question(), nullptr);
    const QList<QAbstractButton*> buttons = question()->buttons();
    (*std::ranges::find_if(buttons, [&](const QAbstractButton* one) {
      return one->text().contains(text);
    }))->click();
    user_.settle();
    window().activateWindow();
    user_.settle();
  }

  QString before_ = QDir::currentPath();
  QTemporaryDir folder_;
  testing::WindowDriver user_;
};

TEST_F(OpenRuns, TheTitleShowsTheNameAndCtrlSSavesInPlace) {
  user_.enter(u"put a 1"_s);
  EXPECT_TRUE(window().windowTitle().contains(u'*'));
  user_.press(Qt::Key_S, Qt::ControlModifier);
  user_.type(folder_.filePath(u"queue.orrery"_s));
  window().activateWindow();
  user_.settle();
  EXPECT_EQ(window().windowTitle(), u"queue.orrery \u2014 Orrery"_s);
  EXPECT_EQ(window().runs().button().text(), u"queue.orrery, saved"_s);
  user_.enter(u"put b 2"_s);
  EXPECT_EQ(window().runs().button().text(), u"queue.orrery, edited"_s);
  user_.press(Qt::Key_S, Qt::ControlModifier);
  EXPECT_EQ(QApplication::activeModalWidget(), nullptr);
  EXPECT_EQ(window().runs().button().text(), u"queue.orrery, saved"_s);
  Session again;
  ASSERT_TRUE(again.open(folder_.filePath(u"queue.orrery"_s)));
  EXPECT_EQ(again.world().digest(), session().world().digest());
}

TEST_F(OpenRuns, AFailedSaveSaysWhyAndLeavesTheRunEdited) {
  ASSERT_TRUE(QDir().mkdir(u"gone"_s));
  user_.enter(u"save gone/a.orrery"_s);
  user_.enter(u"put a 1"_s);
  ASSERT_TRUE(QDir(u"gone"_s).removeRecursively());
  ASSERT_TRUE(QFile(u"gone"_s).open(QIODevice::WriteOnly));
  user_.press(Qt::Key_S, Qt::ControlModifier);
  EXPECT_TRUE(window().notices().text().contains(u"gone"_s));
  EXPECT_TRUE(session().switcher().current_run().is_edited);
}

TEST_F(OpenRuns, OpeningACounterexampleOrALabKeepsTheCurrentRunOpen) {
  user_.enter(u"put a 1"_s);
  const Digest mine = session().world().digest();
  user_.enter(u"counterexample commit_own_term"_s);
  ASSERT_NE(session().world().digest(), mine) << session().error_message().toStdString();
  user_.click(window().notices().act_button());
  EXPECT_EQ(session().world().digest(), mine);
  const QString name = q(session().switcher().current_run().name);
  ASSERT_TRUE(window().open(testing::lab_path("03-voting")));
  user_.settle();
  EXPECT_TRUE(window().guide().isVisible());
  user_.click(&window().runs().button());
  user_.choose(name + u", edited"_s);
  EXPECT_EQ(session().world().digest(), mine);
  EXPECT_FALSE(window().guide().isVisible());
}

TEST_F(OpenRuns, QuittingListsTheEditedRunsInOneQuestionAndCancelKeepsThemAll) {
  window().runs().ask_before_losing();
  user_.enter(u"put a 1"_s);
  user_.press(Qt::Key_N, Qt::ControlModifier);
  user_.enter(u"put b 2"_s);
  user_.press(Qt::Key_Q, Qt::ControlModifier);
  ASSERT_NE(question(), nullptr);
  EXPECT_TRUE(question()->text().contains(u"last: put a 1"_s)) << question()->text().toStdString();
  EXPECT_TRUE(question()->text().contains(u"last: put b 2"_s));
  reply(u"Cancel"_s);
  EXPECT_TRUE(window().isVisible());
  EXPECT_EQ(std::ranges::count(session().switcher().open_runs(), true, &OpenRun::is_edited), 2);
  window().close();
  reply(u"Discard all"_s);
  EXPECT_FALSE(window().isVisible());
}

TEST_F(OpenRuns, SaveAllWritesEveryEditedRunBeforeQuitting) {
  window().runs().ask_before_losing();
  std::map<QString, Digest> digests;
  for (const QString& file : {u"a.orrery"_s, u"b.orrery"_s}) {
    user_.press(Qt::Key_N, Qt::ControlModifier);
    user_.enter(u"save "_s + file);
    user_.enter(u"put file "_s + file);
    digests[file] = session().world().digest();
  }
  window().close();
  reply(u"Save all"_s);
  EXPECT_FALSE(window().isVisible());
  for (const auto& [file, digest] : digests) {
    Session again;
    ASSERT_TRUE(again.open(file));
    EXPECT_EQ(again.world().digest(), digest);
  }
}

class RandomMenuActions : public OpenRuns, public ::testing::WithParamInterface<std::uint64_t> {
 protected:
  // Leaves out what needs a file name, a socket or seconds of work, and what has no effect on a run.
  static bool is_offered(const QAction* action) {
    static const QRegularExpression skipped(
        u"^(All commands|Sample workload|Open|Recent|Save|Export|Share|External|Quit|Start page)"_s);
    return !action->isSeparator() && action->isEnabled() &&
           !action->text().remove(u'&').contains(skipped);
  }

  void trigger_any(QMenu* menu) {
    Q_EMIT menu->aboutToShow();
    QList<QAction*> actions = menu->actions();
    actions.removeIf([this](const QAction* one) {
      return !is_offered(one) || (!edits_lines_ && one->text().contains(u"line"_s));
    });
    if (actions.isEmpty()) return;
    QAction* action =
        actions[static_cast<qsizetype>(random_(static_cast<std::uint64_t>(actions.size())))];
    done_ << action->text();
    action->menu() != nullptr ? trigger_any(action->menu()) : action->trigger();
  }

  void click_link(const QString& panel) {
    window().shell().raise_panel(panel);
    window().shell().dock_area()->card_of(panel)->link()->click();
  }

  // Takes an item from a menu of the bar or of the shell, and completes the form, command or menu that it opens.
  void act(bool uses_file_menu) {
    const std::uint64_t choice = random_(uses_file_menu ? 12 : 10);
    const std::array<qsizetype, 12> menus{1, 1, 1, 2, 3, -1, -1, -2, -3, -4, 0, 0};
    WindowShell& shell = window().shell();
    window().show_view(WindowView::Debugger);
    user_.settle();
    switch (menus.at(choice)) {
      case -1: shell.timeline()->branches()->click(); break;
      case -2: click_link(u"pinned"_s); break;
      case -3: click_link(u"breakpoints"_s); break;
      case -4: session().jump(random_(session().position() + 1)); break;
      default: trigger_any(window().menuBar()->actions()[menus.at(choice)]->menu());
    }
    while (auto* popup = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
      popup->close();
      trigger_any(popup);
    }
    for (QDialog* dialog : window().findChildren<QDialog*>()) {
      auto* form = dynamic_cast<FormDialog*>(dialog);
      if (form == nullptr || !form->isVisible()) continue;
      form->submit_button()->click();
      form->close();
    }
    if (!shell.console()->line()->text().isEmpty()) shell.console()->run_button()->click();
    window().player().stop();
    user_.settle();
  }

  // Everything that saving must keep.
  static QStringList document_of(const Session& session) {
    QStringList out{u"at %1 %2"_s.arg(q(session.branch().name), q(session.position()))};
    for (const BranchRow& row : session.branches()) {
      out << u"branch %1 from %2 at %3 to %4"_s.arg(q(row.name), q(row.parent), q(row.fork),
                                                    q(row.length));
    }
    for (const auto& mark : session.interpreter().marks().all()) {
      out << u"mark %1 %2"_s.arg(q(mark.name), q(mark.position));
    }
    for (const script::Breakpoint& one : session.breakpoints())
      out << u"break "_s + q(to_text(one.trigger));
    for (const auto& pin : pinned_values(session.interpreter(), session.world())) {
      out << u"pin %1 = %2"_s.arg(q(pin.expression), q(pin.after));
    }
    return out;
  }

  RandomNumbers random_{GetParam()};
  bool edits_lines_ = true;
  QStringList done_;
};

TEST_P(RandomMenuActions, SavingAndReopeningKeepsBranchesMarksBreakpointsPinsAndTheStep) {
  user_.enter(u"until leader != none"_s);
  QString kinds;
  const std::array wanted{" from main", "\nmark ", "\nbreak ", "\npin "};
  const auto is_made = [&](const char* kind) { return kinds.contains(q(kind)); };
  for (int i = 0; i < 100 || (i < 400 && !std::ranges::all_of(wanted, is_made)); ++i) {
    act(false);
    if (i % 20 != 19) continue;
    SCOPED_TRACE(done_.join(u" | "_s).toStdString());
    const QString file = folder_.filePath(u"%1.orrery"_s.arg(i));
    ASSERT_TRUE(session().files().save_as(file.toStdString()));
    Session again;
    const auto opened = again.open(file);
    ASSERT_TRUE(opened) << opened.error().detail;
    const QString saved = document_of(session()).join(u'\n');
    EXPECT_EQ(document_of(again).join(u'\n').toStdString(), saved.toStdString());
    EXPECT_EQ(again.world().digest(), session().world().digest());
    kinds += saved;
  }
  for (const char* kind : wanted) EXPECT_TRUE(is_made(kind)) << "the actions made no" << kind;
}

TEST_P(RandomMenuActions, NoActionMakesAnEarlierStepUnreachableWithoutAConfirmation) {
  struct Visit {
    RunId run;
    CursorPosition cursor;
    Digest digest;
  };

  // An edit plays the scenario again in place of the run, and Undo is the way back.
  edits_lines_ = false;
  std::vector<Visit> visits;
  user_.enter(u"put a 1"_s);
  for (int i = 0; i < 100; ++i) {
    const OpenRun run = session().switcher().current_run();
    if (run.is_edited) visits.push_back({run.id, session().stand(), session().world().digest()});
    i % 40 == 39 ? user_.run_menu_item(u"Close this run"_s) : act(true);
    if (question() == nullptr) continue;
    const bool confirms = random_(2) == 0;
    reply(confirms ? u"Don't save"_s : u"Cancel"_s);
    if (confirms) std::erase_if(visits, [&](const Visit& one) { return one.run == run.id; });
  }
  SCOPED_TRACE(done_.join(u" | "_s).toStdString());
  EXPECT_GT(visits.size(), 10U);
  for (const Visit& visit : visits) {
    if (session().switcher().current_run().id != visit.run) {
      ASSERT_TRUE(session().switcher().switch_run(visit.run));
    }
    ASSERT_TRUE(session().switch_branch(visit.cursor.branch)) << visit.cursor.branch;
    session().scrub(visit.cursor.position);
    EXPECT_EQ(session().world().digest(), visit.digest)
        << visit.cursor.branch << " " << visit.cursor.position;
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomMenuActions, ::testing::Values(1, 2, 3));

}  // namespace
}  // namespace orrery::gui
