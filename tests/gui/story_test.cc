// Tests that a student can complete each scenario from the start page in at most 15 mouse and keyboard actions.
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/panels/console_panel.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

constexpr int kMostActs = 15;

std::uint32_t leader_of(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up() && world.member(no).running().raft.is_leader()) return no;
  }
  return 0;
}

bool has_key(const sim::World& world, std::uint32_t member, const char* key) {
  const auto& run = world.member(member).running();
  return run.store.index().find_key(key) != nullptr;
}

Ref member_ref(std::uint32_t member) {
  return {.kind = Ref::Kind::Member, .member = member};
}

// A cluster with a leader: three acts.
void begin_with_leader(WindowDriver& hands) {
  hands.press(Qt::Key_N, Qt::ControlModifier);
  ASSERT_EQ(hands.window().view(), WindowView::Overview);
  hands.click(hands.window().tools().run_to());
  hands.choose(u"a new leader"_s);
  ASSERT_NE(leader_of(hands.world()), 0U);
}

void run_to(WindowDriver& hands, const QString& goal) {
  hands.click(hands.window().tools().run_to());
  hands.choose(goal);
}

bool has_answer(const sim::World& world, std::size_t call) {
  const client::Client& client = **world.clients().find(1);
  return client.calls().size() >= call && client.calls().last()->second.answer.has_value();
}

// The leader gets the first put and crashes before anybody else hears of it; the second is answered.
TEST(FailoverScenarios, AnUnreplicatedPutIsLostWhenTheLeaderCrashesAndTheNextPutSucceeds) {
  WindowDriver hands;
  begin_with_leader(hands);
  const std::uint32_t leader = leader_of(hands.world());
  hands.act_in_cluster(member_ref(leader), u"Send a request"_s);
  hands.press(Qt::Key_Return);
  while (!hands.sentence().endsWith(u"receives c1's request."_s) && hands.acts() < kMostActs) {
    hands.press(Qt::Key_F10);
  }
  hands.act_in_cluster(member_ref(leader), u"Crash"_s);
  ASSERT_FALSE(hands.world().member(leader).up());
  run_to(hands, u"a new leader"_s);
  const std::uint32_t next = leader_of(hands.world());
  ASSERT_TRUE(next != 0 && next != leader);
  ASSERT_TRUE(has_answer(hands.world(), 1));
  const client::Client& first = **hands.world().clients().find(1);
  EXPECT_TRUE(first.calls().last()->second.answer->error) << "nobody was promised it";
  EXPECT_FALSE(has_key(hands.world(), next, "hello"));

  hands.enter(u"put hello world1 &"_s);
  run_to(hands, u"a response to a client"_s);
  EXPECT_LE(hands.acts(), kMostActs);
  ASSERT_TRUE(has_answer(hands.world(), 2));
  const client::Client& second = **hands.world().clients().find(1);
  EXPECT_FALSE(second.calls().last()->second.answer->error);
  EXPECT_TRUE(has_key(hands.world(), leader_of(hands.world()), "hello"));
}

TEST(FailoverScenarios, AnAcknowledgedPutSurvivesALeaderCrash) {
  WindowDriver hands;
  begin_with_leader(hands);
  const std::uint32_t leader = leader_of(hands.world());
  hands.enter(u"put hello world1 &"_s);
  run_to(hands, u"a response to a client"_s);
  hands.act_in_cluster(member_ref(leader), u"Crash"_s);
  run_to(hands, u"a new leader"_s);
  EXPECT_LE(hands.acts(), kMostActs);
  const std::uint32_t next = leader_of(hands.world());
  ASSERT_TRUE(next != 0 && next != leader);
  hands.enter(u"settle"_s);
  EXPECT_TRUE(has_key(hands.world(), next, "hello"));
}

// All three stand at the same time, each votes for itself; then one of them is alone in time.
TEST(FailoverScenarios, ASplitVoteElectsNobodyAndALaterElectionSucceeds) {
  WindowDriver hands;
  hands.press(Qt::Key_N, Qt::ControlModifier);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    hands.act_in_cluster(member_ref(no), u"election timeout"_s);
    EXPECT_EQ(
        hands.sentence(),
        u"n%1's election timeout fires. It becomes a pre-candidate and sends PreVote."_s.arg(no));
  }
  run_to(hands, u"the next event marked on the timeline"_s);
  EXPECT_EQ(hands.sentence(), u"Split vote: no candidate gets 2 of 3 votes in term 2."_s);
  EXPECT_EQ(leader_of(hands.world()), 0U);
  run_to(hands, u"a new leader"_s);
  EXPECT_NE(leader_of(hands.world()), 0U);
  EXPECT_LE(hands.acts(), kMostActs);
}

TEST(FailoverScenarios, AWatchFromAPastRevisionStartsUnsyncedAndCatchesUp) {
  WindowDriver hands;
  begin_with_leader(hands);
  hands.enter(u"put hello world1 &"_s);
  run_to(hands, u"a response to a client"_s);
  hands.enter(u"watch hello --rev=1 &"_s);
  const auto pool = [&](auto&& of) {
    std::size_t count = 0;
    for (std::uint32_t no = 1; no <= 3; ++no)
      count += of(hands.world().member(no).running().watches);
    return count;
  };
  const auto behind = [&] { return pool([](const auto& w) { return w.unsynced().size(); }); };
  while (behind() == 0 && hands.acts() < kMostActs) hands.press(Qt::Key_F10);
  EXPECT_EQ(behind(), 1U) << hands.sentence().toStdString();
  run_to(hands, u"the next watch event"_s);
  EXPECT_EQ(behind(), 0U);
  EXPECT_LE(hands.acts(), kMostActs);
  const client::Client& client = **hands.world().clients().find(1);
  ASSERT_FALSE(client.watches().empty());
  EXPECT_EQ(client.watches().begin()->second.events, 1U);
}

// -- what went wrong before

TEST(Regression, EnterDeliversTheSelectedMessageAndASecondEnterDoesNothing) {
  WindowDriver hands;
  begin_with_leader(hands);
  hands.enter(u"put hello world1 &"_s);
  hands.press(Qt::Key_Escape);
  hands.press(Qt::Key_1);
  ASSERT_EQ(hands.session().selected().kind, Ref::Kind::Message);
  const std::size_t before = hands.session().position();
  hands.press(Qt::Key_Return);
  EXPECT_EQ(hands.session().position(), before + 1);
  EXPECT_EQ(hands.session().selected().kind, Ref::Kind::Nothing) << "it has arrived";
  hands.press(Qt::Key_Return);
  EXPECT_EQ(hands.session().position(), before + 1) << "Enter took another one";
}

TEST(Regression, TheWindowStaysResponsiveDuringALongRunAndEscapeStopsTheRun) {
  WindowDriver hands;
  begin_with_leader(hands);
  int seen = 0;
  QTimer beat;
  QObject::connect(&beat, &QTimer::timeout, [&] {
    if (hands.session().is_busy() && ++seen == 4) {
      QTest::keyClick(&hands.window(), Qt::Key_Escape);
    }
  });
  beat.start(20);
  EXPECT_FALSE(hands.session().execute(u"run 2000000s"_s));
  EXPECT_GE(seen, 4);
  EXPECT_FALSE(hands.session().is_busy());
  EXPECT_TRUE(hands.session().complaint().contains(u"stopped at step"_s));
  EXPECT_TRUE(hands.session().execute(u"step 3"_s)) << "the cluster goes on";
}

TEST(Regression, TypingACommandWhileAQuizQuestionHasFocusDoesNotAnswerIt) {
  WindowDriver hands;
  hands.click(hands.window().start().invitations()[0]);
  while (!hands.session().lab().waits_for_answer())
    hands.press(Qt::Key_Return, Qt::ControlModifier);
  ASSERT_TRUE(hands.window().guide().question()->has_keyboard());
  hands.enter(u"break leader == n1"_s);
  EXPECT_TRUE(hands.session().lab().waits_for_answer());
  EXPECT_EQ(hands.session().breakpoints().size(), 1U);
  hands.press(Qt::Key_Return, Qt::ControlModifier);
  hands.answer(2);
  EXPECT_FALSE(hands.session().lab().waits_for_answer());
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
  WindowDriver hands;
  hands.window().show_view(WindowView::Debugger);
  hands.session().execute(u"cut n1<->n2"_s);
  hands.session().execute(u"cut n1<->n3"_s);
  auto* canvas = qobject_cast<PicturePanel*>(hands.window().shell().panel(u"cluster"_s));
  for (std::size_t i = 0; i < canvas->picture().items.size(); ++i) {
    if (canvas->picture().items[i].command.starts_with("heal")) {
      canvas->act_on(static_cast<int>(i));
      break;
    }
  }
  EXPECT_EQ(hands.world().network().cuts().size(), 2U) << "the other cut stays, both ways";
}

// -- what can't be opened

TEST(Opening, ABadFileShowsANoticeWithItsPathAndTheStartPageStaysUsable) {
  WindowDriver hands;
  QTemporaryDir folder;
  const QString picture = folder.filePath(u"holiday.png"_s);
  ASSERT_TRUE(QImage(4, 4, QImage::Format_RGB32).save(picture));
  const QString run = folder.filePath(u"torn.orrery"_s);
  EXPECT_TRUE(QFile(run).open(QIODevice::WriteOnly));
  for (const QString& path : {picture, run, folder.path(), u"/nowhere/at-all.orrery"_s}) {
    EXPECT_FALSE(hands.window().open(path));
    const QString words = hands.window().notices().words();
    EXPECT_TRUE(words.contains(path)) << words.toStdString();
    EXPECT_TRUE(hands.window().notices().isVisible());
    EXPECT_EQ(hands.window().view(), WindowView::Start);
  }
  hands.click(hands.window().start().invitations()[1]);
  EXPECT_EQ(hands.window().view(), WindowView::Debugger);
}

TEST(Opening, ASavedRunAndADataDirectoryAreOpened) {
  WindowDriver hands;
  const QTemporaryDir folder;
  const QString run = folder.filePath(u"a.orrery"_s);
  const QString data = folder.filePath(u"n1.etcd"_s);
  hands.session().execute(u"until leader != none within 5s"_s);
  hands.session().execute(u"put hello world1"_s);
  hands.session().execute(u"settle"_s);
  const auto before = hands.world();
  ASSERT_TRUE(hands.session().execute(u"save "_s + run));
  // One of three could not elect itself, and a store alone may lack what is only in the log.
  for (const char* line :
       {"cluster 1", "until leader != none within 5s", "put hello world1", "settle"}) {
    ASSERT_TRUE(hands.session().execute(q(line)));
  }
  ASSERT_TRUE(hands.session().execute(u"eject n1 "_s + data));
  hands.session().begin_again();
  ASSERT_TRUE(hands.window().open(run)) << hands.window().notices().words().toStdString();
  EXPECT_EQ(hands.world(), before);
  ASSERT_TRUE(hands.window().open(data)) << hands.window().notices().words().toStdString();
  ASSERT_TRUE(hands.session().execute(u"settle"_s));
  EXPECT_TRUE(has_key(hands.world(), 1, "hello"));
}

// -- by keyboard alone

TEST(KeyboardOnly, TheDownKeyVisitsEveryClusterItemAndEachHasAUniqueAccessibleName) {
  WindowDriver hands;
  begin_with_leader(hands);
  PicturePanel* stage = hands.window().shell().cluster();
  ASSERT_TRUE(stage->hasFocus());
  const auto count = stage->picture().items.size();
  ASSERT_GE(count, 3U);
  QStringList names;
  for (std::size_t i = 0; i < count; ++i) {
    hands.press(Qt::Key_Down);
    names << stage->accessibleDescription();
    EXPECT_FALSE(names.back().isEmpty());
  }
  EXPECT_TRUE(names.first().startsWith(u"n1"_s)) << names.first().toStdString();
  names.removeDuplicates();
  EXPECT_EQ(names.size(), static_cast<qsizetype>(count));
}

// The tale of the lost put without a mouse.
TEST(KeyboardOnly, AnUnreplicatedPutIsLostWhenTheLeaderCrashesAndTheNextPutSucceeds) {
  WindowDriver hands;
  const auto step_until = [&](const auto& is_so) {
    for (int i = 0; i < 60 && !is_so(); ++i) hands.press(Qt::Key_F10);
    ASSERT_TRUE(is_so());
  };
  const auto is_led = [&] { return leader_of(hands.world()) != 0; };
  hands.press(Qt::Key_N, Qt::ControlModifier);
  step_until(is_led);
  const std::uint32_t leader = leader_of(hands.world());
  for (int i = 0; i < 40 && hands.session().selected() != member_ref(leader); ++i) {
    hands.press(Qt::Key_Down);
  }
  ASSERT_EQ(hands.session().selected(), member_ref(leader));
  hands.enter(u"put hello world1 --via n%1 &"_s.arg(leader));
  step_until([&] { return hands.sentence().contains(u"hello = world1"_s); });
  hands.enter(u"crash n"_s + q(leader));
  ASSERT_FALSE(hands.world().member(leader).up());
  step_until(is_led);
  ASSERT_TRUE(has_answer(hands.world(), 1));
  EXPECT_FALSE(has_key(hands.world(), leader_of(hands.world()), "hello"));
  hands.enter(u"put hello world1 &"_s);
  step_until([&] { return has_answer(hands.world(), 2); });
  EXPECT_TRUE(has_key(hands.world(), leader_of(hands.world()), "hello"));
}

TEST(KeyboardOnly, EachLayoutHasAShortcutAndPresenterRemoteKeysControlTheLectureView) {
  WindowDriver hands;
  int key = Qt::Key_1;
  for (const LayoutSpec& layout : layouts()) {
    hands.press(static_cast<Qt::Key>(key++), Qt::ControlModifier);
    EXPECT_EQ(hands.window().shell().current_layout().name, layout.name);
  }
  ASSERT_EQ(hands.window().view(), WindowView::Lecture);
  hands.press(Qt::Key_PageDown);
  EXPECT_GT(hands.session().position(), 0U);
  hands.press(Qt::Key_PageUp);
  EXPECT_EQ(hands.session().position(), 0U);
  const QWidget* blank = hands.window().findChild<QWidget*>(u"blank"_s);
  hands.press(Qt::Key_Period);
  EXPECT_EQ(hands.window().childAt(600, 400), blank);
  hands.press(Qt::Key_Period);
  EXPECT_FALSE(blank->isVisible());
  hands.press(Qt::Key_Escape);
  EXPECT_EQ(hands.window().view(), WindowView::Source);
}

TEST(KeyboardOnly, SearchingForAKeySelectsItsRevision) {
  WindowDriver hands;
  begin_with_leader(hands);
  hands.session().execute(u"put color blue"_s);
  hands.session().execute(u"settle"_s);
  hands.press(Qt::Key_F, Qt::ControlModifier);
  QTest::keyClicks(QApplication::focusWidget(), u"key color"_s);
  hands.press(Qt::Key_Return);
  EXPECT_EQ(hands.session().selected().kind, Ref::Kind::Revision);
  EXPECT_EQ(hands.session().selected().text, "color");
}

}  // namespace
}  // namespace orrery::gui
