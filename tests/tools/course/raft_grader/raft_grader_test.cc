// Tests the parts of the Raft grader that its verdicts rest on: reordering, the searches' faults, and the labs' texts.
#include <algorithm>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/grade.h"
#include "course/raft_grader/scenario.h"
#include "course/raft_grader/shrink.h"
#include "course/raft_grader/stages.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "platform/files.h"
#include "script/runs/run_file.h"
#include "search/fuzz/fuzzer.h"
#include "search/fuzz/script_writer.h"
#include "search/fuzz/shrink.h"
#include "source_dir.h"

namespace orrery::course::raft_grader {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// n1 sends the numbers 1 to 3 to n2 when it starts.
sim::ExternalNodeInterface counting_program() {
  const auto answer = [](const sim::World& world, std::uint32_t member) {
    const bool sends = member == 1 && world.member(1).program()->answers.empty();
    return Result<sim::Reply>(
        {.member = member,
         .said =
             sends ? R"([{"send":1,"to":"n2"},{"send":2,"to":"n2"},{"send":3,"to":"n2"}])" : "[]"});
  };
  return {.answer = answer};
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

fuzz::FuzzOptions fuzzing(const std::string& script, const node_runner::NodeProcessPool& pool) {
  fuzz::FuzzOptions out;
  out.program = "python3 '" ORRERY_SOURCE_DIR "/labs/28-short-logs/key/'" + script;
  out.invariants.programs = pool.programs();
  out.invariants.judges_only_behavior = true;
  out.duplicates_messages = false;
  out.budget = 1;  // one scenario per seed
  return out;
}

TEST(ProgramFuzzer, FindsEachMistakeInFewRunsAndShrinksItToAScript) {
  const node_runner::NodeProcessPool pool;
  for (const char* mistake :
       {"25-old-term", "22-single-by-old-votes", "23-vote", "26-network", "25-catch-up"}) {
    std::optional<fuzz::FuzzFind> find;
    for (std::uint64_t seed = 1; seed <= 48 && !find; ++seed) {
      find = fuzz::search_seed(fuzzing(text("wrong.py {}", mistake), pool), seed).value().find;
    }
    EXPECT_TRUE(find) << mistake;
    if (!find) continue;
    const fuzz::WrittenScript written = fuzz::write_script(fuzz::shrink(*find, 100'000));
    EXPECT_TRUE(written.is_checked) << written.script;
    EXPECT_LE(written.lines, 25U) << written.script;
    EXPECT_THAT(written.script, testing::Not(testing::ContainsRegex("\n(perform|duplicate) ")));
  }
}

TEST(ProgramFuzzer, FindsNothingInTheReferenceSolution) {
  const node_runner::NodeProcessPool pool;
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    const auto find = fuzz::search_seed(fuzzing("node.py", pool), seed).value().find;
    EXPECT_FALSE(find) << seed << ": " << find->violation.sentence;
  }
}

function_grader::CodeGrade grade_of_mistake(int lab, const std::string& mistake) {
  const std::string buggy_program =
      "python3 '" ORRERY_SOURCE_DIR "/labs/28-short-logs/key/wrong.py' ";
  return grade_program(*find_stage(lab), buggy_program + mistake).value();
}

TEST(RaftGrader, AStrayPrintIsReportedAsAProtocolErrorAndNothingElse) {
  const function_grader::CodeGrade grade = grade_of_mistake(24, "21-answers");
  ASSERT_EQ(grade.lost.size(), 6U);
  EXPECT_EQ(grade.lost.front().name, kProtocolError);
  EXPECT_THAT(grade.lost.front().why, HasSubstr("became leader"));
  for (std::size_t i = 1; i < grade.lost.size(); ++i) {
    EXPECT_EQ(grade.lost[i].why, kBlockedByProtocolError);
  }
}

TEST(RaftGrader, AFigure8FailureNamesTheCommitThatCausedIt) {
  const function_grader::CodeGrade grade = grade_of_mistake(25, "25-old-term");
  ASSERT_FALSE(grade.lost.empty());
  EXPECT_THAT(grade.lost.front().why, HasSubstr("the leader of term 3, commits entry 2 of term 1"));
}

TEST(RaftGrader, EachLabsFuzzingIncludesTheFaultsOfTheEarlierLabs) {
  const auto faults_of = [](const FuzzPlan& plan) {
    return std::vector<bool>{plan.lost > 0,       plan.late > 0,       plan.power_cuts > 0,
                             plan.duplicated > 0, plan.reordered > 0,  plan.reads,
                             plan.asks_twice,     plan.quota_bytes > 0};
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
