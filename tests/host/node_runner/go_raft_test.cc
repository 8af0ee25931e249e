// Tests how a world names a Go Raft, and the network and verdicts that it then has. The members' replies are written
// out here, so no Go is needed.
#include "sim/external_node/go_raft.h"

#include <string>

#include <gtest/gtest.h>

#include "base/strings/shell_quote.h"
#include "host/node_runner/node_process_pool.h"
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
