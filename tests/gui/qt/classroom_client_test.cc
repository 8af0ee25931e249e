// Tests a student's window in a class: what it sends, what it receives and what it restores.
#include "gui/qt/classroom_client.h"

#include <fcntl.h>
#include <unistd.h>

#include <QTemporaryDir>
#include <QtTest>
#include <gtest/gtest.h>

#include "platform/files.h"
#include "script/runs/run_file.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// A window as `orrery classroom` starts it, with the class at the other end of a pipe.
class Sitting {
 public:
  explicit Sitting(const QString& folder) {
    qputenv("XDG_DATA_HOME", folder.toUtf8());
    EXPECT_EQ(::pipe(ends_.data()), 0);
    session_.lab_player().keep_records();
    seat_ = new ClassroomClient(&window_, &session_, folder, ends_[0]);
    seat_->begin();
  }
  Sitting(const Sitting&) = delete;
  Sitting& operator=(const Sitting&) = delete;

  ~Sitting() {
    ::close(ends_[1]);
    ::close(ends_[0]);
  }

  void say(const QByteArray& data) {
    ASSERT_EQ(::write(ends_[1], data.constData(), static_cast<std::size_t>(data.size())),
              data.size());
  }

  void leave() {
    ::close(ends_[1]);
    ends_[1] = ::open("/dev/null", O_WRONLY);
  }

  Session& session() { return session_; }
  MainWindow& window() { return window_; }
  ClassroomClient& seat() { return *seat_; }

 private:
  QApplication& application_ = testing::application();
  std::array<int, 2> ends_{};
  Session session_;
  MainWindow window_{&session_, Theme()};
  ClassroomClient* seat_ = nullptr;
};

void let_look() {
  for (int i = 0; i < 4; ++i) QCoreApplication::processEvents();
}

// Advances to the student's first task, and acts as the student.
void begin_task(Sitting& at) {
  ASSERT_TRUE(at.window().open(u"first-watch"_s));
  for (int i = 0; i < 20 && !at.session().lab().task; ++i) {
    if (at.session().lab().waits_for_answer()) at.session().lab_player().answer_lab(1);
    at.session().lab_player().continue_lab();
  }
  ASSERT_TRUE(at.session().lab().task);
}

TEST(ClassroomClient, ReportsTheCurrentLabPartAndClusterMembers) {
  const QTemporaryDir folder;
  Sitting at(folder.path());
  EXPECT_FALSE(at.seat().shown().contains(u"members"_s)) << "the start page has none";

  begin_task(at);
  const QJsonObject shown = at.seat().shown();

  EXPECT_EQ(shown[u"lab"_s].toString(), u"Writes and watches"_s);
  EXPECT_EQ(shown[u"number"_s].toInt(), 1);
  EXPECT_EQ(shown[u"part"_s].toInt(), 1);
  EXPECT_EQ(shown[u"done"_s].toArray().size(), at.session().lab().parts.size());
  EXPECT_EQ(shown[u"members"_s].toArray().size(), 3);
}

TEST(ClassroomClient, ALabIsRestoredInTheNextSessionWhereItWasLeft) {
  const QTemporaryDir folder;
  std::string digest;
  {
    Sitting at(folder.path());
    begin_task(at);
    ASSERT_TRUE(at.session().execute(u"put mine 1"_s));
    ASSERT_TRUE(at.session().execute(u"crash n2"_s));
    let_look();
    digest = script::to_text(script::record(at.session().timeline()));
    at.seat().keep();
  }
  Sitting again(folder.path());

  EXPECT_EQ(again.session().lab().number, 1);
  EXPECT_TRUE(again.session().lab().task);
  EXPECT_EQ(script::to_text(script::record(again.session().timeline())), digest);
  EXPECT_FALSE(again.session().world().member(2).up());
  EXPECT_EQ(again.window().view(), WindowView::Overview);
}

TEST(ClassroomClient, AClusterWithoutALabIsRestoredInTheNextSession) {
  const QTemporaryDir folder;
  {
    Sitting at(folder.path());
    at.session().execute(u"put mine 1"_s);
    at.seat().keep();
  }
  Sitting again(folder.path());
  EXPECT_GT(again.session().position(), 0U);
  EXPECT_FALSE(again.session().lab().is_open());
}

TEST(ClassroomClient, VisitingSomeoneElsesRunPreservesTheStudentsOwnRun) {
  const QTemporaryDir teachers;
  const QTemporaryDir folder;
  Sitting teacher(teachers.path());
  teacher.session().execute(u"put theirs 1"_s);
  teacher.say("save run.orrery\n");
  EXPECT_TRUE(QTest::qWaitFor([&] { return QFile::exists(teachers.filePath(u"run.orrery"_s)); }));
  Sitting at(folder.path());
  begin_task(at);
  at.session().execute(u"crash n2"_s);
  const std::size_t position = at.session().position();
  ASSERT_TRUE(QFile::copy(teachers.filePath(u"run.orrery"_s), folder.filePath(u"theirs.orrery"_s)));

  at.say("visit theirs.orrery\n");
  EXPECT_TRUE(QTest::qWaitFor([&] { return at.seat().shown()[u"visits"_s].toBool(); }));
  EXPECT_EQ(at.session().position(), teacher.session().position());
  EXPECT_FALSE(at.session().lab().is_open());
  at.session().execute(u"crash n1"_s);
  at.seat().keep();
  ASSERT_TRUE(at.window().notices().act_button()->isVisibleTo(&at.window()));
  at.window().notices().act_button()->click();

  EXPECT_FALSE(at.seat().shown()[u"visits"_s].toBool());
  EXPECT_EQ(at.session().lab().number, 1);
  EXPECT_EQ(at.session().position(), position);
}

TEST(ClassroomClient, WhenTheClassEndsTheWindowSavesTheRunAndCloses) {
  const QTemporaryDir folder;
  Sitting at(folder.path());
  at.window().show();
  at.session().execute(u"put mine 1"_s);
  at.leave();
  EXPECT_TRUE(QTest::qWaitFor([&] { return !at.window().isVisible(); }));
  EXPECT_TRUE(QFile::exists(folder.filePath(u"last.orrery"_s)));
}

TEST(ClassroomClient, DamagedStateDoesNotPreventTheStart) {
  const QTemporaryDir folder;
  ASSERT_TRUE(
      platform::write_file(folder.filePath(u"seat.json"_s).toStdString(),
                           R"({"lab": "no-such-lab", "part": -7, "told": true, "view": 99})"));
  Sitting at(folder.path());
  EXPECT_TRUE(at.window().notices().text().contains(u"no-such-lab"_s));
  at.say("visit nothing.orrery\nnonsense\n\xff\n");
  let_look();
  EXPECT_FALSE(at.seat().shown()[u"visits"_s].toBool());
}

}  // namespace
}  // namespace orrery::gui
