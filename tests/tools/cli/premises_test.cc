// `replay --checks` and `fuzz` pass only what they have evaluated, and a bug can be named by its etcd issue.
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "platform/temp_directory.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;
using testing::Not;

class CheckCoverage : public testing::Test {
 protected:
  std::string written(const std::string& name, const std::string& bytes) const {
    const std::string path = folder_.folder() + "/" + name;
    EXPECT_TRUE(platform::write_file(path, bytes));
    return path;
  }

  // Returns the path of the saved run.
  std::string saved(const std::string& script, const std::string& name = "run") const {
    const std::string run = text("{}/{}.orrery", folder_.folder(), name);
    orrery(text("play --quiet {} --save {}", written("a.crank", script), run));
    return run;
  }

  static void expect_ending(const std::string& command, int status, const std::string& expected) {
    const ProcessResult result = orrery(command);
    EXPECT_EQ(result.status, status) << command << "\n" << result.out << result.err;
    EXPECT_THAT(result.out + result.err, HasSubstr(expected)) << command;
  }

 private:
  platform::TempDirectory folder_;
};

TEST_F(CheckCoverage, ReplayChecksAnAlwaysFromTheStepAtWhichItWasAdded) {
  const std::string puts = "cluster 1\nput a 1\ndel a\nput a 2\nalways kept: n1.keys == 1\n";

  expect_ending("replay --checks " + saved(puts + "put a 3\n"), 0, "all matching");
  expect_ending("replay --checks " + saved(puts + "del a\n"), 1,
                "always kept: n1.keys == 1 does not");
}

TEST_F(CheckCoverage, ReplayFindsAFailedAlwaysInAFileThatOmitsItsFirstStep) {
  std::string run =
      *platform::read_file(saved("cluster 1\nput a 1\nalways kept: n1.keys == 1\ndel a\n"));
  const std::size_t from = run.find("from ", run.find("\nalways kept"));
  ASSERT_NE(from, std::string::npos) << run;
  run.erase(from, run.find("n1.keys", from) - from);

  expect_ending("replay --checks " + written("old.orrery", run), 1, "always kept");
}

TEST_F(CheckCoverage, ReplayReportsWhatItCouldNotEvaluateWithoutHidingAFailure) {
  const std::string unknown = saved("cluster 1\nalways far: rev(n5) < 9\nput a 1\n", "unknown");
  const std::string failed = saved("cluster 1\nput a 1\nalways low: rev(n1) < 3\nput a 2\n");

  expect_ending("replay --checks " + unknown, 3, "was never evaluated");
  expect_ending(text("replay --checks {} {}", failed, unknown), 1, "always low");
  expect_ending("replay --checks " + saved("cluster 1\n"), 3, "the run has no steps");
}

TEST_F(CheckCoverage, ReplayChecksOtherBranches) {
  const std::string run = saved(
      "cluster 1\nput a 1\nmark m\nput a 2\nput a 3\njump m\nalways low: rev(n1) < 4\nget a\n");

  expect_ending("replay --checks " + run, 1, "(on branch main)");
}

TEST_F(CheckCoverage, ReplayChecksReadsInARunThatEndsWithACrashedMember) {
  const std::string museum = ORRERY_SOURCE_DIR "/labs/museum";
  const std::string stale = *platform::read_file(museum + "/B16-read-before-commit.crank");

  expect_ending("replay --checks " + saved(stale + "\ncrash n3\n"), 1, "LinearizableReads");
  expect_ending("replay --checks " + saved("cluster 3\nput a 1\ncrash n3\n"), 0, "all matching");
}

TEST_F(CheckCoverage, FuzzingIsInconclusiveIfItEvaluatedNothing) {
  const std::string fuzz = "fuzz --seeds 1..2 --budget 300 ";

  expect_ending(fuzz + "--shard 3/4", 3, "is empty");
  expect_ending(fuzz + "--workers 2 --invariant 'rev(n1) < 1000'", 0, "0 violations");
  expect_ending(fuzz + "--workers 2 --invariant 'rev(n9) < 1'", 3, "was never evaluated");
  expect_ending(fuzz + "--invariant 'rev(n1) < 1' --violates StateEq", 3, "excludes it");
  expect_ending(fuzz + "--violates WatchReliable --only crashes", 3, "leaves out watches");
  expect_ending(fuzz + "--violates OnlyThePrimaryCounts", 3, "unit tests");
}

TEST_F(CheckCoverage, FuzzingAClientRejectsAnUnknownBugAndAnOptionWithoutEffect) {
  expect_ending("fuzz --client true --bug 99999", 2, "no bug switch for etcd issue #99999");
  expect_ending("fuzz --client true --violates StateEq", 2, "--violates has no effect");
}

TEST_F(CheckCoverage, MergedShardsKeepTheirGapsAndTheirViolations) {
  const std::string shard =
      orrery("fuzz --seeds 1 --budget 300 --json --invariant 'rev(n9) < 1'").out;

  expect_ending("fuzz --merge " + written("a.json", shard), 3, "was never evaluated");
  expect_ending("fuzz --merge " + written("b.json", R"({"seeds":1,"violations":1,"range":"1"})"), 2,
                "counts 1 violation, but lists 0");
}

TEST_F(CheckCoverage, MergingMatchesUnevaluatedInvariantsByName) {
  const auto shard = [&](int no, const std::string& fields) {
    return " " +
           written(text("{}.json", no), text(R"({{"seeds":1,"shard":"{}/2",{}}})", no, fields));
  };
  const std::string merge =
      "fuzz --merge" + shard(1, R"("unevaluated":["reworded"],"unevaluated_names":["StateEq"])");

  expect_ending(merge + shard(2, R"("unevaluated":["other"],"unevaluated_names":["StateEq"])"), 3,
                "reworded");
  expect_ending(merge + shard(2, R"("unevaluated":["without a name"])"), 2, "expected a line");
  expect_ending(merge + shard(2, R"("unevaluated":["reworded"],"unevaluated_names":["Progress"])"),
                0, "");
}

TEST_F(CheckCoverage, SymptomsReadsLogTextAndSaysWhenItFindsNothingInIt) {
  const std::string log = "starting an etcd server\n\npanic: failed to nodeToMember\n";
  const char* const first = "  1  A member panics at restart after membership changes";

  expect_ending("symptoms 'panic: failed to nodeToMember'", 0, first);
  expect_ending("symptoms --log " + written("etcd.log", log), 0, first);
  EXPECT_THAT(orrery("symptoms --log -", log).out, HasSubstr(first));
  EXPECT_THAT(orrery("symptoms", log).out, HasSubstr(first));
  expect_ending("symptoms 'all is well'", 3, "no message that shows a known symptom");
}

TEST_F(CheckCoverage, SymptomsNamesTheOperatorsCauseOfAPanicBeforeAnyBug) {
  const std::string panic =
      " 'panic: tocommit(24) is out of range [lastIndex(0)]. Was the raft log "
      "corrupted, truncated, or lost?'";

  const std::string fixed = orrery("symptoms --release v3.6.14" + panic).out;
  EXPECT_THAT(fixed, HasSubstr("the member lost its data directory"));
  EXPECT_THAT(fixed, ::testing::Not(HasSubstr("orrery play")));
  EXPECT_THAT(orrery("symptoms --release v3.5.9" + panic).out,
              HasSubstr("accept_msg_for_other_id"));
}

TEST_F(CheckCoverage, SymptomsListsNoUnrelatedBugForAMessage) {
  for (const auto& [message, answer] :
       {std::pair("member 1f has already been bootstrapped", "empty data directory"),
        {"mvcc: database space exceeded", "--quota-backend-bytes"},
        {"panic: something new", "No known bug"}}) {
    const std::string output = orrery(text("symptoms --release v3.6.14 '{}'", message)).out;
    EXPECT_THAT(output, HasSubstr(answer));
    EXPECT_THAT(output, ::testing::Not(HasSubstr("orrery play")));
  }
  expect_ending("symptoms --seen stops 'panic: something new'", 0, "orrery play");
}

TEST_F(CheckCoverage, ABugCanBeNamedByItsIssueItsFixOrItsMuseumId) {
  const char* const name = "mvcc_restore_ignores_lone_tombstone";
  for (const char* word :
       {"19179", "'#19179'", "19188", "a1", "https://github.com/etcd-io/etcd/issues/19179"}) {
    expect_ending(text("bugs {}", word), 0, name);
    EXPECT_THAT(orrery("console", text("cluster 1 --bug {}\n", word)).out, HasSubstr(name)) << word;
  }
  expect_ending("play 19179", 0, "Passed");
  expect_ending("bugs B11a", 0, "progress_for_future_watch");
  expect_ending("bugs 7512", 0, "7512-removed-member-starts.crank");
  expect_ending("play 99999", 2, "no bug switch for etcd issue #99999");
  EXPECT_THAT(orrery("bugs 99999").err, Not(HasSubstr("did you mean")));
}

}  // namespace
}  // namespace orrery
