// Tests `line`, `follow`, `bt` and `goroutines` on staged runs.
#include <algorithm>
#include <ranges>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "debugger/stepping/standing_line.h"
#include "script/console/debugger/line_session.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class Stepping : public testing::Test {
 protected:
  Stepping() {
    for (std::uint32_t no = 3; no >= 1; --no)
      (console_.interpreter.world().member(no).running().raft.is_leader() ? leader_ : follower_) =
          text("n{}", no);
  }

  std::string run(const std::string& lines) { return console_.run(lines); }
  std::string via_follower(const std::string& call) {
    return run(text("{} --endpoints {} &", call, follower_));
  }
  debugger::LinePoint point() const { return console_.interpreter.lines().point(); }
  std::size_t length() const { return console_.interpreter.timeline().branches().front().length(); }

  // What each press printed, until one moves nothing. Going back must visit the same lines.
  std::vector<std::string> follow_to_end(const std::string& first = "follow") {
    std::vector<std::string> out{run(first)};
    std::vector<debugger::LinePoint> points{point()};
    for (std::string printed = run("follow"); point() != points.back() && out.size() < 200;
         printed = run("follow")) {
      out.push_back(printed);
      points.push_back(point());
    }
    for (const debugger::LinePoint& expected : points | std::views::reverse) {
      EXPECT_EQ(point(), expected);
      run("follow back");
    }
    RecordProperty("presses", static_cast<int>(out.size()));
    return out;
  }

  std::string press_until(const std::string& command, std::string_view part) {
    for (int i = 0; i < 100; ++i) {
      if (std::string printed = run(command); has(printed, part)) return printed;
    }
    ADD_FAILURE() << command << " never printed " << part;
    return {};
  }

  TestConsole console_ = elected();
  std::string leader_;
  std::string follower_;
};

void expect_in_order(const std::vector<std::string>& stops,
                     std::initializer_list<std::string_view> parts) {
  auto stop = stops.begin();
  for (const std::string_view part : parts) {
    stop = std::find_if(stop, stops.end(), [&](const std::string& one) { return has(one, part); });
    ASSERT_NE(stop, stops.end()) << part << " is not next in\n" << joined(stops, "");
  }
}

TEST_F(Stepping, FollowTakesAPutFromAFollowerToItsAnswer) {
  via_follower("put a 1");
  const std::vector<std::string> stops = follow_to_end();
  EXPECT_LE(stops.size(), 22U);
  expect_in_order(stops, {"proposes it", "sends MsgProp", "log.append(", "wal.sync(",
                          "commit_to(on_majority)", "store.step(", "c1 receives the response"});
}

TEST_F(Stepping, FollowStartsAFinishedRequestOver) {
  run("put a 1");
  EXPECT_THAT(run("follow"), HasSubstr("c1 sends the put call"));
  run(text("jump {}\nget a", length()));
  EXPECT_THAT(run("follow"), HasSubstr("c1 sends the get call"));
}

TEST_F(Stepping, FollowBeginsAtTheClientsLineThatSends) {
  run("put a 1");
  EXPECT_THAT(run("follow"), AllOf(HasSubstr("unary_call.cc"), HasSubstr("context.send(")));
  run(text("jump {}\nwatch a --name w1\nsettle", length()));
  EXPECT_THAT(run("follow r2"), AllOf(HasSubstr("watch_stream.cc"), HasSubstr("context.send(")));
}

TEST_F(Stepping, FollowTakesAReadThroughTheQuorumCheck) {
  via_follower("get a");
  expect_in_order(follow_to_end(), {"for the read loop", "MsgReadIndex", "MsgHeartbeatResp",
                                    "MsgReadIndexResp", "serves it", "c1 receives the response"});
}

TEST_F(Stepping, FollowTakesAnEventToItsWatch) {
  run("watch k --name w1 &\nsettle\nput k 1 &");
  expect_in_order(follow_to_end("follow w1"),
                  {"into the stream's channel", "sends the events", "receives the events"});
}

TEST_F(Stepping, FollowTakesARenewalToTheLeader) {
  run("lease grant 60\nsettle");
  via_follower("lease keep-alive L1 --once");
  expect_in_order(follow_to_end(),
                  {leader_ + "'s handler renews the lease", "c1 receives the response"});
}

TEST_F(Stepping, FollowTakesALoginAndThenItsCall) {
  run("user add root:pw\nuser grant-role root root\nauth enable\nsettle");
  via_follower("get a --user root:pw");
  expect_in_order(follow_to_end(), {"checks the password", "applies the entry",
                                    "c1 sends the get call", "c1 receives the response"});
}

TEST_F(Stepping, FollowTakesAnEntryToAllDisks) {
  run("put a 1\nsettle");
  const Index last = console_.interpreter.world().member(1).running().applied;
  const std::vector<std::string> stops = follow_to_end(text("follow entry {}", last.value()));
  EXPECT_THAT(stops, Contains(HasSubstr("fsyncs the WAL")).Times(3));
  EXPECT_THAT(stops, Contains(HasSubstr("applies the entry")).Times(3));
  EXPECT_THAT(console_.error("follow entry 999"), HasSubstr("entry 999"));
}

TEST_F(Stepping, AReadOnAPartitionedFollowerEndsAtTheLostMessageAndTheWait) {
  run("partition " + follower_);
  via_follower("get a");
  expect_in_order(follow_to_end(), {"MsgReadIndex is lost", "is cut",
                                    "read loop waits for the read index", "c1 gives up"});
}

TEST_F(Stepping, TheStackOfABatchLeadsToTheFollowedRequest) {
  run(
      text("hold {0} raft\nput a 1 --endpoints {0} &\nput b 2 --endpoints {0} &\nrun 10ms\nrelease "
           "{0} raft\nsettle",
           leader_));
  const std::size_t end = length();
  for (const auto& [request, line] : {std::pair("r1", "put a 1"), std::pair("r2", "put b 2")}) {
    run(text("jump {}\nfollow {}", end, request));
    press_until("follow", "commits entry");
    EXPECT_THAT(run("bt"),
                ContainsRegex(
                    text("maybe_commit.*MsgAppResp.*raft_loop.*MsgApp.*write_call.*c1: {}", line)));
  }
}

TEST_F(Stepping, OverStaysInItsGoroutineAndBackUndoesIt) {
  via_follower("put a 1");
  press_until("follow", "proposes it");
  press_until("line out", ": write_call");
  std::vector<debugger::LinePoint> points;
  std::string all;
  while (!has(all, "waited") && points.size() < 30) {
    points.push_back(point());
    all += run("line over");
  }
  EXPECT_THAT(
      all, ContainsRegex(
               text("{0}'s handler waited [0-9.]+ ms until {0}'s apply loop woke it", follower_)));
  for (const debugger::LinePoint& expected : points | std::views::reverse) {
    run("line back");
    EXPECT_EQ(point(), expected);
  }
}

TEST_F(Stepping, OverMovesNothingIfTheGoroutineDoesNotWake) {
  via_follower("put a 1");
  press_until("follow", "applies the entry");
  EXPECT_THAT(press_until("line over", "Nothing wakes it"),
              HasSubstr("apply loop waits for a committed entry"));
  const auto before = std::pair(point(), length());
  run("line over");
  EXPECT_EQ(std::pair(point(), length()), before);
}

TEST_F(Stepping, IntoArrivesAtTheReceiverOrSaysWhyNot) {
  run(text("crash {}\nput a 1 --endpoints {} &", follower_, leader_));
  EXPECT_THAT(press_until("follow", "sends MsgApp"),
              AllOf(HasSubstr("line into 1"), HasSubstr("line into 2")));
  const debugger::LinePoint sent = point();
  const std::string lost = run("line into 2");
  EXPECT_THAT(lost + run("line into 1"),
              AllOf(HasSubstr(follower_ + " is down"), HasSubstr("receives MsgApp"),
                    HasSubstr("receive.cc")));
  run("line out");
  EXPECT_EQ(point(), sent);
}

TEST_F(Stepping, ARefusalLeadsToTheTestThatDecidedIt) {
  run("user add root:pw\nuser grant-role root root\nuser add u:pw\nauth enable\nsettle");
  via_follower("put a 1 --user u:pw");
  EXPECT_THAT(press_until("follow", "with an error"), HasSubstr("permit this access"));
}

TEST_F(Stepping, AnIgnoredVoteLeadsToTheLeaderLease) {
  run(text("cut {}->{}\nbreak message MsgPreVote\ncontinue", leader_, follower_));
  EXPECT_THAT(run("bt"), ContainsRegex("receives MsgPreVote, step [0-9]+\n +is_within_lease"));
}

TEST_F(Stepping, NewStepsAreRecordedAsContinue) {
  via_follower("put a 1");
  press_until("follow", "c1 receives");
  for (const sim::CommandMark& mark : console_.interpreter.timeline().branches().front().commands)
    EXPECT_THAT(mark.line, Not(HasSubstr("follow")));
}

TEST_F(Stepping, EveryGoroutineHasAWaitAndALine) {
  run(text("watch k --endpoints {0} &\nsettle\npartition {0}", follower_));
  for (const char* call :
       {"put a 1", "get a", "lease grant 5", "lease timetolive 1", "user add u:pw"})
    via_follower(call);
  run("run 50ms");
  const sim::World& world = console_.interpreter.world();
  for (std::uint32_t no = 1; no <= 3; ++no) {
    for (const flow::GoroutineState& one : flow::goroutines_of(world, no, SIZE_MAX)) {
      const debugger::SourcePlace place = debugger::standing_line(world, one.goroutine);
      ASSERT_NE(place.file, nullptr) << one.name;
      if (one.status == flow::GoroutineState::Status::Idle) continue;
      EXPECT_THAT(std::string(place.file->line(place.line)), HasSubstr("case ")) << one.name;
    }
  }
  EXPECT_THAT(run("goroutines"), AllOf(HasSubstr("put handler waits for its entry"),
                                       HasSubstr("get handler waits for the read loop")));
}

}  // namespace
}  // namespace orrery::script
