// Tests that a student can complete each scenario from the start page in at most 15 mouse and keyboard actions.
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/panels/console_panel.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

constexpr int kMaxActs = 15;

std::uint32_t leader_of(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up() && world.member(no).running().raft.is_leader()) return no;
  }
  return 0;
}

bool has_key(const sim::World& world, std::uint32_t member, const char* key) {
  const auto& memory = world.member(member).running();
  return memory.store.index().find_key(key) != nullptr;
}

Ref member_ref(std::uint32_t member) {
  return {.kind = Ref::Kind::Member, .member = member};
}

// A cluster with a leader: three acts.
void begin_with_leader(WindowDriver& driver) {
  driver.press(Qt::Key_N, Qt::ControlModifier);
  ASSERT_EQ(driver.window().view(), WindowView::Overview);
  driver.click(driver.window().tools().run_to());
  driver.choose(u"a new leader"_s);
  ASSERT_NE(leader_of(driver.world()), 0U);
}

void run_to(WindowDriver& driver, const QString& goal) {
  driver.click(driver.window().tools().run_to());
  driver.choose(goal);
}

bool has_answer(const sim::World& world, std::size_t call) {
  const client::Client& client = **world.clients().find(1);
  return client.calls().size() >= call && client.calls().last()->second.answer.has_value();
}

// The leader gets the first put and crashes before anybody else hears of it; the second is answered.
TEST(FailoverScenarios, AnUnreplicatedPutIsLostWhenTheLeaderCrashesAndTheNextPutSucceeds) {
  WindowDriver driver;
  begin_with_leader(driver);
  const std::uint32_t leader = leader_of(driver.world());
  driver.act_in_cluster(member_ref(leader), u"Send a request"_s);
  driver.press(Qt::Key_Return);
  while (!driver.sentence().endsWith(u"receives c1's request."_s) && driver.acts() < kMaxActs) {
    driver.press(Qt::Key_F10);
  }
  driver.act_in_cluster(member_ref(leader), u"Crash"_s);
  ASSERT_FALSE(driver.world().member(leader).up());
  run_to(driver, u"a new leader"_s);
  const std::uint32_t next = leader_of(driver.world());
  ASSERT_TRUE(next != 0 && next != leader);
  ASSERT_TRUE(has_answer(driver.world(), 1));
  const client::Client& first = **driver.world().clients().find(1);
  EXPECT_TRUE(first.calls().last()->second.answer->error) << "nobody was promised it";
  EXPECT_FALSE(has_key(driver.world(), next, "hello"));

  driver.enter(u"put hello world1 &"_s);
  run_to(driver, u"a response to a client"_s);
  EXPECT_LE(driver.acts(), kMaxActs);
  ASSERT_TRUE(has_answer(driver.world(), 2));
  const client::Client& second = **driver.world().clients().find(1);
  EXPECT_FALSE(second.calls().last()->second.answer->error);
  EXPECT_TRUE(has_key(driver.world(), leader_of(driver.world()), "hello"));
}

TEST(FailoverScenarios, AnAcknowledgedPutSurvivesALeaderCrash) {
  WindowDriver driver;
  begin_with_leader(driver);
  const std::uint32_t leader = leader_of(driver.world());
  driver.enter(u"put hello world1 &"_s);
  run_to(driver, u"a response to a client"_s);
  driver.act_in_cluster(member_ref(leader), u"Crash"_s);
  run_to(driver, u"a new leader"_s);
  EXPECT_LE(driver.acts(), kMaxActs);
  const std::uint32_t next = leader_of(driver.world());
  ASSERT_TRUE(next != 0 && next != leader);
  driver.enter(u"settle"_s);
  EXPECT_TRUE(has_key(driver.world(), next, "hello"));
}

// All three stand at the same time, each votes for itself; then one of them is alone in time.
TEST(FailoverScenarios, ASplitVoteElectsNobodyAndALaterElectionSucceeds) {
  WindowDriver driver;
  driver.press(Qt::Key_N, Qt::ControlModifier);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    driver.act_in_cluster(member_ref(no), u"election timeout"_s);
    EXPECT_EQ(
        driver.sentence(),
        u"n%1's election timeout fires. It becomes a pre-candidate and sends PreVote."_s.arg(no));
  }
  run_to(driver, u"the next event marked on the timeline"_s);
  EXPECT_EQ(driver.sentence(), u"Split vote: no candidate gets 2 of 3 votes in term 2."_s);
  EXPECT_EQ(leader_of(driver.world()), 0U);
  run_to(driver, u"a new leader"_s);
  EXPECT_NE(leader_of(driver.world()), 0U);
  EXPECT_LE(driver.acts(), kMaxActs);
}

TEST(FailoverScenarios, AWatchFromAPastRevisionStartsUnsyncedAndCatchesUp) {
  WindowDriver driver;
  begin_with_leader(driver);
  driver.enter(u"put hello world1 &"_s);
  run_to(driver, u"a response to a client"_s);
  driver.enter(u"watch hello --rev=1 &"_s);
  const auto pool = [&](auto&& of) {
    std::size_t count = 0;
    for (std::uint32_t no = 1; no <= 3; ++no)
      count += of(driver.world().member(no).running().watches);
    return count;
  };
  const auto behind = [&] { return pool([](const auto& w) { return w.unsynced().size(); }); };
  while (behind() == 0 && driver.acts() < kMaxActs) driver.press(Qt::Key_F10);
  EXPECT_EQ(behind(), 1U) << driver.sentence().toStdString();
  run_to(driver, u"the next watch event"_s);
  EXPECT_EQ(behind(), 0U);
  EXPECT_LE(driver.acts(), kMaxActs);
  const client::Client& client = **driver.world().clients().find(1);
  ASSERT_FALSE(client.watches().empty());
  EXPECT_EQ(client.watches().begin()->second.events, 1U);
}

// -- what went wrong before

TEST(Regression, EnterDeliversTheSelectedMessageAndASecondEnterDoesNothing) {
  WindowDriver driver;
  begin_with_leader(driver);
  driver.enter(u"put hello world1 &"_s);
  driver.press(Qt::Key_Escape);
  driver.press(Qt::Key_1);
  ASSERT_EQ(driver.session().selected().kind, Ref::Kind::Message);
  const std::size_t before = driver.session().position();
  driver.press(Qt::Key_Return);
  EXPECT_EQ(driver.session().position(), before + 1);
  EXPECT_EQ(driver.session().selected().kind, Ref::Kind::Nothing) << "it has arrived";
  driver.press(Qt::Key_Return);
  EXPECT_EQ(driver.session().position(), before + 1) << "Enter took another one";
}

TEST(Regression, TheWindowStaysResponsiveDuringALongRunAndEscapeStopsTheRun) {
  WindowDriver driver;
  begin_with_leader(driver);
  int seen = 0;
  QTimer beat;
  QObject::connect(&beat, &QTimer::timeout, [&] {
    if (driver.session().is_busy() && ++seen == 4) {
      QTest::keyClick(&driver.window(), Qt::Key_Escape);
    }
  });
  beat.start(20);
  EXPECT_FALSE(driver.session().execute(u"run 2000000s"_s));
  EXPECT_GE(seen, 4);
  EXPECT_FALSE(driver.session().is_busy());
  EXPECT_TRUE(driver.session().error_message().contains(u"stopped at step"_s));
  EXPECT_TRUE(driver.session().execute(u"step 3"_s)) << "the cluster goes on";
}

TEST(Regression, TypingACommandWhileAQuizQuestionHasFocusDoesNotAnswerIt) {
  WindowDriver driver;
  driver.click(driver.window().start().invitations()[0]);
  while (!driver.session().lab().waits_for_answer())
    driver.press(Qt::Key_Return, Qt::ControlModifier);
  ASSERT_TRUE(driver.window().guide().question()->has_keyboard());
  driver.enter(u"break leader == n1"_s);
  EXPECT_TRUE(driver.session().lab().waits_for_answer());
  EXPECT_EQ(driver.session().breakpoints().size(), 1U);
  driver.press(Qt::Key_Return, Qt::ControlModifier);
  driver.answer(2);
  EXPECT_FALSE(driver.session().lab().waits_for_answer());
}

TEST(Regression, TheSelectionIsClearedWhenTheSelectedItemNoLongerExists) {
  Session session;
  session.execute(u"until leader != none within 5s"_s);
  session.select({.kind = Ref::Kind::Step, .number = session.position()});
  session.execute(u"jump 3"_s);
  EXPECT_EQ(session.selected().kind, Ref::Kind::Nothing);
  session.select(member_ref(2));
  session.execute(u"jump 5"_s);
  EXPECT_EQ(session.selected(), member_ref(2));
}

TEST(Regression, PerMemberPanelsShowTheMemberSelectedLast) {
  Session session;
  session.execute(u"until leader != none within 5s"_s);
  session.execute(u"put hello world1 &"_s);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    session.select(member_ref(no));
    session.select({.kind = Ref::Kind::Client, .number = 1});
    EXPECT_EQ(session.shown_member(), no) << "a client is no member";
  }
}

TEST(Regression, ActivatingACutLinkHealsOnlyThatLink) {
  WindowDriver driver;
  driver.window().show_view(WindowView::Debugger);
  driver.session().execute(u"cut n1<->n2"_s);
  driver.session().execute(u"cut n1<->n3"_s);
  auto* canvas = qobject_cast<PicturePanel*>(driver.window().shell().panel(u"cluster"_s));
  for (std::size_t i = 0; i < canvas->picture().items.size(); ++i) {
    if (canvas->picture().items[i].command.starts_with("heal")) {
      canvas->act_on(static_cast<int>(i));
      break;
    }
  }
  EXPECT_EQ(driver.world().network().cuts().size(), 2U) << "the other cut stays, both ways";
}

// -- what can't be opened

TEST(Opening, ABadFileShowsANoticeWithItsPathAndTheStartPageStaysUsable) {
  WindowDriver driver;
  QTemporaryDir folder;
  const QString picture = folder.filePath(u"holiday.png"_s);
  ASSERT_TRUE(QImage(4, 4, QImage::Format_RGB32).save(picture));
  const QString run = folder.filePath(u"torn.orrery"_s);
  EXPECT_TRUE(QFile(run).open(QIODevice::WriteOnly));
  for (const QString& path : {picture, run, folder.path(), u"/nowhere/at-all.orrery"_s}) {
    EXPECT_FALSE(driver.window().open(path));
    const QString text = driver.window().notices().text();
    EXPECT_TRUE(text.contains(path)) << text.toStdString();
    EXPECT_TRUE(driver.window().notices().isVisible());
    EXPECT_EQ(driver.window().view(), WindowView::Start);
  }
  driver.click(driver.window().start().invitations()[1]);
  EXPECT_EQ(driver.window().view(), WindowView::Debugger);
}

TEST(Opening, ASavedRunAndADataDirectoryAreOpened) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString run = folder.filePath(u"a.orrery"_s);
  const QString data = folder.filePath(u"n1.etcd"_s);
  driver.session().execute(u"until leader != none within 5s"_s);
  driver.session().execute(u"put hello world1"_s);
  driver.session().execute(u"settle"_s);
  const auto before = driver.world();
  ASSERT_TRUE(driver.session().execute(u"save "_s + run));
  // One of three could not elect itself, and a store alone may lack what is only in the log.
  for (const char* line :
       {"cluster 1", "until leader != none within 5s", "put hello world1", "settle"}) {
    ASSERT_TRUE(driver.session().execute(q(line)));
  }
  ASSERT_TRUE(driver.session().execute(u"eject n1 "_s + data));
  driver.session().files().begin_again();
  ASSERT_TRUE(driver.window().open(run)) << driver.window().notices().text().toStdString();
  EXPECT_EQ(driver.world(), before);
  ASSERT_TRUE(driver.window().open(data)) << driver.window().notices().text().toStdString();
  ASSERT_TRUE(driver.session().execute(u"settle"_s));
  EXPECT_TRUE(has_key(driver.world(), 1, "hello"));
}

// -- by keyboard alone

TEST(KeyboardOnly, TheDownKeyVisitsEveryClusterItemAndEachHasAUniqueAccessibleName) {
  WindowDriver driver;
  begin_with_leader(driver);
  PicturePanel* stage = driver.window().shell().cluster();
  ASSERT_TRUE(stage->hasFocus());
  const auto count = stage->picture().items.size();
  ASSERT_GE(count, 3U);
  QStringList names;
  for (std::size_t i = 0; i < count; ++i) {
    driver.press(Qt::Key_Down);
    names << stage->accessibleDescription();
    EXPECT_FALSE(names.back().isEmpty());
  }
  EXPECT_TRUE(names.first().startsWith(u"n1"_s)) << names.first().toStdString();
  names.removeDuplicates();
  EXPECT_EQ(names.size(), static_cast<qsizetype>(count));
}

// The tale of the lost put without a mouse.
TEST(KeyboardOnly, AnUnreplicatedPutIsLostWhenTheLeaderCrashesAndTheNextPutSucceeds) {
  WindowDriver driver;
  const auto step_until = [&](const auto& is_so) {
    for (int i = 0; i < 60 && !is_so(); ++i) driver.press(Qt::Key_F10);
    ASSERT_TRUE(is_so());
  };
  const auto is_led = [&] { return leader_of(driver.world()) != 0; };
  driver.press(Qt::Key_N, Qt::ControlModifier);
  step_until(is_led);
  const std::uint32_t leader = leader_of(driver.world());
  for (int i = 0; i < 40 && driver.session().selected() != member_ref(leader); ++i) {
    driver.press(Qt::Key_Down);
  }
  ASSERT_EQ(driver.session().selected(), member_ref(leader));
  driver.enter(u"put hello world1 --via n%1 &"_s.arg(leader));
  step_until([&] { return driver.sentence().contains(u"hello = world1"_s); });
  driver.enter(u"crash n"_s + q(leader));
  ASSERT_FALSE(driver.world().member(leader).up());
  step_until(is_led);
  ASSERT_TRUE(has_answer(driver.world(), 1));
  EXPECT_FALSE(has_key(driver.world(), leader_of(driver.world()), "hello"));
  driver.enter(u"put hello world1 &"_s);
  step_until([&] { return has_answer(driver.world(), 2); });
  EXPECT_TRUE(has_key(driver.world(), leader_of(driver.world()), "hello"));
}

TEST(KeyboardOnly, EachLayoutHasAShortcutAndPresenterRemoteKeysControlTheLectureView) {
  WindowDriver driver;
  int key = Qt::Key_1;
  for (const LayoutSpec& layout : layouts()) {
    driver.press(static_cast<Qt::Key>(key++), Qt::ControlModifier);
    EXPECT_EQ(driver.window().shell().current_layout().name, layout.name);
  }
  ASSERT_EQ(driver.window().view(), WindowView::Lecture);
  driver.press(Qt::Key_PageDown);
  EXPECT_GT(driver.session().position(), 0U);
  driver.press(Qt::Key_PageUp);
  EXPECT_EQ(driver.session().position(), 0U);
  const QWidget* blank = driver.window().findChild<QWidget*>(u"blank"_s);
  driver.press(Qt::Key_Period);
  EXPECT_EQ(driver.window().childAt(600, 400), blank);
  driver.press(Qt::Key_Period);
  EXPECT_FALSE(blank->isVisible());
  driver.press(Qt::Key_Escape);
  EXPECT_EQ(driver.window().view(), WindowView::Source);
}

TEST(KeyboardOnly, SearchingForAKeySelectsItsRevision) {
  WindowDriver driver;
  begin_with_leader(driver);
  driver.session().execute(u"put color blue"_s);
  driver.session().execute(u"settle"_s);
  driver.press(Qt::Key_F, Qt::ControlModifier);
  QTest::keyClicks(QApplication::focusWidget(), u"key color"_s);
  driver.press(Qt::Key_Return);
  EXPECT_EQ(driver.session().selected().kind, Ref::Kind::Revision);
  EXPECT_EQ(driver.session().selected().text, "color");
}

}  // namespace
}  // namespace orrery::gui
