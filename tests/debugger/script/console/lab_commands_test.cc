// Tests the prompts and responses of lab commands.
#include <string>

#include <gtest/gtest.h>

#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

std::string output_text(const Outcome& outcome) {
  EXPECT_FALSE(outcome.error) << outcome.error->detail;
  std::string out;
  for (const Piece& piece : outcome.pieces) out += piece.text;
  return out;
}

TEST(Labs, ARepeatedTaskKeepsItsInitialValues) {
  TestConsole console = elected();
  EXPECT_EQ(console.error("task"),
            "t.crank:1:1: there is no lab task to work on; `orrery lab` lists the labs");

  EXPECT_EQ(output_text(console.execute("task Put a key at revision {leader.rev + 1}.")),
            "Task: Put a key at revision 2.\n");
  console.run("put hello world1");

  EXPECT_EQ(output_text(console.execute("task")), "Task: Put a key at revision 2.\n");
}

TEST(Labs, ALimitNamesOperationsOrOneCommand) {
  EXPECT_TRUE(parse_command_text("t.crank", "limit operations 3"));
  EXPECT_TRUE(parse_command_text("t.crank", "limit crash 1"));

  const auto misspelt = parse_command_text("t.crank", "limit crahs 1");

  ASSERT_FALSE(misspelt);
  EXPECT_EQ(misspelt.error().detail,
            "t.crank:1:7: expected what to limit: a command name, or `operations` (all client "
            "requests and faults), found \"crahs\"");
}

TEST(Labs, AnExplanationUsesTheValuesAtTheReveal) {
  TestConsole console = elected();
  console.execute("ask Which revision does the next put get?\n? leader.rev\n= It is {leader.rev}.");
  console.run("put hello world1");

  EXPECT_EQ(output_text(console.execute("reveal")), "The answer is 2\nIt is 2.\n");
}

TEST(Labs, AQuestionWithTwoCorrectChoicesIsAnErrorWhenRevealed) {
  TestConsole console = elected();
  console.execute("ask Where is it?\n* here | leader.rev == 1\n* there | leader.rev < 9\n= So.");

  const std::string error = console.error("reveal");

  EXPECT_TRUE(has(error, "but these are all correct: ")) << error;
  EXPECT_TRUE(has(error, "\"here\" and \"there\"") || has(error, "\"there\" and \"here\""))
      << error;
}

// From the request on it comes to this by itself.
TEST(Labs, BlameFindsTheRequestThatDecidedTheOutcome) {
  TestConsole console = elected();
  console.run("put hello world1\nsettle\nrun 100ms\nput other x\nsettle");

  const Outcome outcome = console.execute("blame leader.version(\"hello\") == 1");

  ASSERT_FALSE(outcome.error) << outcome.error->detail;
  const std::size_t step = std::stoul(get<Ask>(outcome.demand).found);
  const sim::Action& action = console.interpreter.timeline().action_before(step);
  ASSERT_TRUE(holds_alternative<sim::Submit>(action)) << to_text(action);
  EXPECT_TRUE(has(to_text(action), "put hello world1")) << to_text(action);
}

}  // namespace
}  // namespace orrery::script
