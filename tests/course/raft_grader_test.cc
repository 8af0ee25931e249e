// Tests the parts of the Raft grader that its verdicts rest on: reordering, the searches' faults, and the labs' texts.
#include <algorithm>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/scenario.h"
#include "course/raft_grader/shrink.h"
#include "course/raft_grader/stages.h"
#include "platform/files.h"
#include "script/console/runs/run_file.h"
#include "source_dir.h"
#include "tools/fuzz/external_node_fuzzer.h"
#include "tools/node_runner/node_process_pool.h"

namespace orrery::course::raft_grader {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// n1 sends the numbers 1 to 3 to n2 when it starts.
sim::ExternalNodeInterface counting_program() {
  const auto answer = [](void*, const sim::World& world, std::uint32_t member) {
    const bool sends = member == 1 && world.member(1).program()->answers.empty();
    return Result<sim::Reply>(
        {.member = member,
         .said =
             sends ? R"([{"send":1,"to":"n2"},{"send":2,"to":"n2"},{"send":3,"to":"n2"}])" : "[]"});
  };
  return {.answer = answer, .whose = nullptr};
}

std::vector<char> numbers_received(const sim::World& world) {
  std::vector<char> out;
  for (const std::string& event : world.member(2).program()->events) {
    if (event.find("body") != std::string::npos) out.push_back(event[event.size() - 2]);
  }
  return out;
}

sim::MessageId numbered(std::uint64_t number) {
  return {server::member_address(1), server::member_address(2), server::Channel::General, number};
}

TEST(RaftGrader, LaterMessagesOvertakeADelayedOneAndTheSavedRunReplays) {
  sim::WorldConfig config = config_for("counter", 2, 1);
  config.settings.calls.client_timeout = seconds(10);  // the grader scales it
  Scenario s(config, counting_program(), {});
  s.delayed().delay(numbered(1), DelayedMessages::kUntilReleased);
  s.delay_copy(numbered(2), DelayedMessages::kUntilReleased);
  s.run(100 * kMillisecond);
  EXPECT_THAT(numbers_received(s.world()), ElementsAre('2', '3'));

  s.release(1, 2);
  s.run(100 * kMillisecond);
  EXPECT_THAT(numbers_received(s.world()), ElementsAre('2', '3', '2', '1'));

  const auto saved =
      script::read_run("run", script::to_text(script::record(s.cluster().timeline())));
  ASSERT_TRUE(saved);
  const auto replayed = script::replay("run", *saved);
  ASSERT_TRUE(replayed) << replayed.error().detail;
  EXPECT_EQ(replayed->world().digest(), s.world().digest());
}

TEST(RaftGrader, TheFuzzerReordersMessagesToo) {
  fuzz::InvariantFilter invariants;
  invariants.programs = counting_program();
  int reordered = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    fuzz::ExternalNodeFuzzer fuzzer(config_for("counter", 2, seed), seed, invariants);
    fuzzer.play(12);
    std::vector<char> numbers = numbers_received(fuzzer.world());
    // A duplicate or a restart of n1 also brings a lower number after a higher one.
    const bool is_reordered = !std::ranges::is_sorted(numbers);
    std::ranges::sort(numbers);
    reordered += is_reordered && numbers == std::vector{'1', '2', '3'} ? 1 : 0;
  }
  EXPECT_GE(reordered, 3);
}

TEST(RaftGrader, EachLabsFuzzingIncludesTheFaultsOfTheEarlierLabs) {
  const auto faults_of = [](const FuzzPlan& plan) {
    return std::vector<bool>{plan.lost > 0,       plan.late > 0,      plan.power_cuts > 0,
                             plan.duplicated > 0, plan.reordered > 0, plan.reads,
                             plan.asks_twice,     plan.room > 0};
  };
  std::vector<bool> earlier = faults_of({});
  for (int lab = 21; lab <= 28; ++lab) {
    for (const Search& search : find_stage(lab)->searches) {
      const std::vector<bool> faults = faults_of(search.plan);
      EXPECT_TRUE(std::ranges::equal(earlier, faults, std::less_equal())) << lab;
      earlier = faults;
    }
  }
  EXPECT_THAT(earlier, testing::Each(true));
}

TEST(RaftGrader, EachLabsTextListsTheGradersRulesAndPointsVerbatim) {
  int labs = 0;
  for (const Lab& lab : all_labs()) {
    const Stage* stage = find_stage(lab.number);
    if (stage == nullptr) continue;
    ++labs;
    const std::string page = platform::read_file(lab.text()).value_or("");
    // The start pages show this on the lab's tile.
    EXPECT_THAT(page, testing::ContainsRegex("The lab takes about [0-9]+( to [0-9]+)? hour"));
    for (const StageRule& rule : stage->rules) {
      EXPECT_THAT(page, HasSubstr(text("| {} | {} |", rule.points, rule.says)));
    }
  }
  EXPECT_EQ(labs, 8);
}

// The leader cannot back up past its snapshot, so it must send the snapshot instead of the same request again.
TEST(RaftGrader, TheReferenceSolutionSendsASnapshotForAConflictAtTheSnapshotIndex) {
  const orrery::node_runner::NodeProcessPool pool;
  const std::string program = "python3 '" ORRERY_SOURCE_DIR "/labs/28-short-logs/key/node.py'";
  Scenario s(config_for(program, 3, 1, 6'000), pool.programs(), {});
  const Node old = s.warm_up();
  const Group rest = s.all_but({old});
  s.keep_only({old});
  for (int i = 0; i < 12; ++i) s.put(old);
  s.run_rounds(1);
  s.keep_only(rest);
  const Node leader = s.expect_leader(rest);
  while (s.is_running() && s.history(leader).compactions == 0) s.converge(rest);
  // The next leader starts probing from the end of its log.
  s.crash(leader);
  s.restart(leader);
  s.expect_leader(rest);
  s.restore();
  s.run(s.timing().election);
  ASSERT_TRUE(s.is_running()) << (s.failure() ? s.failure()->why : s.missed());
  EXPECT_GT(s.history(old).snapshots_installed, 0U);
}

}  // namespace
}  // namespace orrery::course::raft_grader
