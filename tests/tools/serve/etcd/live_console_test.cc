// Tests fault and inspection commands on the standard input of `orrery serve`.
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/serve/programs.h"

namespace orrery::net {
namespace {

using testing::Output;
using testing::shell;
using testing::Terminal;

std::string serve_running(const std::string& arguments) {
  return std::string("'") + ORRERY_PROGRAM + "' serve --listen-client-port 0,0,0 " + arguments;
}

TEST(LiveConsole, InjectsFaultsAndShowsTheirEffects) {
  Terminal console(serve_running("--members 3"));
  ASSERT_TRUE(console.shows("press Ctrl-C to stop")) << console.shown();

  console.type("crash n2");
  EXPECT_TRUE(console.shows("crash n2 keep none")) << console.shown();
  console.type("show");
  EXPECT_TRUE(console.shows("n2   down")) << console.shown();
  console.type("print n2.role");
  EXPECT_TRUE(console.shows("n2 is not up")) << console.shown();
  console.type("restart n2");
  EXPECT_TRUE(console.shows("restart n2\r\n")) << console.shown();
  EXPECT_TRUE(console.shows("restart n2\r\n")) << console.shown();
  console.type("partition n1");
  EXPECT_TRUE(console.shows("cut n1->n2\r\ncut n1->n3")) << console.shown();
  console.type("heal n1");
  EXPECT_TRUE(console.shows("mend n1->n2")) << console.shown();
  console.type("hold n3 apply");
  EXPECT_TRUE(console.shows("hold n3 apply\r\n")) << console.shown();
  EXPECT_TRUE(console.shows("hold n3 apply")) << console.shown();
  console.type("show n2 disk");
  EXPECT_TRUE(console.shows(".wal")) << console.shown();
  console.type("help");
  EXPECT_TRUE(console.shows("restarts a member that is down")) << console.shown();
  console.type("quit");
  EXPECT_EQ(console.end(), 0) << console.shown();
}

TEST(LiveConsole, WarnsWhenAHoldPausesTheLeadersRaftLoop) {
  Terminal console(serve_running("--members 3"));
  ASSERT_TRUE(console.shows("press Ctrl-C to stop")) << console.shown();
  console.type("print leader");
  ASSERT_TRUE(console.shows("print leader\r\n")) << console.shown();
  const std::string leader = console.rest_of_line().substr(1, 2);  // "n1", in quotes

  console.type("hold " + leader + " raft");

  EXPECT_TRUE(console.shows(leader + " is the leader, and `hold` has paused its Raft loop"))
      << console.shown();
  EXPECT_TRUE(console.shows("hold " + leader + " raft\r\n")) << console.shown();
  const std::string other = leader == "n1" ? "n2" : "n1";
  console.type("hold " + other + " apply");
  EXPECT_TRUE(console.shows("hold " + other + " apply\r\nhold " + other + " apply\r\n"))
      << console.shown();
}

TEST(LiveConsole, AnInvalidCommandIsReportedAndTheClusterContinues) {
  Terminal console(serve_running("--members 3"));
  ASSERT_TRUE(console.shows("press Ctrl-C to stop")) << console.shown();

  console.type("crash n9");
  EXPECT_TRUE(console.shows("there is no member n9")) << console.shown();
  console.type("restart n1");
  EXPECT_TRUE(console.shows("n1 is already up")) << console.shown();
  console.type("crash n1 at raftBeforeSave");
  EXPECT_TRUE(console.shows("cannot wait for the crash point")) << console.shown();
  console.type("settle");
  EXPECT_TRUE(console.shows("this command is not available on a running server"))
      << console.shown();
  console.type("show violations");
  EXPECT_TRUE(console.shows("replay --checks")) << console.shown();
  console.type("heal");
  EXPECT_TRUE(console.shows("none of these links is cut")) << console.shown();
  console.type("no such command");
  EXPECT_TRUE(console.shows("console:1")) << console.shown();
  console.type("print 1 + 1 == 2");
  EXPECT_TRUE(console.shows("true")) << console.shown();
}

// timeout's own status says that it had to end the cluster.
TEST(LiveConsole, ReadsAPipeOnlyWithTheConsoleFlagAndOutlivesItsEnd) {
  constexpr int kTimeoutEnded = 124;
  const std::string script = "echo 'crash n2' | timeout -s TERM 2 ";

  const Output meant = shell(script + serve_running("--members 3 --console"));
  EXPECT_EQ(meant.status, kTimeoutEnded);
  EXPECT_NE(meant.output.find("crash n2 keep none"), std::string::npos) << meant.output;
  const Output other = shell(script + serve_running("--members 3"));
  EXPECT_EQ(other.status, kTimeoutEnded);
  EXPECT_EQ(other.output.find("crash n2"), std::string::npos) << other.output;
}

}  // namespace
}  // namespace orrery::net
