// The debugger's Open treats a file as data, and asks before a received run starts its program.
#include <string>

#include <QAbstractButton>
#include <QApplication>
#include <QMessageBox>
#include <QTimer>
#include <gtest/gtest.h>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/session/session.h"
#include "gui/qt/window/main_window.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

class OpenedFiles : public ::testing::Test {
 protected:
  OpenedFiles() {
    EXPECT_TRUE(platform::write_file(path("node"), "while read -r line; do echo '[]'; done\n"));
    become("sender");
    Session sender;
    EXPECT_TRUE(sender.execute(q(cluster_)));
    EXPECT_TRUE(sender.execute(q("save " + path("run.orrery"))));
    become("reader");
    clicker_.callOnTimeout([this] { click(); });
    clicker_.start(1);
  }

  ~OpenedFiles() override { qputenv("XDG_DATA_HOME", data_home_); }

  std::string path(const std::string& name) const { return scratch_.folder() + "/" + name; }
  void become(const std::string& user) const { qputenv("XDG_DATA_HOME", path(user).c_str()); }

  void click() {
    auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
    if (box == nullptr) return;
    questions_.push_back(box->text());
    for (QAbstractButton* button : box->buttons()) {
      if (box->buttonRole(button) == answer_) button->click();
    }
  }

  const QApplication& application_ = testing::application();
  const QByteArray data_home_ = qgetenv("XDG_DATA_HOME");
  platform::TempDirectory scratch_;
  const std::string cluster_ = "cluster 3 --program '/bin/sh " + path("node") + "'";
  Session session_;
  const Theme theme_{Theme::Mode::Light};
  MainWindow window_{&session_, theme_};
  QTimer clicker_;
  QMessageBox::ButtonRole answer_ = QMessageBox::RejectRole;
  QStringList questions_;
};

TEST_F(OpenedFiles, SomeoneElsesRunAsksForConsentBeforeStartingItsExternalProgram) {
  ASSERT_TRUE(session_.open(q(path("run.orrery"))));
  EXPECT_TRUE(questions_.isEmpty()) << "replaying needs no program";

  EXPECT_TRUE(session_.execute(q("crash n1")));
  EXPECT_FALSE(session_.execute(q("restart n1")));
  ASSERT_EQ(questions_.size(), 1);
  EXPECT_TRUE(questions_[0].contains(q(path("node"))));
  EXPECT_NE(session_.world().awaited_program(), 0U);

  answer_ = QMessageBox::AcceptRole;
  EXPECT_TRUE(session_.execute(q("run 10ms")));
  EXPECT_TRUE(session_.execute(q("crash n2")));
  EXPECT_TRUE(session_.execute(q("restart n2")));
  EXPECT_EQ(questions_.size(), 2);
  EXPECT_EQ(session_.world().awaited_program(), 0U);
}

TEST_F(OpenedFiles, TheUsersOwnRunStartsItsExternalProgramWithoutAsking) {
  become("sender");
  ASSERT_TRUE(session_.open(q(path("run.orrery"))));
  EXPECT_TRUE(session_.execute(q("crash n1")));
  EXPECT_TRUE(session_.execute(q("restart n1")));
  EXPECT_TRUE(questions_.isEmpty());
}

TEST_F(OpenedFiles, AnOpenedScriptOverwritesNoFileAndAsksBeforeStartingAnExternalProgram) {
  ASSERT_TRUE(platform::write_file(path("notes.txt"), "my thesis"));
  ASSERT_TRUE(platform::write_file(
      path("sent.crank"), "cluster 1\nsave " + path("notes.txt") + "\n" + cluster_ + "\n"));
  ASSERT_TRUE(session_.open(q(path("sent.crank"))));
  for (int i = 0; i < 5 && questions_.isEmpty(); ++i) session_.lab_player().continue_lab();

  EXPECT_EQ(questions_.size(), 1);
  EXPECT_EQ(platform::read_file(path("notes.txt")), "my thesis");
  EXPECT_TRUE(session_.execute(q("save " + path("typed.orrery"))));
  EXPECT_TRUE(platform::file_exists(path("typed.orrery")));
}

}  // namespace
}  // namespace orrery::gui
