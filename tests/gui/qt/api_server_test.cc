// Tests the debugger's API server with upstream etcdctl: a call waits until the user steps it through. ORRERY_PICTURES
// names a folder for a screenshot of each stage.
#include <cstdlib>
#include <functional>
#include <string>

#include <QElapsedTimer>
#include <QProcess>
#include <QProcessEnvironment>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/window/main_window.h"
#include "tests/debugger/why/question/asked_step.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kTimeLimit = 20'000;  // units: milliseconds

class ApiServerTest : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    QProcess fetch;
    fetch.start(QStringLiteral(ORRERY_SOURCE_DIR "/tests/stock/fetch"),
                {QStringLiteral(ORRERY_STOCK_FOLDER)});
    if (!fetch.waitForFinished(-1) || fetch.exitCode() != 0) {
      GTEST_SKIP() << "no stock etcdctl: " << fetch.readAllStandardError().toStdString();
    }
    session_ = std::make_unique<Session>();
    window_ = std::make_unique<MainWindow>(session_.get(), Theme());
    window_->resize(1600, 1000);
    window_->show_view(WindowView::Debugger);
    session_->narrator().set_detail(StepGranularity::Engineer);
    window_->show();
    QCoreApplication::processEvents();
  }

  // Starts etcdctl against the debugger's API server.
  std::unique_ptr<QProcess> ctl(const QStringList& arguments) {
    auto out = std::make_unique<QProcess>();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"ETCDCTL_API"_s, u"3"_s);
    out->setProcessEnvironment(environment);
    out->setProcessChannelMode(QProcess::MergedChannels);
    QStringList all{u"--endpoints"_s, session_->api_endpoints().join(u","_s),
                    u"--command-timeout=10m"_s};
    out->start(QStringLiteral(ORRERY_STOCK_FOLDER "/usr/bin/etcdctl"), all + arguments);
    return out;
  }

  static bool wait_until(const std::function<bool()>& condition, int time_limit = kTimeLimit) {
    return QTest::qWaitFor(condition, time_limit);
  }

  static bool has_ended(const QProcess& process) { return process.state() == QProcess::NotRunning; }

  bool has_printed(const QString& text) const {
    return std::ranges::any_of(session_->console(),
                               [&](const ConsoleLine& line) { return line.text.contains(text); });
  }

  void take_picture(const char* name) {
    window_->shell().reset_layout();
    QCoreApplication::processEvents();
    const QPixmap picture = window_->grab();
    EXPECT_FALSE(picture.isNull());
    const char* folder = std::getenv("ORRERY_PICTURES");
    if (folder == nullptr) return;
    EXPECT_TRUE(picture.save(
        u"%1/door-%2.png"_s.arg(QString::fromLocal8Bit(folder), QString::fromLatin1(name))));
  }

  const Item* find(const QString& panel, const QString& text) {
    window_->shell().raise_panel(panel);
    QCoreApplication::processEvents();
    for (const Item& item :
         qobject_cast<PicturePanel*>(window_->shell().panel(panel))->picture().items) {
      if (q(item.name).contains(text)) return &item;
    }
    return nullptr;
  }

  QAction* menu_entry(const QString& text) {
    for (QAction* action : window_->findChildren<QAction*>()) {
      if (action->text() == text) return action;
    }
    return nullptr;
  }

  std::unique_ptr<Session> session_;
  std::unique_ptr<MainWindow> window_;
};

TEST_F(ApiServerTest, ARealPutWaitsUntilItIsSteppedAndThePastStaysViewable) {
  ASSERT_TRUE(session_->execute(u"settle"_s));
  ASSERT_NE(menu_entry(u"Start the API server"_s), nullptr);
  menu_entry(u"Start the API server"_s)->trigger();
  ASSERT_EQ(session_->api_endpoints().size(), 3);
  take_picture("1-open");

  // It comes in by itself, and is a step of the timeline.
  const std::size_t before = session_->position();
  const auto put = ctl({u"put"_s, u"hello"_s, u"world1"_s});
  ASSERT_TRUE(wait_until([&] { return session_->position() == before + 1; }));
  EXPECT_TRUE(has_printed(u"put hello world1"_s));
  EXPECT_NE(find(u"clients"_s, u"put hello world1, pending"_s), nullptr);
  EXPECT_NE(find(u"cluster"_s, u"put hello"_s), nullptr);
  take_picture("2-hangs");
  const QString notice =
      u"etcdctl is waiting for a response. Press Play, or step through the request."_s;
  EXPECT_EQ(window_->notices().text(), notice);
  EXPECT_FALSE(wait_until([&] { return has_ended(*put); }, 300));

  int steps = 0;
  while (!has_printed(u"receives its response, revision 2"_s) && steps < 500) {
    EXPECT_FALSE(has_ended(*put));
    ASSERT_TRUE(session_->stepper().step());
    if (++steps == 8) take_picture("3-half-way");
  }
  EXPECT_GT(steps, 10);
  ASSERT_TRUE(wait_until([&] { return has_ended(*put); }));
  EXPECT_EQ(put->readAll(), "OK\n");
  EXPECT_NE(window_->notices().text(), notice);
  take_picture("4-answered");

  // Back to where it hung: it receives its response for good, and the next caller waits at the tip.
  ASSERT_TRUE(session_->execute(u"jump %1"_s.arg(before + 1)));
  EXPECT_NE(find(u"clients"_s, u"put hello world1, pending"_s), nullptr);
  const auto get = ctl({u"get"_s, u"hello"_s});
  ASSERT_TRUE(wait_until([&] { return has_printed(u"get hello"_s); }));
  EXPECT_EQ(session_->position(), before + 1);
  take_picture("5-in-the-past");

  // What is done here makes a branch, on which the put is a ghost.
  ASSERT_TRUE(session_->execute(u"partition n1 | n2 n3"_s));
  ASSERT_TRUE(session_->execute(u"run 3s"_s));
  EXPECT_EQ(session_->timeline().branches().size(), 2U);
  EXPECT_FALSE(wait_until([&] { return has_ended(*get); }, 300));
  take_picture("6-a-branch-without-a-door");

  ASSERT_TRUE(session_->execute(u"switch main"_s));
  ASSERT_TRUE(session_->execute(u"settle"_s));
  ASSERT_TRUE(wait_until([&] { return has_ended(*get); }));
  EXPECT_EQ(get->readAll(), "hello\nworld1\n");
  take_picture("7-back-on-the-live-line");
}

TEST_F(ApiServerTest, EachConnectionGetsItsOwnClientNameAndItsStepsStayViewableAfterItCloses) {
  ASSERT_TRUE(session_->execute(u"settle"_s));
  menu_entry(u"Start the API server"_s)->trigger();
  const std::size_t first = session_->position();
  for (int i = 1; i <= 3; ++i) {
    const auto put = ctl({u"put"_s, u"k"_s, u"v%1"_s.arg(i)});
    ASSERT_TRUE(wait_until([&] { return has_printed(u"put k v%1"_s.arg(i)); }));
    ASSERT_TRUE(session_->execute(u"settle"_s));
    ASSERT_TRUE(wait_until([&] { return has_ended(*put); }));
    EXPECT_TRUE(has_printed(u"c10%1's guest"_s.arg(i)));
  }
  const sim::Timeline& run = session_->timeline();
  EXPECT_FALSE(run.world().clients().contains(101));
  EXPECT_TRUE(run.world().clients().contains(103));

  std::size_t departures = 0;
  for (std::size_t step = session_->position(); step > first; --step) {
    if (!sim::to_text(run.action_before(step)).ends_with("guest left")) continue;
    ++departures;
    ASSERT_TRUE(session_->execute(u"jump %1"_s.arg(step)));
    EXPECT_FALSE(explain::testing::why_step(run, step).sentence.empty());
    window_->show_view(WindowView::Overview);
    EXPECT_FALSE(window_->grab().isNull());
    window_->show_view(WindowView::Debugger);
    for (const QString& panel : window_->shell().panel_names()) {
      window_->shell().raise_panel(panel);
      QCoreApplication::processEvents();
    }
  }
  EXPECT_GE(departures, 1U);
}

TEST_F(ApiServerTest, ADisconnectIsAStepAndANewClusterClosesTheApiServer) {
  ASSERT_TRUE(session_->execute(u"settle"_s));
  ASSERT_TRUE(session_->execute(u"listen"_s));
  EXPECT_FALSE(session_->execute(u"listen"_s));
  const auto watch = ctl({u"watch"_s, u"a"_s});
  ASSERT_TRUE(wait_until([&] { return has_printed(u"watch a"_s); }));
  ASSERT_TRUE(session_->execute(u"settle"_s));
  EXPECT_NE(find(u"clients"_s, u"watch of external client"_s), nullptr);
  ASSERT_TRUE(session_->execute(u"put a 1"_s));
  ASSERT_TRUE(session_->execute(u"settle"_s));
  QByteArray received;
  EXPECT_TRUE(wait_until([&] {
    received += watch->readAll();
    return received.contains("PUT\na\n1\n");
  })) << received.toStdString();

  watch->terminate();
  EXPECT_TRUE(wait_until([&] { return has_printed(u"cancels its request"_s); }));

  const auto put = ctl({u"put"_s, u"b"_s, u"2"_s});
  ASSERT_TRUE(wait_until([&] { return has_printed(u"put b 2"_s); }));
  ASSERT_TRUE(session_->execute(u"cluster 1"_s));
  EXPECT_TRUE(session_->api_endpoints().isEmpty());
  EXPECT_TRUE(wait_until([&] { return has_ended(*put); }));
  EXPECT_NE(put->exitCode(), 0);
}

}  // namespace
}  // namespace orrery::gui
