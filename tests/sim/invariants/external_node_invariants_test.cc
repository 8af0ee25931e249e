// Tests which violations are detected in members that are external programs, and how they are described.
#include <string>

#include <gtest/gtest.h>

#include "sim/invariants/world_checks.h"

namespace orrery::invariants {
namespace {

class ShowingPrograms : public ::testing::Test {
 protected:
  ShowingPrograms() : world_(config()) {}

  // What breaks by this step.
  Violations perform(const sim::Action& action) {
    const sim::World before = world_;
    EXPECT_TRUE(world_.perform(action)) << sim::to_text(action);
    return checks_.observe(before, world_);
  }

  Violations say(std::uint32_t member, const std::string& line) {
    return perform(sim::Reply{.member = member, .said = line});
  }

  sim::World world_;

 private:
  static sim::WorldConfig config() {
    sim::WorldConfig out;
    out.members = 3;
    out.program = "whoever";
    return out;
  }

  WorldChecks checks_;
};

TEST_F(ShowingPrograms, MayReportACompactedLogAfterARestart) {
  say(1, R"([{"show": {"term": 1, "log": [[1, "a"], [1, "b"], [1, "c"]], "commit": 3}}])");
  perform(sim::Crash{.member = 1, .survivors = {}});
  perform(sim::Restart{.member = 1});

  const Violations after =
      say(1, R"([{"show": {"term": 1, "first": 3, "from": 3, "log": [[1, "c"]], "commit": 2}}])");

  EXPECT_TRUE(after.empty()) << after.front().sentence;
}

TEST_F(ShowingPrograms, ViolationsUseMemberNamesNotIds) {
  say(1, R"([{"set": "a", "ms": 1}, {"show": {"term": 1, "vote": "n1"}}])");
  say(2, "[]");
  say(3, "[]");
  perform(*world_.next());

  const Violations changed = say(1, R"([{"show": {"vote": "n2"}}])");

  ASSERT_EQ(changed.size(), 1U);
  EXPECT_EQ(changed.front().sentence,
            "n1: in term 1 the member voted first for n1 and then for n2");
}

}  // namespace
}  // namespace orrery::invariants
