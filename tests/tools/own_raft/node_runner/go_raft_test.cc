// Tests how a world names a Go Raft, and the network and verdicts that it then has. The members' replies are written
// out here, so no Go is needed.
#include "sim/external_node/go_raft.h"

#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "own_raft/node_runner/recorded_reads.h"
#include "sim/invariants/reported_state_checks.h"
#include "sim/invariants/world_checks.h"

namespace orrery::node_runner {
namespace {

using external_node::go_raft_program;

const std::string kGoProgram = go_raft_program("labs", "").value();

struct RepliedWorld {
  explicit RepliedWorld(const std::string& program) : world(config_with(program)) {}

  static sim::WorldConfig config_with(const std::string& program) {
    sim::WorldConfig config;
    config.program = program;
    return config;
  }

  // Returns the names of the violated invariants.
  std::string perform(const sim::Action& action) {
    const sim::World before = world;
    EXPECT_TRUE(world.perform(action));
    std::string names;
    for (const Violation& one : checks.observe(before, world)) names += one.invariant;
    return names;
  }
  std::string reply(std::uint32_t member, const std::string& effects) {
    return perform(sim::Reply{.member = member, .said = effects});
  }
  const sim::InFlight* first_to_n2(server::Channel channel) const {
    return world.network().front({server::member_address(1), server::member_address(2), channel});
  }

  sim::World world;
  invariants::WorldChecks checks;
};

constexpr const char* kRequestAndReply =
    R"([{"send": {"type": "Vote"}, "to": "n2"}, {"send": {"type": "VoteReply"}, "to": "n2"}])";

TEST(GoRaft, TheFolderAndLabPartRoundTripThroughTheProgramString) {
  const std::string program = go_raft_program("my labs/it's", "2b").value();
  EXPECT_EQ(external_node::go_raft_of(program).value().folder, "my labs/it's");
  EXPECT_EQ(external_node::go_raft_of(program).value().part, external_node::LabPart::Log);
  EXPECT_EQ(external_node::program_options(kGoProgram, shell_word), "--go-raft labs");
  EXPECT_FALSE(external_node::go_raft_of("python3 node.py"));
}

TEST(GoRaft, AnUnknownPartOrFolderIsAnError) {
  for (const char* part : {"3E", "3", "4A", "3AB"}) EXPECT_FALSE(go_raft_program("labs", part));
  EXPECT_FALSE(go_raft_program("two\nlines", ""));
  const auto built = NodeProcessPool().prepare(go_raft_program("/no/such/labs", "").value());
  ASSERT_FALSE(built);
  EXPECT_NE(built.error().detail.find("there is no such folder"), std::string::npos);
}

TEST(GoRaft, RepliesHaveTheirOwnChannelAndACutLosesWhatIsInFlight) {
  for (const bool is_go : {true, false}) {
    RepliedWorld run(is_go ? kGoProgram : "node");
    run.reply(1, kRequestAndReply);
    EXPECT_EQ(run.first_to_n2(server::Channel::Append) != nullptr, is_go);
    run.perform(sim::Cut{server::member_address(1), server::member_address(2)});
    EXPECT_EQ(run.first_to_n2(server::Channel::General) == nullptr, is_go);
  }
}

TEST(GoRaft, ASaveIsDurableAtOnce) {
  for (const bool is_go : {true, false}) {
    RepliedWorld run(is_go ? kGoProgram : "node");
    run.reply(1, R"([{"save": {"raft": "a"}}, {"send": {"type": "Vote"}, "to": "n2"}])");
    EXPECT_EQ(run.world.member(1).program()->disk.find("raft") != nullptr, is_go);
    EXPECT_EQ(run.first_to_n2(server::Channel::General) != nullptr, is_go);
  }
}

TEST(GoRaft, ReorderingDelaysARequestBrieflyAndAReplyForLong) {
  RepliedWorld run(kGoProgram);
  run.perform(sim::SetLink{server::member_address(1), server::member_address(2), {.reorder = 100}});
  run.reply(1, kRequestAndReply);
  ASSERT_NE(run.first_to_n2(server::Channel::Pipeline), nullptr);
  ASSERT_NE(run.first_to_n2(server::Channel::Snapshot), nullptr);
  EXPECT_LT(run.first_to_n2(server::Channel::Pipeline)->due, millis(30));
  EXPECT_GE(run.first_to_n2(server::Channel::Snapshot)->due, millis(200));
}

// Sends 50 requests from n1 to n2.
void send_requests(RepliedWorld& run) {
  std::vector<std::string> sends(50);
  for (std::size_t i = 0; i < sends.size(); ++i) {
    sends[i] = text(R"({{"send":{{"type":"Vote","call":"a.{}","rpc":"request"}},"to":"n2"}})", i);
  }
  run.reply(1, text("[{}]", joined(sends, ",")));
}

void expect_failures(const RepliedWorld& run, std::size_t count, std::int64_t within_ms) {
  const auto& timers = run.world.member(1).program()->timers;
  EXPECT_EQ(timers.size(), count);
  std::int64_t latest = 0;
  for (const auto& [name, timer] : timers) {
    EXPECT_TRUE(name.starts_with("Vote to n2 fails (call a.")) << name;
    latest = std::max(latest, timer.due.value_or(Nanos(0)) - run.world.now());
  }
  EXPECT_LE(latest, millis(within_ms).value());
  EXPECT_GE(latest, millis(within_ms / 2).value());
  EXPECT_TRUE(sim::event_queue_violations(run.world).empty());
}

const server::Address kCaller = server::member_address(1);
const server::Address kCallee = server::member_address(2);

sim::MessageId request_number(std::uint64_t number) {
  return {kCaller, kCallee, server::Channel::General, number};
}

TEST(GoRaft, ALostCallFailsWithin27Milliseconds) {
  RepliedWorld lossy(kGoProgram);
  lossy.perform(sim::SetLink{kCaller, kCallee, {.loss = 100}});
  send_requests(lossy);
  expect_failures(lossy, 50, 27);
  RepliedWorld dropped(kGoProgram);
  send_requests(dropped);
  expect_failures(dropped, 0, 0);
  for (std::uint64_t i = 1; i <= 50; ++i) dropped.perform(sim::Drop{request_number(i)});
  expect_failures(dropped, 50, 27);
}

TEST(GoRaft, ACallToAnUnreachablePeerFailsWithinSevenSeconds) {
  for (const bool is_in_flight : {true, false}) {
    RepliedWorld run(kGoProgram);
    if (is_in_flight) send_requests(run);
    run.perform(sim::Cut{kCaller, kCallee});
    if (!is_in_flight) send_requests(run);
    expect_failures(run, 50, 7'000);
  }
  RepliedWorld run(kGoProgram);
  send_requests(run);
  run.perform(sim::Crash{.member = 2, .survivors = {}});
  for (std::uint64_t i = 1; i <= 50; ++i) run.perform(sim::Deliver{request_number(i)});
  expect_failures(run, 50, 7'000);
}

TEST(GoRaft, ACrashFailsTheCallsThatWereBeingHandled) {
  RepliedWorld run(kGoProgram);
  send_requests(run);
  for (std::uint64_t i = 1; i <= 50; ++i) {
    run.reply(2, "[]");
    run.perform(sim::Deliver{request_number(i)});
  }
  run.reply(2, R"([{"send":{"type":"VoteReply","call":"a.1","rpc":"reply"},"to":"n1"}])");
  run.perform(sim::Crash{.member = 2, .survivors = {}});
  expect_failures(run, 49, 100);
  run.perform(sim::Cut{kCallee, kCaller});
  expect_failures(run, 50, 100);
}

TEST(GoRaft, TheCallsOfAnOldRunKeepTheirOwnTimeouts) {
  RepliedWorld run(kGoProgram);
  run.reply(1, R"([{"send":{"type":"Vote","call":"a.1","until":2500},"to":"n2"}])");
  run.perform(sim::Cut{kCaller, kCallee});
  expect_failures(run, 0, 0);
}

TEST(GoRaft, AReplayGetsTheRecordedReads) {
  RepliedWorld run(kGoProgram);
  const sim::World start = run.world;
  run.reply(1, R"([{"show":{"external_reads":{"$V":"1"}}}])");
  const std::string fallback = R"(, "fallback_reads": {"$V": "1"})";
  RecordedReads reads;
  EXPECT_EQ(reads.start_fields(run.world, 1), R"(, "recorded_reads": {"$V": "1"})" + fallback);
  EXPECT_EQ(reads.start_fields(start, 1), "");
  reads.adopt(run.world);
  EXPECT_EQ(reads.start_fields(start, 1), fallback);
  EXPECT_EQ(reads.start_fields(RepliedWorld(kGoProgram + "2").world, 1), "");
}

TEST(GoRaft, AWarningAboutLogsNeedsAllOfThemToBeKnown) {
  for (const bool is_known : {true, false}) {
    RepliedWorld run(kGoProgram);
    for (std::uint32_t no = 1; no <= 3; ++no) {
      run.reply(no, text(R"([{{"show":{{"log_is_known":{}}}}},{{"set":"t","ms":{}}}])",
                         is_known || no < 3, no));
    }
    for (std::uint32_t no = 1; no <= 3; ++no) {
      EXPECT_FALSE(invariants::deserves_warning({"Log Matching", ""}, run.world));
      run.perform(run.world.next().value());
      run.reply(no, "[]");
    }
    EXPECT_EQ(invariants::deserves_warning({"Log Matching", ""}, run.world), is_known);
    EXPECT_TRUE(invariants::deserves_warning({"one vote in a term", ""}, run.world));
  }
}

TEST(GoRaft, GuessedLogsViolateNothingButLeadersAndAppliesDo) {
  for (const bool is_go : {true, false}) {
    RepliedWorld run(is_go ? kGoProgram : "node");
    run.reply(1, R"([{"show": {"term": 1, "role": "leader", "log": [[1, "a"]], "from": 1}},
                     {"apply": 1, "value": "a"}])");
    EXPECT_EQ(run.reply(2, R"([{"show": {"term": 1, "log": [[1, "b"]], "from": 1}}])"),
              is_go ? "" : "Log Matching");
    EXPECT_EQ(
        run.reply(3, R"([{"show": {"term": 1, "role": "leader"}}, {"apply": 1, "value": "b"}])"),
        "Election SafetyState Machine Safety");
  }
}

}  // namespace
}  // namespace orrery::node_runner
