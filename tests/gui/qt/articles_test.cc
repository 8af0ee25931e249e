// Investigates two published etcd bugs in the window with clicks and keys only: from the start page or a cluster's data
// directories to the violated invariant, its step, its cause and a short script.
#include <initializer_list>

#include <QDir>
#include <QTemporaryDir>
#include <gtest/gtest.h>

#include "platform/files.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

void type_in_console(WindowDriver& driver, std::initializer_list<const char*> lines) {
  driver.press(Qt::Key_G, Qt::ControlModifier);
  for (const char* line : lines) {
    driver.type(QString::fromLatin1(line));
    ASSERT_EQ(driver.session().error_message().toStdString(), "") << line;
  }
}

// Follows the banner to the violation and its causes, and saves a script that violates the same invariant.
void follow_promise(WindowDriver& driver, const QString& invariant, const QString& file) {
  ViolationBanner* banner = driver.window().shell().banner();
  ASSERT_TRUE(banner->isVisibleTo(&driver.window()));
  if (banner->to_moment()->isVisibleTo(banner)) driver.click(banner->to_moment());
  EXPECT_TRUE(banner->isVisibleTo(&driver.window())) << "here it is broken";
  const std::size_t moment = driver.session().position();

  driver.press(Qt::Key_F4);
  ASSERT_TRUE(driver.window().shell().why()->isVisibleTo(&driver.window()));
  const std::string answer = driver.window().shell().why()->picture().text_twin();
  EXPECT_NE(answer.find("\n1. "), std::string::npos) << answer;
  driver.press(Qt::Key_F4);
  EXPECT_EQ(driver.session().position(), moment);

  driver.click(banner->shorter());
  EXPECT_TRUE(driver.session().switcher().current_run().name.starts_with("Shrunk "))
      << banner->witness().toStdString();
  driver.click(banner->save_button());
  driver.type(file);
  EXPECT_TRUE(banner->witness().contains(file)) << banner->witness().toStdString();
  Session again;
  EXPECT_TRUE(again.execute(u"include "_s + file)) << again.error_message().toStdString();
  EXPECT_TRUE(again.execute(u"expect violations(\"%1\") > 0"_s.arg(invariant)));

  // The lines after the violation only show the harm.
  const std::string whole = platform::read_file(file.toStdString()).value_or("");
  const std::string start = whole.substr(0, whole.find("# What a client sees."));
  ASSERT_TRUE(platform::write_file(file.toStdString(), start));
  Session until_violation;
  EXPECT_TRUE(until_violation.execute(u"include "_s + file));
  EXPECT_TRUE(until_violation.execute(u"expect violations(\"%1\") > 0"_s.arg(invariant)));
  EXPECT_LT(until_violation.position(), moment + 50);
}

TEST(BugWalkthroughs, WithTheTombstoneBugOnALostDeleteEventIsReproducedExplainedAndShrunk) {
  const QTemporaryDir folder;
  WindowDriver driver;
  driver.click(driver.window().start().invitations()[1]);
  type_in_console(driver, {("cluster 1 --bug mvcc_restore_ignores_lone_tombstone "
                            "--compaction-batch-limit 5"),
                           "until leader != none within 5s", "repeat 5 put k% v%", "del k1",
                           "settle", "compact 7", "run 5ms"});
  driver.press(Qt::Key_1, Qt::ControlModifier);
  driver.act_in_cluster({.kind = Ref::Kind::Member, .member = 1}, u"Crash"_s);
  EXPECT_FALSE(driver.world().member(1).up());
  driver.act_in_cluster({.kind = Ref::Kind::Member, .member = 1}, u"Restart"_s);
  driver.press(Qt::Key_F5, Qt::ControlModifier);
  driver.choose(u"an invariant violation"_s);

  EXPECT_TRUE(driver.window().shell().banner()->witness().contains(u"the compaction at 7"_s));
  follow_promise(driver, u"WatchResumable"_s, folder.filePath(u"lost-delete.crank"_s));
}

// What three members of such a cluster left: n3 was restarted once, and counted a change of users twice.
void leave_directories(const QString& folder) {
  testing::application();
  Session session;
  for (const char* line : {"cluster 3 --as v3.4 --bug auth_ops_skip_ci_save --seed 2",
                           "until leader != none within 5s",
                           "settle",
                           "put a 1",
                           "role add root",
                           "user add root:pw",
                           "user grant-role root root",
                           "role add r1",
                           "auth enable",
                           "put b 1 --user root:pw",
                           "settle",
                           "role grant-permission r1 readwrite a --user root:pw",
                           "settle",
                           "run 200ms",
                           "crash n3 keep all",
                           "restart n3",
                           "settle",
                           "put /t/1 x --endpoints=n1 --user root:pw",
                           "put /t/2 x --endpoints=n2 --user root:pw",
                           "settle",
                           "run 300ms"}) {
    ASSERT_TRUE(session.execute(QString::fromLatin1(line))) << line;
  }
  for (const char* member : {"n1", "n2", "n3"}) {
    ASSERT_TRUE(session.execute(u"eject %1 %2/%1"_s.arg(q(member), folder)));
  }
}

TEST(BugWalkthroughs, DivergenceInImportedDataDirectoriesIsReportedExplainedAndShrunk) {
  const QTemporaryDir folder;
  const QString left = folder.filePath(u"left"_s);
  leave_directories(left);
  WindowDriver driver;

  driver.press(Qt::Key_O, Qt::ControlModifier | Qt::ShiftModifier);
  driver.type(left);

  EXPECT_TRUE(driver.window().notices().text().startsWith(
      u"n3 has diverged from n1 and n2 at revision 4"_s))
      << driver.window().notices().text().toStdString();
  driver.click(driver.window().notices().act_button());
  EXPECT_EQ(driver.window().view(), WindowView::Findings);
  driver.press(Qt::Key_Escape);
  driver.press(Qt::Key_F5, Qt::ControlModifier);
  driver.choose(u"an invariant violation"_s);
  follow_promise(driver, u"StateEq"_s, folder.filePath(u"three-years.crank"_s));
}

}  // namespace
}  // namespace orrery::gui
