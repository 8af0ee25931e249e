// Tests fuzzing campaigns: that workers and shards change no result, the coverage report, and groups of finds.
#include <filesystem>
#include <string>
#include <vector>

#include <gmock/gmock.h>

#include "base/strings/split.h"
#include "program.h"

namespace orrery {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

// Without the times, which end the last line.
std::string untimed_report(const ProcessResult& result) {
  return result.out.substr(0, result.out.rfind(" steps in "));
}

std::string coverage_lines(const ProcessResult& result) {
  std::string lines;
  for (const std::string_view line : lines_in(result.out)) {
    if (line.starts_with("core/") || line.starts_with("coverage: ")) lines += text("{}\n", line);
  }
  return lines;
}

std::string report_file(const std::string& name, const std::string& content) {
  const std::string file = scratch(name);
  EXPECT_TRUE(platform::write_file(file, content));
  return file + " ";
}

// Every seed violates this invariant, so each worker has a find of its own.
constexpr std::string_view kAlwaysFinds =
    "fuzz --only none --members 1 --invariant 'rev(n1) < 3' --seeds 1..6";
constexpr std::string_view kSmallCoverage =
    "fuzz --only none --members 1 --budget 100 --seeds 1..4 --coverage";

TEST(FuzzCampaign, TheFirstViolationAndItsSavedFilesDoNotDependOnTheWorkerCount) {
  const std::string folder = scratch("first");
  const auto results_with = [&](int workers) {
    const ProcessResult result = orrery(
        text("{} --shrink --time-limit 1 --save {} --workers {}", kAlwaysFinds, folder, workers));
    EXPECT_EQ(result.status, 1) << result.err;
    std::vector<std::string> results{untimed_report(result), result.err};
    for (const std::string& name : platform::names_in(folder)) {
      results.push_back(name + platform::read_file(text("{}/{}", folder, name)).value_or(""));
    }
    std::filesystem::remove_all(folder);
    return results;
  };

  const std::vector<std::string> alone = results_with(1);

  EXPECT_EQ(alone.size(), 4U) << "one run and one script are saved";
  EXPECT_EQ(results_with(2), alone);
  EXPECT_EQ(results_with(6), alone);
}

TEST(FuzzCampaign, AllViolationsAreReportedInSeedOrderForAnyWorkerCount) {
  const ProcessResult alone = orrery(text("{} --all --workers 1", kAlwaysFinds));

  EXPECT_THAT(alone.out, HasSubstr("6 seeds, 6 violations"));
  EXPECT_EQ(untimed_report(orrery(text("{} --all --workers 3", kAlwaysFinds))),
            untimed_report(alone));
}

TEST(FuzzCampaign, TheCoverageReportListsConditionOutcomesThatWereNeverReached) {
  const ProcessResult result = orrery(text("{} --workers 1", kSmallCoverage));

  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_THAT(result.out,
              ContainsRegex("users_and_roles.cc:[0-9]+: never ran: there is a user root\n"));
  EXPECT_THAT(result.out, HasSubstr(": never false: the network link is not cut\n"));
  EXPECT_THAT(result.out, HasSubstr(": never true: a watcher is a victim\n"));
  // The sentence of a safety rule is its third argument.
  EXPECT_THAT(result.out, HasSubstr(": never false: the entry is of the leader's own term\n"));
  // The false outcome of a lane's readiness is not a step.
  EXPECT_THAT(result.out, Not(HasSubstr("a committed entry waits to be applied")));
  EXPECT_EQ(orrery("fuzz --coverage --program true").status, 2);
}

TEST(FuzzCampaign, CoverageIsTheSameAcrossWorkersAndShards) {
  const ProcessResult alone = orrery(text("{} --workers 1", kSmallCoverage));
  const auto shard = [](int no) {
    const ProcessResult result =
        orrery(text("{} --workers 1 --json --shard {}/2", kSmallCoverage, no));
    return report_file(text("covered{}", no), result.out);
  };
  const std::string shards = shard(1) + shard(2);
  const auto counts = [](const ProcessResult& result) {
    return result.out.substr(result.out.find("\"coverage\":"));
  };

  EXPECT_EQ(coverage_lines(orrery("fuzz --merge " + shards)), coverage_lines(alone));
  EXPECT_EQ(counts(orrery("fuzz --json --merge " + shards)),
            counts(orrery(text("{} --workers 2 --json", kSmallCoverage))));
}

TEST(FuzzCampaign, CoverageExcludesShrinkingAndDoesNotChangeTheResult) {
  const std::string fuzz = text("{} --all --workers 1 --shard 1/6", kAlwaysFinds);
  const auto counts = [&](std::string_view more) {
    const std::string out = orrery(text("{} --coverage --json {}", fuzz, more)).out;
    return out.substr(out.find("\"coverage\":"));
  };

  EXPECT_EQ(counts("--shrink --time-limit 1"), counts(""));
  const std::string plain = untimed_report(orrery(fuzz));
  EXPECT_THAT(orrery(fuzz + " --coverage").out, HasSubstr(std::string(lines_in(plain).at(0))));
}

TEST(FuzzCampaign, AMergeRejectsIncompatibleMissingOrMalformedCoverage) {
  const std::string plain = report_file("plain", R"({"seeds":1,"shard":"1/2"})");
  const std::string covered = report_file(
      "covered", R"({"seeds":1,"shard":"2/2","coverage":{"conditions":[{"true":1,"false":0}]}})");
  const std::string broken = report_file("broken", R"({"seeds":1,"coverage":{"conditions":[7]}})");

  EXPECT_THAT(orrery("fuzz --merge " + plain + covered).err, HasSubstr("incompatible coverage"));
  EXPECT_THAT(orrery("fuzz --coverage --merge " + plain).err, HasSubstr("have no coverage"));
  EXPECT_THAT(orrery("fuzz --merge " + broken).err, HasSubstr("field is malformed"));
}

TEST(FuzzCampaign, AMergeGroupsViolationsByInvariantAndCommands) {
  const std::string file = report_file("finds", R"(
{"seed":1,"claim":"StateEq","script":"# one\ncluster 3\nput a 1\nrun 1s\ncrash n1\n"}
{"seed":2,"claim":"StateEq","script":"cluster 1\nput a 1\ndefrag\n"}
{"seed":3,"claim":"StateEq","script":"cluster 1\ncrash n2\nrepeat 2 put b 2\n"}
{"seed":4,"claim":"Progress","script":"cluster 1\nput a 1\ndefrag\n"}
{"seeds":4,"violations":4}
)");

  EXPECT_THAT(orrery("fuzz --merge " + file).out,
              HasSubstr("StateEq with crash, put: 2 seeds (1, 3)\n"
                        "  # The shortest script, from seed 3:\n  cluster 1\n  crash n2\n"));
  EXPECT_THAT(
      orrery("fuzz --json --merge " + file).out,
      HasSubstr(
          R"("groups":[{"claim":"StateEq","commands":["crash","put"],"seeds":[1,3],"example":3},)"
          R"({"claim":"StateEq","commands":["defrag","put"],"seeds":[2],"example":2},)"
          R"({"claim":"Progress","commands":["defrag","put"],"seeds":[4],"example":4}])"));
}

}  // namespace
}  // namespace orrery
