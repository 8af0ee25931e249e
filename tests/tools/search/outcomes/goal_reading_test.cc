// Tests how the text of a goal is read, and which goals are refused before a search.
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "search/outcomes/goal.h"

namespace orrery::outcomes {
namespace {

using GoalCases = std::vector<std::pair<std::string, std::string>>;

TEST(GoalReading, APastedMessageBecomesTheConditionThatAsksForIt) {
  const GoalCases cases{
      {"lost leader", R"(logged("lost leader"))"},
      {"raft.node: 8e9e05c52164694d lost leader 91bc3c398fb3c146 at term 5",
       R"(logged("raft.node: ... lost leader ... at term"))"},
      {R"({"level":"warn","ts":"2024-05-01T10:00:00Z","msg":"slow fdatasync","took":"1.2s"})",
       R"(logged("slow fdatasync"))"},
      {"tocommit(9) is out of range", R"(logged("tocommit(...) is out of range"))"},
      {"backend.ConsistentIndex (12) must be <= WAL.HardState.commit (11)",
       R"(fails_verify("backend.ConsistentIndex (...) must be <= WAL.HardState.commit"))"},
      {"must be <= WAL.HardState.commit", R"(fails_verify("must be <= WAL.HardState.commit"))"},
      {"panic: consistent_index(31) isn't equal to snapshot index (30)",
       R"(fails_verify("consistent_index(...) isn't equal to snapshot index"))"}};
  for (const auto& [pasted, condition] : cases) {
    const auto goal = parse_goal(pasted);
    ASSERT_TRUE(goal) << goal.error().detail;
    EXPECT_EQ(goal->kind, Goal::Kind::Condition) << pasted;
    EXPECT_EQ(goal->text, condition);
  }
}

TEST(GoalReading, AClientsErrorStaysAnError) {
  const char* logged = R"({"msg":"retrying of unary invoker failed",)"
                       R"("error":"rpc error: code = Unavailable desc = etcdserver: no leader"})";
  for (const char* pasted :
       {"deadline exceeded", "context deadline exceeded; takes effect", "leader changed",
        "Error: etcdserver: request timed out", "required revision has been compacted",
        "etcdserver: mvcc: required revision has been compacted",
        "rpc error: code = Unavailable desc = transport is closing", logged}) {
    const auto goal = parse_goal(pasted);
    ASSERT_TRUE(goal) << goal.error().detail;
    EXPECT_EQ(goal->kind, Goal::Kind::Error) << pasted;
  }
}

std::string refusal_of_goal(const std::string& written) {
  const auto goal = parse_goal(written);
  if (!goal) return goal.error().detail;
  scenario::UserLines lines;
  for (const char* line : {"cluster 1", "settle", "put a 1"})
    lines.push_back(*scenario::parse_line(line));
  const auto config = scenario::config_of("cluster 1", server::kServerModel);
  const auto checked = check_goal(*goal, *Baseline::play(*config, lines, goal->condition, {}));
  return checked ? "" : checked.error().detail;
}

TEST(GoalReading, AGoalThatNoRunCouldMeetIsRefusedWithAdvice) {
  const GoalCases cases{
      {"failed write", "did you mean failed-write?"},
      {"stale-raed", "did you mean stale-read?"},
      {R"(not exist("a"))", "did you mean exists?"},
      {"not exists(a)", "as a condition"},
      {R"(value("a") = "")", "as a condition"},
      {"n1.applied = 5", "as a condition"},
      {R"(not loged("slow fdatasync"))", "did you mean logged?"},
      {"lost leadr", "lost leader"},
      {"etcdserver: request timed otu", R"(did you mean "etcdserver: request timed out"?)"},
      // Each of their parts is in some message.
      {"raft: stopped", "no simulated client or member can print"},
      {"mvcc: no leader", "no simulated client or member can print"},
      {"etcdserver: stopped", "no simulated client or member can print"},
      {"request 7 stopped", "no simulated client or member can print"},
      {R"(logged("raft: stopped"))", "no simulated member can log"},
      // etcd has these errors, but no simulated member sends them.
      {"etcdserver: server stopped", "no simulated client or member can print"},
      {"rpc error: code = Unavailable desc = etcdserver: not capable", "no simulated client"},
      {R"(c1.error == "etcdserver: server stopped")", "no simulated client can get"},
      {"the flux capacitor is empty", "no simulated client or member can print"},
      {R"(false and logged("slow fdatasinc"))", R"(did you mean "slow fdatasync"?)"},
      {R"(c2.error != "")", "no such client"},
      {"false and n4.status == down", "no such member"},
      {"false and w1.canceled", "no such watch"},
      {R"(n1.status == "paniced")", "is not a status"},
      {R"(c1.error == "context deadline exceded")", R"(did you mean "context deadline exceeded"?)"},
      {R"(false and violations("StateEqual") > 0)", "no invariant is named"}};
  for (const auto& [goal, advice] : cases)
    EXPECT_THAT(refusal_of_goal(goal), testing::HasSubstr(advice)) << goal;
  for (const char* goal : {R"("timed out" in c1.error)", "fails_verify", "n1.status == panicked",
                           "leader.rev == 1", "leader == none"})
    EXPECT_EQ(refusal_of_goal(goal), "");
}

}  // namespace
}  // namespace orrery::outcomes
