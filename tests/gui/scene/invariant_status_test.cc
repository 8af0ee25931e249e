// Tests that an invariant is shown as holding only if it was checked and never violated.
#include "gui/scene/queries/invariant_status.h"

#include <gtest/gtest.h>

#include "script/console/syntax/parser.h"

namespace orrery::scene {
namespace {

std::vector<CheckStatus> invariants_after(std::initializer_list<const char*> lines) {
  script::Interpreter interpreter;
  for (const char* line : lines)
    interpreter.execute(*script::parse_command_text("test", line), line);
  HashCache hashes;
  return lights_of(interpreter, hashes);
}

TEST(InvariantStatus, ARaftInvariantViolatedAtAnEarlierStepIsNotShownAsHolding) {
  script::Report report;
  report.steps.push_back(
      {391, {.invariant = "Leader Completeness", .sentence = "n5 lacks entry 1"}});
  HashCache hashes;
  std::vector<CheckStatus> lights = check_lights(script::Interpreter().timeline().world(), hashes);

  add_earlier_violations(lights, report);

  const auto status = std::ranges::find(lights, "Leader Completeness", &CheckStatus::invariant);
  ASSERT_NE(status, lights.end());
  EXPECT_EQ(status->state, CheckStatus::State::Broken);
  EXPECT_EQ(status->since, 391U);
}

TEST(InvariantStatus, AUserInvariantThatWasViolatedAndHoldsAgainIsShownAsHealed) {
  const auto lights = invariants_after(
      {"until leader != none", "always alive: n2.status == up", "crash n2", "restart n2"});
  EXPECT_EQ(lights.back().state, CheckStatus::State::Healed);
}

TEST(InvariantStatus, EveryUncheckedInvariantHasAnExplanationAndACommandToCheckIt) {
  for (const char* last : {"put a 1 &", "step 4000"}) {
    int unchecked = 0;
    for (const CheckStatus& status : invariants_after({"until leader != none", last})) {
      if (status.state != CheckStatus::State::Unknown) continue;
      ++unchecked;
      EXPECT_NE(status.sentence.find("checked"), std::string::npos) << status.name;
      EXPECT_FALSE(status.check_command.empty()) << status.name;
    }
    EXPECT_GT(unchecked, 0) << last;
  }
}

}  // namespace
}  // namespace orrery::scene
