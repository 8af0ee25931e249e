// Tests that the window shows one step of one run, whatever the user did before and however fast they typed.
#include <deque>
#include <map>
#include <random>

#include <QTemporaryDir>

#include "base/text.h"
#include "course/lab_catalog.h"
#include "gui/qt/panels/checks_model.h"
#include "gui/session/scenario_panels.h"
#include "replay/replay_source.h"
#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

void wait_for_background_work(Session& session) {
  do {
    testing::WindowDriver::settle();
  } while (session.input().is_holding() || session.has_pending_checks() ||
           !session.requests().is_ready() ||
           session.branch_summary().ranks().size() < session.branch().length());
  testing::WindowDriver::settle();
}

std::string text_of_rows(const QAbstractItemModel& model, const QModelIndex& parent = {}) {
  std::string out;
  for (int row = 0; row < model.rowCount(parent); ++row) {
    for (int column = 0; column < model.columnCount(parent); ++column)
      out += model.index(row, column, parent).data().toString().toStdString() + "\n";
    if (!parent.isValid()) out += text_of_rows(model, model.index(row, 0));
  }
  return out;
}

// All pictures get the same size, because a lab's guide takes room that the saved run's window does not lose.
void give_common_size(PicturePanel& panel) {
  panel.viewport()->setFixedSize(QSize(700, 400));
  panel.stale();
}

std::string text_of_picture(PicturePanel& panel) {
  if (panel.viewport()->size() != QSize(700, 400)) give_common_size(panel);
  std::string out = panel.picture().subtitle + "\n" + panel.picture().text_twin();
  for (const Shape& shape : panel.picture().shapes) {
    if (!shape.text.empty()) out += "\n" + shape.text;
  }
  return out;
}

std::map<QString, std::string> texts_on_screen(testing::WindowDriver& user) {
  wait_for_background_work(user.session());
  WindowShell& shell = user.window().shell();
  Headline& headline = *shell.headline();
  std::map<QString, std::string> out;
  out[u"headline"_s] = QStringList{headline.sentence(), headline.reason(),
                                   headline.moment()->text(), headline.source()->text()}
                           .join(u'\n')
                           .toStdString();
  out[u"banner"_s] = shell.banner()->isVisible() ? shell.banner()->witness().toStdString() : "";
  out[u"timeline"_s] = text_of_picture(*shell.timeline()->landmarks());
  // The other side of the comparison is the user's choice, like the selection.
  shell.compare_with(
      q(user.session()
            .branches()
            .at(user.session().timeline().branch() == 0 ? user.session().branches().size() - 1 : 0)
            .name));
  shell.leave_overlay();
  // The previews show these views, which must therefore have their size first.
  for (const char* name : {"cluster", "raft-logs", "revisions", "watchers", "interval-tree"}) {
    auto& view = *qobject_cast<PicturePanel*>(shell.panel(q(name)));
    if (view.viewport()->maximumSize() != QSize(700, 400)) give_common_size(view);
  }
  for (const QString& name : shell.panel_names()) {
    QWidget* panel = shell.panel(name);
    // A run whose commands tell its steps is saved without its lines, so `expect` and `repeat` come back otherwise.
    if (name == q(kScenarioPanel)) continue;
    if (auto* picture = qobject_cast<PicturePanel*>(panel)) {
      out[name] = text_of_picture(*picture);
    } else if (name != q(kGuidePanel)) {
      panel->setFixedWidth(500);
      shell.raise_panel(name);
      user.settle();
      const auto* table = qobject_cast<QAbstractItemView*>(panel);
      out[name] = text_of_rows(
          *(table != nullptr ? table : panel->findChild<QAbstractItemView*>())->model());
    }
  }
  return out;
}

class FastTypist : public ::testing::TestWithParam<unsigned> {
 protected:
  Session& session() { return user_.session(); }
  std::size_t below(std::size_t end) { return random_() % end; }

  QString random_command() {
    const QString member = u"n%1"_s.arg(1 + below(session().world().member_count()));
    switch (below(12)) {
      case 0:
      case 1: return u"run %1s"_s.arg(1 + below(12));
      case 2: return u"back %1"_s.arg(1 + below(150));
      case 3:
        return u"switch "_s + q(session().branches()[below(session().branches().size())].name);
      case 4: return u"crash "_s + member;
      case 5: return u"restart "_s + member;
      case 6: return below(2) == 0 ? u"heal"_s : QString(u"partition "_s + member);
      case 7: return below(2) == 0 ? u"watch K --prefix &"_s : u"lease grant 5"_s;
      default: return u"put K%1 v%2"_s.arg(below(2)).arg(below(100));
    }
  }

  // Types a burst in every turn of the event loop, including the turns inside a long command.
  void type_burst() {
    if (keys_.empty()) return;
    QMetaObject::invokeMethod(&session(), [this] { type_burst(); }, Qt::QueuedConnection);
    for (int left = 23; left > 0 && !keys_.empty(); --left) {
      const char key = keys_.front();
      keys_.pop_front();
      keys_while_busy_ += session().is_busy() ? 1 : 0;
      QWidget* focus = QApplication::focusWidget();
      key == '\n' ? QTest::keyClick(focus, Qt::Key_Return) : QTest::keyClick(focus, key);
    }
  }

  void type_and_expect_in_order(const QStringList& lines, bool starts_busy) {
    const std::size_t first = session().console().size();
    for (const char key : lines.join(u'\n').toStdString() + "\n") keys_.push_back(key);
    // On a fast machine, no command may last long enough to handle events.
    if (starts_busy)
      session().work(u"Something long."_s, [&](const ProgressCallback&) { type_burst(); });
    type_burst();
    while (!keys_.empty() || session().input().is_holding()) user_.settle();
    QStringList echoed;
    for (std::size_t i = first; i < session().console().size(); ++i) {
      if (session().console()[i].kind == LineKind::Command) echoed << session().console()[i].text;
    }
    EXPECT_EQ(echoed.join(u'\n').toStdString(), lines.join(u'\n').toStdString());
  }

  void travel_and_select() {
    const std::size_t to = 1 + below(session().branch().length());
    switch (below(4)) {
      case 0: session().jump(session().position()); break;
      case 1: session().jump(0), session().scrub(to); break;
      // Back keeps the member and the columns of the views, which a saved run does not record.
      case 2:
        session().jump(to), session().stepper().back(), session().jump(session().position());
        break;
      default: session().jump(0), session().stepper().undo();
    }
    session().select({});
    const std::vector<Item> items = user_.window().shell().cluster()->picture().items;
    if (below(2) == 0) session().select(items.at(below(items.size())).ref);
  }

  void expect_screen_of_saved_run() {
    const auto shown = texts_on_screen(user_);
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"run.orrery"_s);
    ASSERT_TRUE(session().files().save_as(file.toStdString()));
    {
      testing::WindowDriver fresh;
      ASSERT_TRUE(fresh.window().open(file));
      fresh.window().show_view(user_.window().view());
      fresh.session().select(session().selected());
      for (const auto& [name, expected] : texts_on_screen(fresh))
        EXPECT_EQ(shown.at(name), expected) << "panel " << name.toStdString();
    }
    user_.window().activateWindow();
    user_.settle();
  }

  void go_to_random_task() {
    LabPlayer& player = session().lab_player();
    player.begin_part(below(4));
    while (!session().lab().task && !session().lab().is_over()) {
      player.answer_lab(0);
      player.continue_lab();
    }
    user_.settle();
  }

  testing::WindowDriver user_;
  std::mt19937 random_{GetParam()};
  std::deque<char> keys_;
  int keys_while_busy_ = 0;
};

TEST_P(FastTypist, LosesNoCommandAndEndsOnTheScreenOfTheSavedRun) {
  user_.run_menu_item(u"Explore a cluster"_s);
  for (int round = 0; round < 4 && !HasFailure(); ++round) {
    SCOPED_TRACE(round);
    ASSERT_TRUE(round != 2 || user_.window().open(u"1"_s));
    if (round >= 2) go_to_random_task();
    user_.window().show_view(
        std::array{WindowView::Overview, WindowView::Debugger, WindowView::Requests}[below(3)]);
    QStringList lines{u"run 15s"_s};
    for (int i = 0; i < 8; ++i) lines << random_command();
    type_and_expect_in_order(lines, round % 2 == 1);
    travel_and_select();
    expect_screen_of_saved_run();
  }
  EXPECT_GT(keys_while_busy_, 0);
}

INSTANTIATE_TEST_SUITE_P(Seeds, FastTypist, ::testing::Range(0U, 8U));

class OneSitting : public ::testing::TestWithParam<int> {
 protected:
  // Only a bug that is on, or a safety rule that is off, excuses a violation.
  void expect_only_real_violations() {
    Session& session = user_.session();
    SCOPED_TRACE(text("part {}, step {}", session.lab().part() + 1, session.position()));
    session.advance_checks(SIZE_MAX);
    for (const CheckStatus& one : session.checks()) {
      const bool is_violated =
          one.state == CheckStatus::State::Broken || one.state == CheckStatus::State::Healed;
      if (!is_violated || one.name.starts_with("always ")) continue;
      EXPECT_FALSE(explain::flaws_of(session.timeline()).empty())
          << one.name << ": " << one.sentence;
    }
  }

  testing::WindowDriver user_;
};

// In each task the student first writes a value of their own, and then watches the solution.
TEST_P(OneSitting, ACorrectClusterNeverShowsAViolation) {
  ASSERT_TRUE(user_.window().open(QString::number(GetParam())));
  Session& session = user_.session();
  LabPlayer& player = session.lab_player();
  for (int turn = 0; turn < 500 && !session.lab().is_over() && !HasFailure(); ++turn) {
    const bool is_task = session.lab().task && !session.lab().task->is_left;
    if (is_task) {
      session.execute(u"put hello mine%1 &"_s.arg(turn));
      session.execute(u"run 200ms"_s);
      expect_only_real_violations();
      user_.settle();
    }
    player.answer_lab(0);
    if (!is_task || !player.show_way()) player.continue_lab();
    expect_only_real_violations();
  }
  EXPECT_TRUE(session.lab().is_over());
}

std::vector<int> built_in_lab_numbers() {
  std::vector<int> out;
  std::ranges::transform(course::all_labs(), std::back_inserter(out), &course::Lab::number);
  return out;
}

INSTANTIATE_TEST_SUITE_P(Labs, OneSitting, ::testing::ValuesIn(built_in_lab_numbers()),
                         ::testing::PrintToStringParamName());

TEST_F(Workspace, UncheckedInvariantsAreAnnouncedUntilTheyCatchUpAndRaiseTheBanner) {
  for (const char* line :
       {"cluster 3 --bug mvcc_restore_ignores_lone_tombstone", "until leader != none", "put a 1",
        "del a", "settle", "compact 3 --batch-limit 1 --crash n3", "restart n3", "run 30s"}) {
    ASSERT_TRUE(session().execute(q(line)));
  }
  QCoreApplication::sendPostedEvents();  // without the timers, which would check
  const auto* progress = window().findChild<QLabel*>(u"checks-progress"_s);
  EXPECT_TRUE(progress->isVisible() && progress->text().startsWith(u"Checking invariants: "_s));

  EXPECT_EQ(invariant("CiCoupled").state, CheckStatus::State::Unknown);
  keep_picture();

  wait_for_background_work(session());

  EXPECT_FALSE(progress->isVisible());
  EXPECT_EQ(invariant("CiCoupled").state, CheckStatus::State::Holds);
  EXPECT_TRUE(shell().banner()->isVisible());
}

TEST_F(Workspace, AClickOnAnUncheckedInvariantRunsItsCheck) {
  run({"until leader != none", "put a 1 &"});
  click(card(u"next-steps"_s).link());
  click_row(*qobject_cast<QAbstractItemView*>(shell().panel(u"checks"_s)), u"checked when"_s,
            ChecksModel::Invariant);
  EXPECT_EQ(session().typed().back().toStdString(), "show violations");
}

TEST_F(Workspace, AuthShowsTheMembersCurrentRevisionsBesideAnOlderRequest) {
  run({"until leader != none", "user add root:pw", "user grant-role root root", "auth enable",
       "put a 1 --user root:pw", "role add late --user root:pw", "settle"});
  window().show_view(WindowView::Requests);
  wait_for_background_work(session());
  for (const trace::TracedRequest& one : session().requests().requests().all()) {
    if (one.text.starts_with("put"))
      session().select({.kind = Ref::Kind::Request, .text = trace::request_name(one.no)});
  }
  const std::uint64_t now = member(1).auth.revision();
  EXPECT_EQ(view(u"auth"_s).picture().subtitle,
            text("auth revision: {} on n1, n2, n3; {} in request {}", now, now - 1,
                 session().selected().text));
  EXPECT_TRUE(q(view(u"request-trace"_s).picture().subtitle).contains(u"an older request"_s));
}

TEST_F(Workspace, ARightClickOnAMemberDoesNotPinThePanels) {
  window().show_view(WindowView::Overview);
  run({"until leader != none"});
  open_context_menu(u"cluster"_s, Ref::Kind::Member);
  ASSERT_NE(QApplication::activePopupWidget(), nullptr);
  EXPECT_EQ(session().pinned_member(), 0U);
  user_.press(Qt::Key_Escape);
}

TEST_F(Workspace, TheHeadlineWrapsALongSentenceAndOtherwiseKeepsItsHeight) {
  window().resize(1280, 800);
  window().show_view(WindowView::Overview);
  user_.settle();
  const int usual = shell().headline()->height();
  run({"until leader != none"});
  EXPECT_EQ(shell().headline()->height(), usual);
  keep_picture();
  for (QLabel* label : shell().headline()->findChildren<QLabel*>()) {
    label->setText(u"A long sentence goes on. "_s.repeated(14));
    user_.settle();
    const QRect needed =
        label->fontMetrics().boundingRect(label->rect(), Qt::TextWordWrap, label->text());
    EXPECT_TRUE(label->wordWrap());
    EXPECT_GE(label->visibleRegion().boundingRect().height(), needed.height());
    // The reason gives way to a sentence that wraps.
    label->setText(u"Short."_s);
    user_.settle();
  }
  EXPECT_EQ(window().size(), QSize(1280, 800));
}

}  // namespace
}  // namespace orrery::gui
