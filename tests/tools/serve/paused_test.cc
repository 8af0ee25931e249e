// Tests that upstream etcdctl waits on a paused world until the user steps its messages through.
#include <cstdlib>
#include <string>

#include <gmock/gmock.h>

#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net {
namespace {

using ::testing::AnyOf;
using testing::Background;
using ::testing::HasSubstr;
using testing::Output;
using testing::shell;
using testing::TempDirectory;
using testing::Terminal;

std::string serve(const std::string& arguments) {
  return std::string("'") + ORRERY_PROGRAM + "' serve --paused " + arguments;
}

class Paused : public testing::WithEtcdctl {
 protected:
  // etcdctl against the console's endpoints.
  static std::string ctl(const std::string& endpoints, const std::string& arguments) {
    return command(endpoints) + arguments;
  }

  static std::string endpoints_of(Terminal& console) {
    EXPECT_TRUE(console.shows("ETCDCTL_ENDPOINTS=")) << console.shown();
    return console.rest_of_line();
  }
};

constexpr int kMaxSteps = 500;
constexpr int kEndMillis = 20'000;  // units: milliseconds

TEST_F(Paused, ACallWaitsUntilTheUserStepsItsMessages) {
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string file = folder.path() + "/paused.orrery";
  Terminal console(serve("--members 3 --listen-client-port 0,0,0 --record '" + file + "'"));
  const std::string endpoints = endpoints_of(console);

  Background put(ctl(endpoints, "--command-timeout=10m put hello world1"));
  ASSERT_TRUE(console.shows("put hello world1")) << console.shown();
  EXPECT_FALSE(put.has_ended(500));
  int steps = 0;
  const auto is_answered = [&] {
    return console.shown().find("receives its response, revision 2") != std::string::npos;
  };
  while (steps < kMaxSteps && !is_answered()) {
    EXPECT_FALSE(put.has_ended());
    console.type("step");
    ASSERT_TRUE(console.shows("step\r\n")) << console.shown();
    ASSERT_TRUE(console.shows("> ")) << console.shown();
    ++steps;
  }

  // A put takes a proposal, a write to the log on two members, two messages between them, and an apply.
  EXPECT_GT(steps, 10);
  EXPECT_LT(steps, kMaxSteps);
  EXPECT_TRUE(put.has_ended(kEndMillis));
  EXPECT_EQ(put.end().output, "OK\n");
  console.type("get hello");
  EXPECT_TRUE(console.shows("world1")) << console.shown();
  console.type("quit");
  EXPECT_EQ(console.end(), 0) << console.shown();
  const Output replayed = shell(std::string("'") + ORRERY_PROGRAM + "' replay '" + file + "'");
  EXPECT_EQ(replayed.status, 0) << replayed.output;
}

TEST_F(Paused, ACanceledRequestIsAStepAndMayStillTakeEffect) {
  Terminal console(serve("--listen-client-port 0"));
  const std::string endpoints = endpoints_of(console);

  const Output late = shell(ctl(endpoints, "--command-timeout=1s put a 1"));

  // The client's clock and the server's end at the same moment; whichever is heard first has its word.
  EXPECT_THAT(late.output, AnyOf(HasSubstr("context deadline exceeded"),
                                 HasSubstr("etcdserver: request timed out")));
  EXPECT_TRUE(console.shows("put a 1")) << console.shown();
  EXPECT_TRUE(console.shows("cancels its request")) << console.shown();
  // The client has given up, but its request still takes effect.
  console.type("settle");
  console.type("get a");
  EXPECT_TRUE(console.shows("a\r\n1\r\n")) << console.shown();
}

TEST_F(Paused, ViewingThePastDoesNotAffectClients) {
  Terminal console(serve("--listen-client-port 0"));
  const std::string endpoints = endpoints_of(console);
  Background first(ctl(endpoints, "--command-timeout=10m put a 1"));
  ASSERT_TRUE(console.shows("put a 1")) << console.shown();
  console.type("settle");
  ASSERT_TRUE(console.shows("receives its response")) << console.shown();
  EXPECT_EQ(first.end().output, "OK\n");

  console.type("back 3");
  Background second(ctl(endpoints, "--command-timeout=10m put b 2"));
  ASSERT_TRUE(console.shows("put b 2")) << console.shown();
  // Here a branch begins; the caller is a ghost on it, and hears nothing from it.
  console.type("settle");
  ASSERT_TRUE(console.shows("a new branch")) << console.shown();
  EXPECT_FALSE(second.has_ended(300));

  console.type("switch main");
  console.type("settle");
  EXPECT_TRUE(console.shows("receives its response, revision 3")) << console.shown();
  EXPECT_EQ(second.end().output, "OK\n");
}

TEST_F(Paused, MovingTheApiServerFailsTheWaitingCalls) {
  Terminal console(serve("--listen-client-port 0"));
  const std::string endpoints = endpoints_of(console);
  // A write is not tried again by clientv3.
  Background put(ctl(endpoints, "--command-timeout=10m put a 1"));
  ASSERT_TRUE(console.shows("put a 1")) << console.shown();

  console.type("branch other");
  console.type("listen here");

  ASSERT_TRUE(console.shows("requests that were in progress have failed")) << console.shown();
  const Output sent = put.end();
  EXPECT_NE(sent.status, 0);
  EXPECT_NE(sent.output.find("the API server was moved"), std::string::npos) << sent.output;
  Background again(ctl(endpoints, "--command-timeout=10m put a 2"));
  ASSERT_TRUE(console.shows("put a 2")) << console.shown();
  console.type("settle");
  EXPECT_EQ(again.end().output, "OK\n");
}

TEST_F(Paused, AMemberThatIsDownDoesNotListen) {
  Terminal console(serve("--members 3 --listen-client-port 0,0,0"));
  const std::string endpoints = endpoints_of(console);
  const std::string first = endpoints.substr(0, endpoints.find(','));
  Background put(ctl(first, "--command-timeout=10m put a 1"));
  ASSERT_TRUE(console.shows("put a 1")) << console.shown();

  console.type("crash n1");
  const Output lost = put.end();
  EXPECT_NE(lost.status, 0) << lost.output;
  const std::string port = first.substr(first.find(':') + 1);
  const Output refused = shell(
      "python3 -c 'import socket; s = socket.socket(); "
      "print(s.connect_ex((\"127.0.0.1\", " +
      port + ")))'");
  EXPECT_EQ(refused.output, std::to_string(ECONNREFUSED) + "\n");

  console.type("restart n1");
  console.type("settle");
  ASSERT_TRUE(console.shows("settle\r\n")) << console.shown();
  Background again(ctl(first, "--command-timeout=10m put a 2"));
  ASSERT_TRUE(console.shows("put a 2")) << console.shown();
  console.type("settle");
  EXPECT_EQ(again.end().output, "OK\n");
}

TEST_F(Paused, ARequireLeaderWatchEndsWithNoLeaderWhenQuorumIsLost) {
  Terminal console(serve("--as v3.4.23 --members 3 --listen-client-port 0,0,0"));
  const std::string endpoints = endpoints_of(console);
  const std::string first = endpoints.substr(0, endpoints.find(','));
  // etcdctl asks for a leader.
  Background watch(ctl(first, "watch a"));
  ASSERT_TRUE(console.shows("watch a")) << console.shown();
  console.type("settle");

  console.type("crash n2");
  console.type("crash n3");
  for (int second = 0; second < 12 && !watch.has_ended(); ++second) {
    console.type("run 1s");
    (void)watch.has_ended(200);
  }

  const Output ended = watch.end();
  EXPECT_NE(ended.output.find("etcdserver: no leader"), std::string::npos) << ended.output;
}

TEST_F(Paused, ListenStartsTheApiServerAndANewClusterStopsIt) {
  Terminal console(std::string("'") + ORRERY_PROGRAM + "' console");
  console.type("settle");
  console.type("listen close");
  EXPECT_TRUE(console.shows("the API server is not running")) << console.shown();
  console.type("listen");
  const std::string endpoints = endpoints_of(console);
  Background put(ctl(endpoints, "--command-timeout=10m put a 1"));
  ASSERT_TRUE(console.shows("put a 1")) << console.shown();
  console.type("settle");
  EXPECT_EQ(put.end().output, "OK\n");
  console.type("cluster 1");
  EXPECT_TRUE(console.shows("the API server has stopped")) << console.shown();
}

TEST(PausedServe, RefusesADataDirectory) {
  const Output result = shell(serve("--data-dir /nonexistent --listen-client-port 0"));
  EXPECT_EQ(result.status, 2);
  EXPECT_NE(result.output.find("--data-dir"), std::string::npos) << result.output;
}

}  // namespace
}  // namespace orrery::net
