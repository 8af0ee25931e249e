// Tests that an invariant is shown as holding only if it was checked and never violated.
#include "gui/scene/queries/invariant_status.h"

#include <gtest/gtest.h>

#include "script/console/syntax/parser.h"

namespace orrery::scene {
namespace {

std::vector<CheckLight> invariants_after(std::initializer_list<const char*> lines) {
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
  std::vector<CheckLight> lights = check_lights(script::Interpreter().timeline().world(), hashes);

  add_earlier_violations(lights, report);

  const auto light = std::ranges::find(lights, "Leader Completeness", &CheckLight::invariant);
  ASSERT_NE(light, lights.end());
  EXPECT_EQ(light->state, CheckLight::State::Broken);
  EXPECT_EQ(light->since, 391U);
}

TEST(InvariantStatus, AUserInvariantThatWasViolatedAndHoldsAgainIsShownAsHealed) {
  const auto lights = invariants_after(
      {"until leader != none", "always alive: n2.status == up", "crash n2", "restart n2"});
  EXPECT_EQ(lights.back().state, CheckLight::State::Healed);
}

TEST(InvariantStatus, EveryUncheckedInvariantHasAnExplanationAndACommandToCheckIt) {
  for (const char* last : {"put a 1 &", "step 4000"}) {
    int unchecked = 0;
    for (const CheckLight& light : invariants_after({"until leader != none", last})) {
      if (light.state != CheckLight::State::Unknown) continue;
      ++unchecked;
      EXPECT_NE(light.sentence.find("checked"), std::string::npos) << light.name;
      EXPECT_FALSE(light.check_command.empty()) << light.name;
    }
    EXPECT_GT(unchecked, 0) << last;
  }
}

}  // namespace
}  // namespace orrery::scene
