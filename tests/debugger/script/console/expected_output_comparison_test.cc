// Tests that an expected block may differ in prose, step numbers and times, but not in other data.
#include "script/console/expected_output_comparison.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "debugger/source/source_lookup.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

TestConsole console_with_two_keys() {
  TestConsole console;
  console.run("cluster 1\nput a 1\nsettle\ncrash n1\nrestart n1\nsettle\nput b 2");
  return console;
}

// Returns the error of comparing what the commands print with `expected`, or "" if they match.
std::string prose_mismatch(std::string_view commands, const std::string& expected) {
  TestConsole console = console_with_two_keys();
  std::vector<Piece> pieces;
  for (const std::string& line : line_texts(commands)) {
    for (const Piece& piece : console.execute(line).pieces) pieces.push_back(piece);
  }
  ScriptBlock block;
  block.expected = line_texts(expected);
  block.expected_line = 1;
  const auto compared = compare_except_prose("t.crank", block, pieces);
  return compared ? "" : compared.error().detail;
}

TEST(ProseMatch, ExplanatoryTextMayDifferFromTheExpectedOutputInWordingAndLength) {
  EXPECT_EQ(prose_mismatch("help put\nget a", "other\n\nhelp\na\n1"), "");
  EXPECT_EQ(prose_mismatch("show story 1\nget a", "     7 0.100000s  Old words.\n   - More.\na\n1"),
            "");
  EXPECT_EQ(prose_mismatch("show violations", "all is well"), "");
  EXPECT_EQ(prose_mismatch("why crash n1\nprint 1", "crash n1 keep none\n  yes: old (old.cc:1)\n1"),
            "");
}

TEST(ProseMatch, ATraceMayBeRewordedButNotItsRequestAndResult) {
  const std::string heading = line_texts(console_with_two_keys().run("get a\ntrace")).at(2);
  EXPECT_EQ(prose_mismatch("get a\ntrace", "a\n1\n" + heading + "\nOld words.\n  1-2 an old span"),
            "");
  EXPECT_NE(prose_mismatch("get a\ntrace", "a\n2\n" + heading + "\nOld words."), "");
  EXPECT_NE(prose_mismatch("get a\ntrace", "a\n1\nr2 c1: get a -> permission denied\nOld words."),
            "");
}

TEST(ProseMatch, ALineOfOrrerysSourceMayHaveAnotherNumber) {
  const std::string line =
      "replication.cc:" + std::to_string(debugger::find_place("maybe_commit")->line);
  EXPECT_EQ(prose_mismatch("break " + line + "\nbreakpoints", "1: replication.cc:3 (0 hits)"), "");
  EXPECT_EQ(prose_mismatch("executions " + line, "replication.cc:3 ran once"), "");
  EXPECT_NE(prose_mismatch("break key a\nbreakpoints", "1: key b changes (0 hits)"), "");
}

TEST(ProseMatch, DataInTheOutputMustMatchTheExpectedOutputExactly) {
  EXPECT_EQ(prose_mismatch("help put\nget a", "old\na\n2"),
            "t.crank:3:1: expected \"2\", found \"1\"");
  EXPECT_NE(prose_mismatch("why 1", "step 1: another action\n  a reason"), "");
  EXPECT_NE(prose_mismatch("show violations", "WatchReliable: an event was lost"), "");
}

TEST(ProseMatch, ExplanatoryTextDoesNotMatchExpectedDataThatIsMissing) {
  EXPECT_NE(prose_mismatch("why crash n1\nget c", "crash n1 keep none\n  a reason\nc\n1"), "");
  EXPECT_NE(prose_mismatch("show story 1\nget c", "     7 0.100000s  Old words.\nc\n1"), "");
}

TEST(ProseMatch, ACommandThatWasExpectedToFailMustFail) {
  EXPECT_NE(prose_mismatch("put a 2", "Error: etcdserver: permission denied"), "");
  EXPECT_NE(prose_mismatch("get a --rev 99", "Error: etcdserver: permission denied"), "");
}

bool matches_output(const std::string& found, const std::string& expected) {
  ScriptBlock block;
  block.expected = line_texts(expected);
  return compare_except_prose("t.crank", block, {{.text = found + "\n"}}).has_value();
}

std::vector<Piece> printed_after(const std::string& setup, const std::string& command) {
  TestConsole console;
  console.run("cluster 1\nsettle\n" + setup +
              "\nput a 1\nsettle\nbranch other\nalways low: n1.rev < 3");
  return console.execute(command).pieces;
}

TEST(TimingMatch, ReportsMatchThoseOfARunInWhichEverythingHappenedLater) {
  for (const std::string command :
       {"crash n1", "history 1", "branches", "events request", "trace r1"}) {
    ScriptBlock block;
    const std::string earlier = output_of({printed_after("run 1s", command), {}, {}});
    const std::vector<Piece> later = printed_after("run 101s", command);
    block.expected = line_texts(earlier);

    ASSERT_NE(output_of({later, {}, {}}), earlier) << command;
    const auto compared = compare_except_prose("t.crank", block, later);
    EXPECT_TRUE(compared) << command << ": " << compared.error().detail;
  }
}

TEST(TimingMatch, MeasuredDurationsMayDiffer) {
  const std::string healthy = "n1 is healthy: successfully committed proposal: took = ";
  EXPECT_TRUE(matches_output(healthy + "1.4ms", healthy + "900\xc2\xb5s"));
  EXPECT_TRUE(matches_output(R"([{"endpoint":"a","took":"2.5ms"},{"endpoint":"b","took":"1s"}])",
                             R"([{"endpoint":"a","took":"3ms"},{"endpoint":"b","took":"2s"}])"));
  EXPECT_TRUE(matches_output("+----+-------+--+\n| at | TOOK  |  |\n| n1 | 1.5ms |  |",
                             "+----+--------+--+\n| at |  TOOK  |  |\n| n1 | 1.25ms |  |"));
}

TEST(TimingMatch, TheRestOfATimedLineMustMatch) {
  EXPECT_TRUE(matches_output("   140 1.062590s  crash n1", "123456 11.000000s  crash n1"));
  EXPECT_FALSE(matches_output("   140 1.062590s  crash n1", "   141 1.062590s  crash n2"));
  EXPECT_FALSE(matches_output("   140 1.062590s  disk n3 fsync 4000ns",
                              "   140 1.062590s  disk n3 fsync 5000ns"));
  EXPECT_FALSE(matches_output("step 2, 1.066194s, 2 message(s) in flight",
                              "step 3, 1.066194s, 1 message(s) in flight"));
  EXPECT_FALSE(matches_output("   140 1.062590s  crash n1", "crash n1"));
}

TEST(TimingMatch, DataThatLooksLikeAStepOrATimeMustMatch) {
  EXPECT_FALSE(matches_output("k\nstep 1", "k\nstep 2"));
  EXPECT_FALSE(matches_output("1.062590s", "1.062591s"));
  EXPECT_FALSE(matches_output("k\n   140 1.062590s  crash n1", "k\n   141 1.062590s  crash n1"));
  EXPECT_FALSE(matches_output("lease 12 granted with TTL(5s), remaining(3s)",
                              "lease 12 granted with TTL(5s), remaining(4s)"));
}

}  // namespace
}  // namespace orrery::script
