// Tests faults that wait for a condition, whichever command advances the world.
#include <string>

#include <gtest/gtest.h>

#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

TEST(Conditions, TheWhenCommandInjectsItsFaultOnceItsConditionBecomesTrue) {
  TestConsole console = elected();
  console.run("when value(\"/lock\") == \"A\" hold n1->n3\nput /lock B\nsettle");
  EXPECT_EQ(console.notes("release"), "none of those links or goroutines (lanes) is held\n");

  const std::string notes = console.notes("put /lock A");

  EXPECT_TRUE(has(notes, "now: hold n1->n3\n")) << notes;
  EXPECT_EQ(console.notes("hold n1->n3"), "those links or goroutines (lanes) are already held\n");
}

TEST(Conditions, ATimedFaultEndsByVirtualTime) {
  TestConsole console = elected();
  console.run(
      "when value(\"a\") == \"1\" crash n2 for 2s\nput a 1\nexpect n2.status != up\nrun 1s");
  console.run("expect n2.status != up\nrun 2s\nexpect n2.status == up");
}

TEST(Conditions, EachFiresOnlyOnce) {
  TestConsole console = elected();
  console.run("when value(\"a\") == \"1\" hold n1->n3 for 100ms\nput a 1\nrun 1s");

  EXPECT_EQ(console.notes("release"), "none of those links or goroutines (lanes) is held\n");
  EXPECT_FALSE(has(console.notes("put a 1"), "now: "));
}

TEST(Conditions, ANonFaultOrAnInvalidDurationIsRefused) {
  const auto refused = [](const char* line) {
    const auto command = parse_command_text("t", line);
    return command ? std::string() : command.error().detail;
  };
  EXPECT_TRUE(has(refused("when rev(n1) > 3 put a 1"), "expected a fault"))
      << refused("when rev(n1) > 3 put a 1");
  EXPECT_TRUE(has(refused("when rev(n1) > 3 campaign n1 for 3s"), "cannot have a duration"));
  EXPECT_TRUE(has(refused("when rev(n1) > 3 hold n1-n3"), "expected a link"));
}

}  // namespace
}  // namespace orrery::script
