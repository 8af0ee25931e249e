// Tests that an expected block may differ in prose, but not in data.
#include "script/console/expected_output_comparison.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/script/console/console_fixture.h"

namespace orrery::script {
namespace {

// Returns the error of comparing what the commands print with `expected`, or "" if they match.
std::string prose_mismatch(std::string_view commands, const std::string& expected) {
  TestConsole console;
  console.run("cluster 1\nput a 1\nsettle\ncrash n1\nrestart n1\nsettle\nput b 2");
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

}  // namespace
}  // namespace orrery::script
