// Tests the `orrery` program from outside: arguments, streams and exit statuses.
#include <filesystem>
#include <string>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

TEST(Program, InvalidArgumentsExitWithStatus2) {
  for (const std::string arguments : {"", "fly", "play", "play --fast labs/01-first-watch",
                                      "play nothing-here", "replay nothing-here"}) {
    const ProcessResult result = orrery(arguments);
    EXPECT_EQ(result.status, 2) << arguments;
    EXPECT_NE(result.err, "") << arguments;
    EXPECT_EQ(result.out, "") << arguments;
  }
}

TEST(Program, PlaysTheFirstLabInEveryOutputFormat) {
  const ProcessResult result = orrery("play labs/01-first-watch");
  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_NE(result.out.find("Predict:"), std::string::npos);
  EXPECT_EQ(result.out.find('\x1b'), std::string::npos);
  EXPECT_EQ(result.err.find("Passed: "), 0U);

  const ProcessResult quiet = orrery("play 1 --quiet");
  EXPECT_EQ(quiet.status, 0);
  EXPECT_EQ(quiet.err, "");
  EXPECT_EQ(quiet.out.find("Predict"), std::string::npos);
  EXPECT_NE(quiet.out.find("hello\nblue\n"), std::string::npos);

  const ProcessResult json = orrery("play first-watch --json");
  EXPECT_EQ(json.status, 0);
  EXPECT_EQ(json.out.find("{\"line\":3,\"command\":\"quietly cluster 3"), 0U);
  EXPECT_NE(json.out.find("{\"holds\":true,"), std::string::npos);
}

TEST(Program, SavedRunsAreReproducibleAndReplayReportsAnEditedLine) {
  const std::string a = scratch("a.orrery");
  const std::string b = scratch("b.orrery");
  ASSERT_EQ(orrery("play 1 --quiet --save " + a).status, 0);
  ASSERT_EQ(orrery("play 1 --quiet --save " + b).status, 0);
  std::string bytes = platform::read_file(a).value_or("");
  EXPECT_EQ(platform::read_file(b).value_or("?"), bytes);
  const ProcessResult accepted = orrery("replay " + a);
  EXPECT_EQ(accepted.status, 0) << accepted.err;

  const std::string line = "c1 put hello green --endpoints=n1";
  const std::size_t at = bytes.find("  " + line + "  ");
  ASSERT_NE(at, std::string::npos);
  bytes.replace(at + 2, line.size(), "c1 put hello greeX --endpoints=n1");
  const auto number = 1 + std::count(bytes.begin(), bytes.begin() + static_cast<long>(at), '\n');
  ASSERT_TRUE(platform::write_file(b, bytes));
  const ProcessResult refused = orrery("replay " + b);

  EXPECT_EQ(refused.status, 1);
  EXPECT_NE(refused.err.find(text("{}:{}:3: the replay diverges from the saved run at the line "
                                  "\"c1 put hello greeX --endpoints=n1\"",
                                  b, number)),
            std::string::npos)
      << refused.err;
  EXPECT_EQ(refused.out, "");
  ::unlink(a.c_str());
  ::unlink(b.c_str());
}

TEST(Program, AScriptSyntaxErrorReportsFileLineAndColumn) {
  const std::string file = scratch("bad.crank");
  ASSERT_TRUE(platform::write_file(file, "cluster 3\nstep fast\n"));

  const ProcessResult result = orrery("play " + file);

  EXPECT_EQ(result.status, 2);
  EXPECT_EQ(
      result.err,
      "orrery: " + file +
          ":2:6: expected phase, event, round, story, change, notable or a positive number, found "
          "\"fast\"\n");
  ::unlink(file.c_str());
}

TEST(Program, ExitStatusDistinguishesFailedExpectationTimeoutAndMisuse) {
  const std::string file = scratch("s.crank");
  ASSERT_TRUE(platform::write_file(file, "cluster 3\nexpect leader != none\n"));
  EXPECT_EQ(orrery("play " + file).status, 1);
  ASSERT_TRUE(
      platform::write_file(file, "cluster 3\nsettle\ncrash n1\ncrash n2\nrun 3s\nsettle\n"));
  EXPECT_EQ(orrery("play " + file).status, 3);
  ASSERT_TRUE(platform::write_file(file, "cluster 3\nrestart n1\n"));
  EXPECT_EQ(orrery("play " + file).status, 2);
  ::unlink(file.c_str());
}

TEST(Program, TheBugsCommandListsBugSwitchesAndRejectsAnUnknownName) {
  const ProcessResult all = orrery("bugs");
  EXPECT_EQ(all.status, 0);
  EXPECT_NE(all.out.find("three years\n     --bug auth_ops_skip_ci_save\n     issue #11651, fix "
                         "#11652, critical; 3.1"),
            std::string::npos)
      << all.out;
  EXPECT_NE(all.out.find("     violates CiCoupled\n"), std::string::npos);
  const ProcessResult json = orrery("bugs compact_drops_tombstone_at_rev --json");
  EXPECT_EQ(json.status, 0);
  EXPECT_NE(json.out.find(R"("issue":"#18089","fix":"#18274","severity":"high")"),
            std::string::npos)
      << json.out;
  const ProcessResult unknown = orrery("bugs auth_ops");
  EXPECT_EQ(unknown.status, 2);
  EXPECT_NE(unknown.err.find("there is no bug switch named \"auth_ops\""), std::string::npos);
}

TEST(Program, FuzzesUntilAnInvariantIsViolatedAndSavesTheRun) {
  const std::string folder = scratch("found");
  const ProcessResult found =
      orrery("fuzz --bug auth_ops_skip_ci_save --seeds 2..3 --workers 1 --save '" + folder + "'");
  EXPECT_EQ(found.status, 1);
  EXPECT_TRUE(found.out.starts_with("seed 2, step ")) << found.out;
  EXPECT_NE(found.out.find(": CiCoupled: n"), std::string::npos) << found.out;
  const ProcessResult replayed = orrery("replay --checks '" + folder + "/CiCoupled-seed2.orrery'");
  EXPECT_EQ(replayed.status, 1) << replayed.err;
  EXPECT_NE(replayed.out.find("CiCoupled: n"), std::string::npos) << replayed.out;
  EXPECT_EQ(orrery("fuzz --seeds 1..2 --budget 500 --workers 1").status, 0);
  EXPECT_EQ(orrery("fuzz --seeds 5..2").status, 2);
  EXPECT_EQ(orrery("fuzz --budget 0").status, 2);
  std::filesystem::remove_all(folder);
}

// Workers that share the seeds find what one process would, and a user's invariant is checked like the built-in ones.
TEST(Program, FuzzesWithWorkersAndUserInvariants) {
  const std::string fuzz =
      "fuzz --only none --invariant 'rev(n1) < 5' --members 1 --budget 900 --all ";
  const ProcessResult two = orrery(fuzz + "--seeds 1..4 --workers 2");
  EXPECT_EQ(two.status, 1) << two.err;
  EXPECT_NE(two.out.find("4 seeds, 4 violations"), std::string::npos) << two.out;
  for (int seed = 1; seed <= 4; ++seed) {
    EXPECT_NE(two.out.find(text("seed {}, step", seed)), std::string::npos) << two.out;
  }
}

TEST(Program, FuzzRejectsZeroWorkersAnUnknownSwarmFeatureAndAMalformedInvariant) {
  EXPECT_EQ(orrery("fuzz --workers 0").status, 2);
  const ProcessResult storms = orrery("fuzz --only storms");
  EXPECT_EQ(storms.status, 2);
  EXPECT_NE(storms.err.find("expected all, none, or some of crashes"), std::string::npos);
  EXPECT_EQ(orrery("fuzz --invariant 'rev(n1) <'").status, 2);
}

TEST(Program, TheConsoleTakesLinesFromAPipe) {
  const ProcessResult result = orrery("console", "put hello world1\nget hello\n");
  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_EQ(result.out, "OK\nhello\nworld1\n");

  const ProcessResult failed = orrery("console", "put hello world1\nputt\nget hello\n");
  EXPECT_EQ(failed.status, 2);
  EXPECT_EQ(failed.out, "OK\n");
  EXPECT_EQ(failed.err.find("orrery: console:2:1: "), 0U) << failed.err;
}

TEST(Program, TheConsoleStartsFromAGivenScriptOrFromALabsCluster) {
  const std::string file = scratch("five.crank");
  ASSERT_TRUE(platform::write_file(file, "cluster 5\nsettle\nput a 1\n"));

  const ProcessResult script = orrery("console " + file, "print count(members)\nget a\n");
  const ProcessResult lab = orrery("console log-repair", "print count(members)\nprint rev(n1)\n");
  const ProcessResult nothing = orrery("console nothing-here", "print 40 + 2\n");

  EXPECT_TRUE(script.out.ends_with("OK\n5\na\n1\n")) << script.out << script.err;
  EXPECT_EQ(lab.out, "3\n1\n") << lab.err;
  EXPECT_EQ(nothing.status, 2);
  EXPECT_EQ(nothing.out, "");
  EXPECT_NE(nothing.err.find("no such script and no such lab"), std::string::npos) << nothing.err;
  ::unlink(file.c_str());
}

TEST(Program, TheRaftScriptCommandReportsAMismatchAndCanRewriteTheExpectedOutput) {
  const std::string file = scratch("why.txt");
  ASSERT_TRUE(platform::write_file(file, "vote cfg=(1,2,3) votes=(y,y,_)\n----\nVoteLost\n"));

  const ProcessResult result = orrery("raft-script " + file);
  EXPECT_EQ(result.status, 1);
  EXPECT_NE(result.out.find("+VoteWon"), std::string::npos);
  EXPECT_EQ(orrery("raft-script --rewrite " + file).status, 0);
  EXPECT_EQ(orrery("raft-script " + file).status, 0);
  ::unlink(file.c_str());
}

// Two processes share the seeds of one fuzzing run, and together find what one would.
TEST(Program, FuzzerShardsAreMerged) {
  const std::string fuzz = "fuzz --bug auth_ops_skip_ci_save --all --budget 3000 --json --seeds ";
  const auto part = [&](const std::string& seeds, const std::string& shard) {
    const std::string file = scratch("part" + shard.substr(0, 1) + seeds.substr(3));
    const ProcessResult result = orrery(fuzz + seeds + " --workers 1 --shard " + shard);
    EXPECT_TRUE(platform::write_file(file, result.out)) << file;
    return file;
  };
  const std::string one = part("1..4", "1/2");
  const std::string two = part("1..4", "2/2");

  const ProcessResult both = orrery("fuzz --merge " + one + " " + two);

  EXPECT_NE(both.out.find("4 seeds, "), std::string::npos) << both.out;
  EXPECT_EQ(both.err, "");
  EXPECT_NE(orrery("fuzz --merge " + one).err.find("shard 2 of 2 is missing"), std::string::npos);
  const ProcessResult twice = orrery("fuzz --merge " + one + " " + one);
  EXPECT_EQ(twice.status, 2);
  EXPECT_NE(twice.err.find("are both reports of shard 1 of 2"), std::string::npos) << twice.err;
  const ProcessResult mixed = orrery("fuzz --merge " + one + " " + part("1..6", "2/2"));
  EXPECT_EQ(mixed.status, 2);
  EXPECT_NE(mixed.err.find("with different options"), std::string::npos) << mixed.err;
  EXPECT_EQ(orrery("fuzz --shard 3/2").status, 2);

  // A worker that was killed in the middle of a line.
  const auto bytes = platform::read_file(two);
  ASSERT_TRUE(bytes);
  ASSERT_TRUE(platform::write_file(two, bytes->substr(0, bytes->size() - 9)));
  const ProcessResult cut = orrery("fuzz --merge " + one + " " + two);
  EXPECT_NE(cut.err.find("is truncated"), std::string::npos) << cut.err;
  EXPECT_NE(cut.status, 2);
}

TEST(Program, MergeErrorsCountBlankLinesInTheirLineNumber) {
  const std::string file = scratch("gaps.json");
  ASSERT_TRUE(platform::write_file(file, "\n\nnonsense\n"));

  const ProcessResult result = orrery("fuzz --merge " + file);

  EXPECT_EQ(result.status, 2);
  EXPECT_NE(result.err.find(file + ":3: expected a line"), std::string::npos) << result.err;
}

TEST(Program, ShardsWithDifferentInvariantsAreNotMerged) {
  const auto part = [](const std::string& shard, const std::string& limit) {
    const std::string file = scratch("claim" + shard + limit);
    const ProcessResult result =
        orrery("fuzz --only none --budget 50 --seeds 1..2 --json --shard " + shard +
               "/2 --invariant 'rev(n1) < " + limit + "'");
    EXPECT_TRUE(platform::write_file(file, result.out)) << result.err;
    return file + " ";
  };
  const std::string one = part("1", "500");

  const ProcessResult same = orrery("fuzz --merge " + one + part("2", "500"));
  const ProcessResult other = orrery("fuzz --merge " + one + part("2", "600"));

  EXPECT_EQ(same.status, 0) << same.err;
  EXPECT_EQ(other.status, 2);
  EXPECT_NE(other.err.find("with different options"), std::string::npos) << other.err;
}

TEST(Program, TheShareCommandWritesAnHtmlPageThatCanBeReplayed) {
  const std::string page = scratch("page.html");
  const ProcessResult shared =
      orrery("share labs/museum/B1-tombstone-dropped.crank --page " + page);
  ASSERT_EQ(shared.status, 0) << shared.err;
  const ProcessResult again = orrery("replay " + page);
  EXPECT_EQ(again.status, 0) << again.err;
  EXPECT_NE(again.out.find("all matching the recording"), std::string::npos) << again.out;
  EXPECT_EQ(orrery("share nothing.orrery").status, 2);
}

TEST(Program, TheSymptomsCommandSuggestsMatchingBugsFromFlagsOrPrompts) {
  const ProcessResult played =
      orrery("symptoms --seen lost --release v3.5.4 --members 1 --restarted yes");
  EXPECT_EQ(played.status, 0);
  EXPECT_NE(played.out.find("raft_emits_unstable_committed"), std::string::npos) << played.out;
  const ProcessResult result = orrery("symptoms", "lost\nv3.5.4\n1\nyes\n\n\n\n");
  EXPECT_NE(result.out.find("raft_emits_unstable_committed"), std::string::npos) << result.out;
  EXPECT_EQ(orrery("symptoms --seen slowness").status, 2);
  EXPECT_EQ(orrery("symptoms --release v9").status, 2);
}

}  // namespace
}  // namespace orrery
