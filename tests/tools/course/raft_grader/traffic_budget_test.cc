// The grader stops a node that floods the network, and leaves other nodes alone.
#include "course/raft_grader/traffic_budget.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/raft_grader/test_cluster.h"

namespace orrery::course::raft_grader {
namespace {

// A node that answers every event with the same effects, sent to the other of two members.
struct Echo {
  int copies = 0;
  std::size_t padding = 0;

  sim::ExternalNodeInterface programs() {
    const auto answer = [this](const sim::World&, std::uint32_t member) {
      std::vector<std::string> effects(
          static_cast<std::size_t>(copies),
          text(R"({{"send":{{"type":"ping","data":"{}"}},"to":"n{}"}})", std::string(padding, 'x'),
               3 - member));
      return Result<sim::Reply>({.member = member, .said = "[" + joined(effects, ",") + "]"});
    };
    return {.answer = answer};
  }
};

// Why the run was stopped, or empty.
std::string verdict_on(Echo echo, const TrafficLimits& limits) {
  sim::WorldConfig config;
  config.members = 2;
  config.program = "echo";
  TrafficBudget budget(echo.programs(), limits);
  TestCluster cluster(config, budget.programs());
  while (cluster.world().next() && cluster.now() < 200 * kMillisecond) {
    if (!cluster.perform(*cluster.world().next())) break;
  }
  EXPECT_EQ(budget.stops(), cluster.found() ? 1U : 0U);
  return cluster.found() ? cluster.found()->why : "";
}

TEST(TrafficBudget, SteadyMessageTrafficStaysWithinTheBudget) {
  EXPECT_EQ(verdict_on({.copies = 1}, {}), "");
}

TEST(TrafficBudget, StopsAStormAtWhicheverLimitItReachesFirst) {
  const auto stops_for = [](const std::string& verdict, std::string_view reason) {
    EXPECT_NE(verdict.find(reason), std::string::npos) << verdict;
  };
  stops_for(verdict_on({.copies = 2}, {.events = 100}), "events in");
  stops_for(verdict_on({.copies = 50}, {.messages_in_flight = 500}), "messages are in flight");
  stops_for(verdict_on({.copies = 1, .padding = 1'000}, {.bytes = 20'000}), "20000 bytes");
}

}  // namespace
}  // namespace orrery::course::raft_grader
