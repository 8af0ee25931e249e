// Tests the lab guide and the shell around it: statements are true, answers are proven, and the goal stays in view.
#include <algorithm>

#include <QFile>
#include <QLineEdit>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/paint/glossary.h"
#include "gui/qt/paint/inline_code.h"
#include "gui/scene/cluster/cluster_summary.h"
#include "gui/scene/timeline/key_events_line.h"
#include "tests/gui/cut_text.h"
#include "tests/gui/hands.h"
#include "tests/gui/small_lab.h"
#include "tests/gui/words.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::kSmallLab;
using testing::SmallLab;
using testing::WindowDriver;

bool is_seen(const QWidget* widget) {
  // A panel's own region excludes its opaque viewport.
  const auto* area = qobject_cast<const QAbstractScrollArea*>(widget);
  return !(area == nullptr ? widget : area->viewport())->visibleRegion().isEmpty();
}

// A student who has just opened the small lab.
class Student : public WindowDriver {
 public:
  explicit Student(const char* scenario = kSmallLab, const char* text = testing::kSmallText)
      : lab_(scenario) {
    lab_.write(u"lab.md"_s, text);
    EXPECT_TRUE(window().open(lab_.folder()));
    settle();
  }

  // Of the labs that come with the program.
  void open_lab(const char* name) {
    ASSERT_TRUE(window().open(testing::lab_path(name)));
    settle();
  }

  Guide& guide() { return window().guide(); }
  const OpenLab& lab() { return session().lab(); }

  void go_on_to_question() {
    for (int i = 0; i < 9 && !lab().waits_for_answer(); ++i)
      press(Qt::Key_Return, Qt::ControlModifier);
    ASSERT_TRUE(lab().waits_for_answer());
  }

  // Goes through the window, as the system's events do, so the second click lands on whatever is there by then.
  void double_click(const QWidget* widget) {
    QTest::mouseDClick(window().windowHandle(), Qt::LeftButton, {},
                       widget->mapTo(&window(), widget->rect().center()));
    settle();
  }

  // Answers what is asked on the way.
  void go_on_to_task() {
    for (int i = 0; i < 9 && !lab().task; ++i) {
      if (lab().waits_for_answer()) {
        answer(2);
        guide().proof().finish();
        settle();
      } else {
        press(Qt::Key_Return, Qt::ControlModifier);
      }
    }
    ASSERT_TRUE(lab().task);
  }

  // "b 2": what a client is to put.
  void put(const QString& arguments) {
    enter(u"put "_s + arguments);
    enter(u"settle"_s);
  }

 private:
  SmallLab lab_;
};

// -- the guide

TEST(GuideOfALab, OpensWithTheLabsTitleFirstTextAndContinueButton) {
  Student student;
  EXPECT_EQ(student.lab().part(), 0U);
  EXPECT_EQ(student.guide().text(), u"A leader is elected."_s);
  EXPECT_EQ(student.guide().title(), u"One put"_s);
  EXPECT_TRUE(is_seen(student.guide().continue_button()));
}

TEST(GuideOfALab, AfterAnAnswerPlaysTheOutcomeStepByStepAndThenShowsTheVerdict) {
  Student student;
  student.go_on_to_question();
  Guide& guide = student.guide();
  const script::Ask ask = *student.lab().question;
  const std::size_t question_position = student.session().position();
  student.answer(1);
  ASSERT_TRUE(guide.proof().is_playing());
  EXPECT_TRUE(is_seen(guide.question())) << "what was asked stands there while it is shown";
  EXPECT_FALSE(is_seen(&guide.verdict())) << "first the world, then the words";
  const std::size_t first = student.session().position();
  EXPECT_GT(first, question_position);

  student.press(Qt::Key_Space);
  EXPECT_FALSE(guide.proof().is_playing());
  EXPECT_GT(student.session().position(), first);
  EXPECT_FALSE(student.window().player().is_playing())
      << "the press ended the show, and nothing else";
  EXPECT_TRUE(is_seen(&guide.verdict()));
  EXPECT_TRUE(guide.verdict().text().contains(u"two or three"_s));
  EXPECT_EQ(guide.verdict().explanation(), q(ask.explanation));
  student.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_FALSE(is_seen(&guide.verdict()));
}

class SmallScreen : public ::testing::Test {
 protected:
  void go_to_task_of(std::size_t part, const char* lab = "33-stale-cache") {
    student_.window().resize(1366, 730);
    student_.open_lab(lab);
    ASSERT_TRUE(student_.session().lab_player().begin_part(part - 1));
    WindowDriver::settle();
    student_.go_on_to_task();
  }

  static QRect seen_of(const QWidget* widget) { return widget->visibleRegion().boundingRect(); }

  void expect_verdict_in_view() {
    const QWidget* verdict = &student_.guide().verdict();
    EXPECT_EQ(seen_of(verdict).top(), 0);
    EXPECT_GE(seen_of(verdict).height(), std::min(verdict->height(), 120));
  }

  void save_picture(const QString& name) {
    const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
    if (!folder.isEmpty()) student_.window().grab().save(u"%1/%2.png"_s.arg(folder, name));
  }

  Student student_;
};

TEST_F(SmallScreen, AVerdictAndThenEachNewHintAreInView) {
  ASSERT_NO_FATAL_FAILURE(go_to_task_of(4));
  save_picture(u"verdict"_s);
  expect_verdict_in_view();
  const HintList* hints = student_.guide().hints();
  for (int i = 0; i < 3; ++i) {
    student_.session().lab_player().show_hint();
    WindowDriver::settle();
    EXPECT_EQ(seen_of(hints).bottom(), hints->rect().bottom()) << i;
  }
  save_picture(u"hint"_s);
}

TEST_F(SmallScreen, AHintInADeadEndOffersTheWayBackAndStaysInViewWithRestart) {
  ASSERT_NO_FATAL_FAILURE(go_to_task_of(1, "15-transactions"));
  const std::size_t start = student_.session().position();
  student_.enter(u"run 1s"_s);
  for (int i = 0; i < 4; ++i) student_.click(student_.guide().hints()->next());
  save_picture(u"dead-end"_s);
  for (const Button* one : {student_.guide().hints()->next(), student_.guide().task()->again()})
    EXPECT_EQ(seen_of(one), one->rect());
  EXPECT_EQ(student_.session().lab_player().struggle(), "off the hinted path");
  student_.enter(u"run 1s"_s);
  EXPECT_EQ(student_.session().lab_player().struggle(), "off the hinted path");
  // This is how a lab is opened again.
  ASSERT_TRUE(student_.session().lab_player().look_back(student_.lab().part(), 0));
  WindowDriver::settle();
  EXPECT_EQ(student_.session().lab_player().struggle(), "off the hinted path");

  student_.click(student_.guide().task()->to_done());

  EXPECT_EQ(student_.session().position(), start);
  EXPECT_EQ(student_.session().lab_player().struggle(), "");
}

TEST_F(SmallScreen, AnOpenConsoleLeavesRoomForTheExplanationOfACompletedTask) {
  ASSERT_NO_FATAL_FAILURE(go_to_task_of(2));
  student_.enter(u"help reconcile"_s);
  student_.enter(u"reconcile cache --ordinal-names"_s);
  WindowDriver::settle();
  save_picture(u"console"_s);
  ASSERT_EQ(student_.lab().task->state, TaskState::State::Done);
  const TaskCard* closing = student_.guide().task();
  ASSERT_FALSE(closing->closing().isEmpty());
  EXPECT_EQ(seen_of(closing).top(), 0);
  EXPECT_GE(seen_of(closing).height(), std::min(closing->height(), 120));
}

TEST(GuideOfALab, LetsTheStudentActAndSaysWhenTheTaskIsDone) {
  Student student;
  student.go_on_to_task();
  Guide& guide = student.guide();
  EXPECT_TRUE(is_seen(guide.goal()));
  EXPECT_EQ(guide.goal()->displayed_text(), u"Write b = 2, until every member has it."_s);
  EXPECT_EQ(guide.continue_button()->text(), u"Task not complete yet"_s);
  EXPECT_EQ(guide.task()->closing(), QString());
  student.put(u"b 2"_s);
  EXPECT_EQ(guide.goal()->state(), u"Task complete."_s);
  EXPECT_EQ(guide.task()->closing(), u"Every member has it."_s) << "as to who was shown it";
  EXPECT_EQ(guide.continue_button()->text(), u"Continue to part 2"_s);

  const std::size_t done_at = student.session().position();
  student.press(Qt::Key_F10, Qt::ControlModifier);
  for (int i = 0; i < 9 && student.lab().task->state == TaskState::State::Done; ++i) {
    student.press(Qt::Key_F10, Qt::ControlModifier);
  }
  EXPECT_TRUE(guide.goal()->state().startsWith(u"The goal held at step"_s))
      << "what it says holds where the reader is: " << guide.goal()->state().toStdString();
  student.click(guide.task()->to_done());
  EXPECT_LE(student.session().position(), done_at);
  EXPECT_EQ(student.lab().task->state, TaskState::State::Done);

  student.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_EQ(student.lab().part(), 1U);
  EXPECT_TRUE(student.lab().done[0]);
}

TEST(GuideOfALab, AnUnfinishedTaskShowsTheCostOfSkippingAndCanBeResumedLater) {
  Student student;
  student.go_on_to_task();
  student.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_EQ(student.lab().part(), 0U);
  EXPECT_TRUE(student.guide().goal()->state().startsWith(u"Not done yet"_s));
  EXPECT_EQ(student.guide().continue_button()->text(), u"Skip it: costs 1 point"_s);
  student.click(student.guide().continue_button());
  EXPECT_EQ(student.lab().part(), 1U);
  EXPECT_FALSE(student.lab().done[0]);
  student.click(student.guide().parts()->parts()[0]);
  EXPECT_EQ(student.lab().part(), 0U) << "and be taken up again";
}

// Nothing happens between the question and the task: the reader himself makes the proof.
TEST(GuideOfALab, AnOperationRevealsTheAnswerToTheQuestionBeforeIt) {
  Student student;
  student.session().lab_player().begin_part(1);
  WindowDriver::settle();
  ASSERT_TRUE(student.lab().waits_for_answer());
  student.answer(2);
  Guide& guide = student.guide();
  EXPECT_TRUE(is_seen(guide.goal()));
  EXPECT_FALSE(is_seen(&guide.verdict())) << "first the world, then the words";
  student.put(u"c 3"_s);
  EXPECT_EQ(student.lab().task->state, TaskState::State::Done);
  EXPECT_TRUE(is_seen(&guide.verdict()));
  EXPECT_TRUE(guide.verdict().text().startsWith(u"Incorrect. The answer is: "_s))
      << guide.verdict().text().toStdString();
}

// As in the terminal and the page.
TEST(GuideOfALab, ATaskWithAnEmbeddedQuestionIsDoneWhenItsGoalIsMet) {
  Student student(R"(cluster 3 --seed 1 --as v3.6
settle
task Write b = 2.
ask Which revision will it get?
- 1
+ 2

put b 2
goal any m: m.value("b") == "2"
)");
  student.go_on_to_task();
  EXPECT_EQ(student.lab().task->state, TaskState::State::Open);
  student.put(u"b 2"_s);
  EXPECT_EQ(student.lab().task->state, TaskState::State::Done);
}

TEST(GuideOfALab, ATaskWithOnlyAQuestionIsDoneOnceItIsAnswered) {
  Student student;
  student.open_lab("06-power-cut");
  student.session().lab_player().begin_part(1);
  WindowDriver::settle();
  student.go_on_to_question();
  student.guide().proof().finish();
  WindowDriver::settle();
  auto* const field = student.guide().question()->findChild<QLineEdit*>();
  ASSERT_TRUE(field != nullptr && field->isVisible());
  field->setFocus();
  QTest::keyClicks(field, u"1 2"_s);
  student.press(Qt::Key_Return);
  ASSERT_TRUE(student.lab().task);
  EXPECT_TRUE(is_seen(&student.guide().verdict())) << "done is not the same as right";
  EXPECT_EQ(student.lab().task->state, TaskState::State::Done);
}

TEST(GuideOfALab, ATaskCanBeRestartedAndShowingItsSolutionDoesNotCountAsDone) {
  Student student;
  student.go_on_to_task();
  const std::size_t begun_at = student.session().position();
  student.put(u"b 1"_s);
  student.click(student.guide().task()->again());
  EXPECT_EQ(student.session().position(), begun_at);
  EXPECT_TRUE(student.lab().task);

  student.press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
  EXPECT_FALSE(student.lab().task);
  EXPECT_EQ(student.guide().text(), u"Every member has it."_s);
  student.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_TRUE(student.guide().text().startsWith(u"That was one possible solution."_s));
  EXPECT_FALSE(student.lab().done[0]) << "the lab has done it";
  student.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_EQ(student.lab().part(), 1U);
}

TEST(GuideOfALab, ThePartsTextStaysVisibleAfterACommandOrATaskRestart) {
  Student student;
  student.go_on_to_task();
  const QString narration_text = u"A leader is elected.\nIt is written."_s;
  EXPECT_EQ(student.guide().text(), narration_text);
  student.session().execute(u"crash n1"_s);
  WindowDriver::settle();
  EXPECT_EQ(student.guide().text(), narration_text);
  student.click(student.guide().task()->again());
  EXPECT_EQ(student.guide().text(), narration_text);
  student.press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
  ASSERT_TRUE(student.lab().shows_way);
  student.click(student.guide().task()->again());
  EXPECT_EQ(student.guide().text(), narration_text)
      << "who was shown a way and tries himself reads them again";
}

constexpr const char* kLongPart = R"(# For tests.
cluster 3
say The first of many words. %1
task Crash n1. %1
crash n1
goal n1.status == down
)";

TEST(GuideOfALab, TheTaskStaysVisibleWhenTheTextDoesNotFit) {
  const QString many = u"One member leads, and the others copy what it writes. "_s.repeated(12);
  Student student(QString::fromLatin1(kLongPart).arg(many).toUtf8().constData());
  student.go_on_to_task();
  const Guide& guide = student.guide();
  EXPECT_TRUE(guide.text().startsWith(u"The first of many words."_s)) << "none of it is left out";
  const GoalCard* goal = student.guide().goal();
  for (QScrollArea* area : guide.findChildren<QScrollArea*>(Qt::FindDirectChildrenOnly)) {
    for (const int place : {0, 10'000}) {
      area->verticalScrollBar()->setValue(place);
      EXPECT_EQ(goal->visibleRegion().boundingRect(), goal->rect());
    }
  }
  EXPECT_GT(goal->height(), 200);
}

TEST(GuideOfALab, ANewPartClearsTheSelection) {
  Student student;
  student.go_on_to_task();
  student.session().select({.kind = Ref::Kind::Link, .text = "c1->n1"});
  WindowDriver::settle();
  ASSERT_EQ(student.session().selected().kind, Ref::Kind::Link);
  student.session().lab_player().begin_part(1);
  WindowDriver::settle();
  EXPECT_EQ(student.session().selected().kind, Ref::Kind::Nothing);
}

TEST(GuideOfALab, TheQuestionAfterASkippedTaskCanBeAnsweredByKeyboard) {
  Student student;
  student.go_on_to_task();
  student.press(Qt::Key_Return, Qt::ControlModifier);
  student.press(Qt::Key_Return, Qt::ControlModifier);
  ASSERT_EQ(student.lab().part(), 1U);
  ASSERT_TRUE(student.lab().waits_for_answer());
  EXPECT_TRUE(student.guide().question()->has_keyboard());
  student.answer(2);
  EXPECT_FALSE(student.lab().waits_for_answer());
}

constexpr const char* kMarked = R"(# For tests.
cluster 3
ask What comes of `campaign n2`?
+ n2 asks with `MsgVote`
- `nothing`
= `campaign` is what a timeout does.

task Do it: `campaign n2`.
campaign n2
until leader == n2 within 1s
goal leader == n2
say So `campaign` it was.
)";

// The marks around code that are seen as they were written.
int raw_marks(const QWidget& part) {
  int out = 0;
  for (const QLabel* one : part.findChildren<QLabel*>()) {
    out += static_cast<int>(one->text().count(u'`'));
  }
  for (const QAbstractButton* one : part.findChildren<QAbstractButton*>()) {
    out += static_cast<int>(one->text().count(u'`'));
  }
  return out;
}

TEST(GuideOfALab, BacktickedCodeIsRenderedWithoutRawMarkupInAllLabText) {
  Student student(kMarked);
  Guide& guide = student.guide();
  const LabPanel& panel = *student.window().shell().lab();
  const auto expect_no_marks = [&](const char* when) {
    WindowDriver::settle();
    EXPECT_EQ(raw_marks(guide), 0) << when;
    EXPECT_EQ(raw_marks(panel), 0) << when;
  };
  ASSERT_TRUE(student.lab().waits_for_answer());
  EXPECT_EQ(guide.question()->text(), u"What comes of `campaign n2`?"_s);
  expect_no_marks("asked");
  student.answer(2);
  expect_no_marks("answered");
  student.session().execute(u"campaign n2"_s);
  student.session().execute(u"until leader == n2 within 1s"_s);
  WindowDriver::settle();
  ASSERT_EQ(student.lab().task->state, TaskState::State::Done);
  EXPECT_TRUE(is_seen(&guide.verdict()));
  expect_no_marks("done");
}

TEST(GuideOfALab, DescribesTheClusterAfterSteppingBackAndContinueReturnsToTheLabsStep) {
  Student student;
  Guide& guide = student.guide();
  const QString narration_text = student.lab().narration_text;
  ASSERT_EQ(guide.text(), narration_text);
  const std::size_t stood = student.session().position();
  student.click(student.window().tools().back());
  ASSERT_LT(student.session().position(), stood);
  EXPECT_EQ(guide.text(), q(describe_current_state(student.world())));
  student.session().execute(u"crash n1"_s);
  student.click(guide.continue_button());
  EXPECT_EQ(student.session().position(), stood);
  EXPECT_TRUE(student.world().member(1).up()) << "the lab's world is as it was";
  student.press(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_FALSE(student.world().member(1).up()) << "and so is the reader's";
}

TEST(GuideOfALab, TheContinueButtonNeverMoves) {
  Student student;
  const Button* button = student.guide().continue_button();
  const QPoint place = button->mapTo(&student.window(), QPoint());
  for (int i = 0; i < 20 && !student.lab().is_over(); ++i) {
    if (student.lab().waits_for_answer()) {
      student.answer(1);
      student.guide().proof().finish();
    } else {
      student.press(Qt::Key_Return, Qt::ControlModifier);
    }
    if (student.lab().is_over()) break;
    EXPECT_EQ(button->mapTo(&student.window(), QPoint()), place);
    EXPECT_TRUE(is_seen(button));
  }
  EXPECT_TRUE(student.lab().is_over());
}

TEST(GuideOfALab, TheGoalStaysVisibleInEveryLayoutWithTheWhyPanelOpenOrMaximized) {
  Student student;
  student.go_on_to_task();
  const auto expect_goal = [&](std::string_view where) {
    WindowDriver::settle();
    const LabText* text = student.guide().goal()->text();
    EXPECT_EQ(text->visibleRegion().boundingRect(), text->rect()) << where;
    // A lecture shows the console only while it is used.
    EXPECT_EQ(is_seen(student.window().shell().console()->line()), where != "lecture") << where;
  };
  for (const LayoutSpec& layout : layouts()) {
    student.window().show_view(view_of(layout));
    expect_goal(layout.name);
    student.press(Qt::Key_F4);
    ASSERT_TRUE(is_seen(student.window().shell().why()));
    expect_goal(layout.name);
    student.window().shell().dock_area()->toggle_maximized(u"why"_s);
    expect_goal(layout.name);
    student.press(Qt::Key_F4);
  }
  apply_theme(Theme());
}

// Answers the open question, whose choices must all be on screen.
void answer_visible_question(WindowDriver& driver) {
  const script::Ask ask = *driver.session().lab().question;
  for (const Choosable* choice : driver.window().guide().question()->findChildren<Choosable*>()) {
    if (choice->isHidden()) continue;
    EXPECT_EQ(choice->visibleRegion().boundingRect().height(), choice->height()) << ask.question;
  }
  testing::expect_no_cut_text(driver.window());
  driver.session().lab_player().answer_lab(ask.choices.empty() ? 0 : 1);
}

class EveryLab : public ::testing::TestWithParam<int> {};

TEST_P(EveryLab, ShowsEachGoalAndChoiceWithoutScrollingAt1280By800) {
  WindowDriver driver;
  Session& session = driver.session();
  ASSERT_TRUE(driver.window().open(QString::number(GetParam())));
  WindowDriver::settle();
  Guide& guide = driver.window().guide();
  const QString pictures = qEnvironmentVariable("ORRERY_PICTURES");
  for (qsizetype part = 0; part < session.lab().parts.size(); ++part) {
    const auto is_in_part = [&] {
      return session.lab().part() == static_cast<std::size_t>(part) && !session.lab().is_over();
    };
    if (!is_in_part()) session.lab_player().begin_part(static_cast<std::size_t>(part));
    for (int i = 0; i < 30 && is_in_part() && !session.lab().task; ++i) {
      if (!session.lab().waits_for_answer()) {
        session.lab_player().continue_lab();
      } else {
        WindowDriver::settle();
        answer_visible_question(driver);
      }
      guide.proof().finish();
      WindowDriver::settle();
    }
    if (!is_in_part()) continue;  // the part has only questions
    ASSERT_TRUE(session.lab().task) << "part " << part + 1;
    guide.proof().finish();
    WindowDriver::settle();
    if (!pictures.isEmpty())
      driver.window().grab().save(
          u"%1/goal-%2-%3.png"_s.arg(pictures).arg(GetParam()).arg(part + 1));
    testing::expect_no_cut_text(driver.window());
    GoalCard* goal = guide.goal();
    EXPECT_FALSE(goal->scrolls()) << "part " << part + 1;
    EXPECT_EQ(goal->text()->visibleRegion().boundingRect(), goal->text()->rect())
        << "part " << part + 1;
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, EveryLab, ::testing::Range(1, 34));

// -- the first ten minutes

// A lab that plays scenes between its passages and names commands in its tasks, as teachers' own labs may.
constexpr const char* kNarratedLab = R"(# For tests.
cluster 3 --seed 1 --as v3.6
focus stage
say This cluster has three members.
until leader != none within 5s
say One of them has won the election.
settle
task Write the key hello with the value world1: `put hello world1`.
put hello world1
goal any m: m.value("hello") == "world1"
)";

TEST(FirstMinutes, TheFirstElectionIsAnimatedWhileTheGuideTextStays) {
  Student student(kNarratedLab);
  Guide& guide = student.guide();
  const QString guide_text = guide.text();
  student.click(guide.continue_button());
  ASSERT_TRUE(guide.proof().is_playing());
  EXPECT_EQ(guide.text(), guide_text) << "what was read stays while it is shown";
  const std::size_t first = student.session().position();
  student.press(Qt::Key_Space);
  EXPECT_GT(student.session().position(), first);
  EXPECT_NE(guide.text(), guide_text);
}

TEST(FirstMinutes, ACommandThatEndsTheAnimationKeepsItsFirstLetter) {
  Student student(kNarratedLab);
  student.click(student.guide().continue_button());
  ASSERT_TRUE(student.guide().proof().is_playing());
  student.enter(u"print 1"_s);
  EXPECT_EQ(student.session().typed().back().toStdString(), "print 1");
}

TEST(FirstMinutes, ADoubleClickOnContinueDoesNotSkipTheElection) {
  Student student(kNarratedLab);
  student.double_click(student.guide().continue_button());
  EXPECT_TRUE(student.guide().proof().is_playing());
  EXPECT_EQ(student.lab().text_counter, 2U);
}

TEST(GuideOfALab, ADoubleClickOnAChoiceDoesNotSkipTheAnimationOfTheOutcome) {
  Student student;
  student.go_on_to_question();
  student.double_click(student.guide().question()->findChildren<QAbstractButton*>().back());
  EXPECT_TRUE(student.guide().proof().is_playing());
}

TEST(GuideOfALab, OpensTheViewOfEachPartAndSelectsItsItem) {
  Student student;
  student.open_lab("05-commit-rule");
  student.session().lab_player().begin_part(1);
  WindowDriver::settle();
  const QWidget* inside = student.window().shell().panel(u"raft-logs"_s);
  EXPECT_TRUE(is_seen(inside));
  EXPECT_EQ(student.session().selected(),
            (Ref{.kind = Ref::Kind::Entry, .member = 1, .number = 7}));
  student.go_on_to_question();
  EXPECT_TRUE(is_seen(student.guide().question()));

  student.open_lab("03-voting");
  EXPECT_FALSE(is_seen(inside)) << "this lab is about the cluster";
}

TEST(GuideOfALab, EndsWithTheKeyTerms) {
  Student student;
  student.open_lab("23-a-vote-kept");
  student.go_on_to_question();
  student.answer(2);
  ASSERT_TRUE(student.lab().task);
  EXPECT_TRUE(student.guide().review().isEmpty());
  for (const char* line : {"restart n2", "campaign n3", "run 20ms"}) {
    student.session().execute(QString::fromLatin1(line));
  }
  WindowDriver::settle();
  EXPECT_TRUE(student.guide().review().startsWith(u"Key terms:"_s));
}

TEST(FirstMinutes, TheFirstTaskCanBeDoneWithButtonsThatShowTheirCommands) {
  Student student(kNarratedLab, "# Lab 1: only the first labs have buttons\n\n## Part 1: a put\n");
  student.go_on_to_task();
  student.guide().proof().finish();  // the task is hidden while the scene before it plays
  WindowDriver::settle();
  const std::vector<OfferedAction> operations = actions_in(student.lab().given);
  ASSERT_EQ(operations.size(), 1U);
  EXPECT_EQ(operations[0].label, u"Write hello = world1"_s);
  EXPECT_EQ(operations[0].line, u"put hello world1"_s);
  const ActionButtons& offered = *student.guide().task()->action_buttons();
  // What is done needs no more buttons.
  for (std::size_t i = 0; i < offered.buttons().size(); ++i) student.click(offered.buttons()[i]);
  EXPECT_EQ(student.lab().task->state, TaskState::State::Done) << "no line had to be typed";
}

TEST(FirstMinutes, GlossaryTermsInLabTextLinkToTheirDefinitionsExceptInCode) {
  const QString html =
      with_glossary_terms(as_html(u"The leader has a log. `log` it, leader!"_s), QColor(Qt::black));
  EXPECT_EQ(html.count(u"<a href"_s), 2) << html.toStdString();
  EXPECT_TRUE(html.contains(u"<code>log</code>"_s)) << "a line of code is no word";
  EXPECT_FALSE(with_glossary_terms(u"Key terms:"_s, QColor(Qt::black)).contains(u">terms<"_s));
  EXPECT_TRUE(meaning_of(u"entries"_s).startsWith(u"An entry"_s));
  EXPECT_TRUE(meaning_of(u"hello"_s).isEmpty());
}

TEST(GuideOfAScript, TheTitleIsTheScriptsFirstCommentSentenceOrElseItsFileName) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const auto title_of = [&](const char* text) {
    const QString script = folder.filePath(u"mine.crank"_s);
    QFile file(script);
    EXPECT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(text);
    file.close();
    EXPECT_TRUE(driver.window().open(script));
    return driver.session().lab().title;
  };
  EXPECT_EQ(title_of("# A leader is lost. Then another.\ncluster 3\nsay Hello.\n"),
            u"A leader is lost"_s);
  EXPECT_EQ(title_of("cluster 3\nsay Hello.\n"), u"mine.crank"_s);
}

TEST(ClusterStatusText, TheStatusTextNamesTheLeaderReplicationProgressAndCrashedMembers) {
  Session session;
  EXPECT_EQ(describe_current_state(session.world()), "There is no leader.");
  session.execute(u"until leader != none within 5s"_s);
  session.execute(u"settle"_s);
  EXPECT_TRUE(q(describe_current_state(session.world()))
                  .contains(u"is the leader of term 2. Entries up to"_s))
      << describe_current_state(session.world());
  session.execute(u"put hello world1 &"_s);
  session.execute(u"until leader.last > leader.commit within 1s"_s);
  const QString waits = q(describe_current_state(session.world()));
  EXPECT_TRUE(waits.contains(u"is on 0 of 3 disks. c1 waits"_s)) << waits.toStdString();
  session.execute(u"crash n1"_s);
  EXPECT_TRUE(q(describe_current_state(session.world())).contains(u"n1 is down."_s));
}

// -- time

TEST(Landmarks, TheTimelineLabelsAClientRequestANewLeaderAndTheCurrentStep) {
  testing::application();
  Session session;
  session.execute(u"until leader != none within 5s"_s);
  session.execute(u"settle"_s);
  session.execute(u"put hello world1"_s);
  session.execute(u"settle"_s);
  const Scene scene = scene_of(session, Theme(), QSizeF(950, 88), {});
  const Picture picture =
      draw_landmarks(session.timeline(), session.branch_summary(), session.steps(), scene);
  QStringList written;
  for (const Shape& one : picture.shapes) written << q(one.text);
  EXPECT_TRUE(written.filter(u"leads term 2"_s).size() == 1) << written.join(u'|').toStdString();
  EXPECT_TRUE(written.contains(u"put hello world1"_s));
  EXPECT_TRUE(written.contains(u"now"_s));
}

TEST(Branches, TheTimelineMenuListsSwitchesAndComparesBranches) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  for (const char* line :
       {"until leader != none within 5s", "settle", "mark calm", "crash n1", "back", "crash n2"}) {
    driver.enter(q(line));
  }
  WindowShell& shell = driver.window().shell();
  EXPECT_EQ(shell.timeline()->branches()->text(), u"branch"_s);
  driver.click(shell.timeline()->branches());
  driver.choose(u"main: "_s);
  EXPECT_FALSE(driver.world().member(1).up());
  EXPECT_TRUE(driver.world().member(2).up());
  driver.run_menu_item(u"Compare two branches"_s);
  auto* comparison = qobject_cast<PicturePanel*>(shell.panel(u"compare"_s));
  ASSERT_TRUE(is_seen(comparison));
  const QString text = q(comparison->picture().text_twin());
  EXPECT_TRUE(text.contains(u"n1"_s) && text.contains(u"n2"_s)) << text.toStdString();
  driver.click(shell.timeline()->branches());
  driver.choose(u"1. calm"_s);
  EXPECT_TRUE(driver.world().member(1).up());
}

// -- an invariant violation

constexpr const char* kForgetful = R"(until leader != none within 10s
settle
crash n1
restart n1 --bug compact_stops_at_generation_ending_at_rev
settle
put a 1
txn

del "\x00" --from-key
put a 2


settle
compact 3
settle
say That was all.
)";

TEST(ViolationInGuide, ShowsABannerThatCanShrinkTheRunAndJumpToTheViolatingStep) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString script = folder.filePath(u"forgetful.crank"_s);
  QFile file(script);
  ASSERT_TRUE(file.open(QIODevice::WriteOnly));
  file.write(kForgetful);
  file.close();
  ASSERT_TRUE(driver.window().open(script));
  ViolationBanner* banner = driver.window().shell().banner();
  WindowDriver::settle();
  EXPECT_FALSE(is_seen(banner)) << "all promises hold at the beginning";
  while (driver.session().lab_player().continue_lab()) WindowDriver::settle();
  ASSERT_TRUE(is_seen(banner));
  EXPECT_TRUE(banner->promise().contains(u" (Watch"_s)) << banner->promise().toStdString();
  EXPECT_TRUE(banner->witness().startsWith(u"on n1, the compaction at 3 removed"_s))
      << banner->witness().toStdString();
  const QString shorter = folder.filePath(u"shorter.crank"_s);
  const RunId original = driver.session().switcher().current_run().id;
  driver.click(banner->shorter());
  ASSERT_NE(driver.session().switcher().current_run().id, original)
      << banner->witness().toStdString();
  ASSERT_TRUE(is_seen(banner)) << "the shrunk run violates it too";
  ASSERT_TRUE(banner->save(shorter)) << banner->witness().toStdString();
  const std::size_t shrunk_steps = driver.session().position();
  ASSERT_TRUE(driver.session().switcher().switch_run(original));
  WindowDriver::settle();
  EXPECT_LT(shrunk_steps, driver.session().position());
  Session again;
  EXPECT_TRUE(again.execute(u"include "_s + shorter)) << again.error_message().toStdString();
  EXPECT_TRUE(again.execute(u"expect violations(\"WatchResumable\") > 0"_s));

  const std::size_t end = driver.session().position();
  driver.click(banner->to_moment());
  EXPECT_LT(driver.session().position(), end);
  EXPECT_TRUE(is_seen(banner));
  driver.press(Qt::Key_F10, Qt::ControlModifier);
  EXPECT_FALSE(is_seen(banner)) << "it wasn't broken yet";
}

TEST(ViolationInGuide, TheBannerIsHiddenInALabUntilTheTaskIsDone) {
  Student student;
  student.open_lab("17-lost-delete");
  const ViolationBanner* banner = student.window().shell().banner();
  EXPECT_FALSE(is_seen(banner)) << "it opens with an invariant violation, and asks which";
  student.go_on_to_task();
  EXPECT_FALSE(is_seen(banner));
  student.session().execute(u"put k2 new"_s);
  student.session().execute(u"run 1s"_s);
  WindowDriver::settle();
  ASSERT_EQ(student.lab().task->state, TaskState::State::Done);
  EXPECT_TRUE(is_seen(banner));
}

// -- a lecture

TEST(ALecture, TheLectureViewEnlargesTextAndLeavingItRestoresTheSize) {
  WindowDriver driver(QSize(1920, 1080));
  driver.press(Qt::Key_6, Qt::ControlModifier);
  ASSERT_EQ(driver.window().view(), WindowView::Lecture);
  EXPECT_EQ(driver.window().theme().scale(), 150);
  EXPECT_GT(driver.window().shell().cluster()->width(), 1800);
  driver.press(Qt::Key_Escape);
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
  EXPECT_EQ(driver.window().theme().scale(), 100);
}

}  // namespace
}  // namespace orrery::gui
