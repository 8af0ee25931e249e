// Tests that every step of a random run has a sentence, and that each sentence is true.
#include <algorithm>
#include <cstdlib>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/debugger/narration/judge.h"
#include "tests/debugger/narration/wild.h"

namespace orrery::narration::testing {
namespace {

constexpr std::size_t kSteps = 2'000;  // of one run

std::uint64_t number_from(const char* variable, std::uint64_t otherwise) {
  const char* found = std::getenv(variable);
  return found == nullptr ? otherwise : std::strtoull(found, nullptr, 10);
}

// 200,000 steps with ORRERY_LONG. ORRERY_SEED begins elsewhere.
TEST(RandomStory, EveryStepIsNarratedAndEverySentenceIsTrue) {
  const std::uint64_t runs = std::getenv("ORRERY_LONG") == nullptr ? 8 : 100;
  const std::uint64_t begin = number_from("ORRERY_SEED", 101);
  for (std::uint64_t seed = begin; seed < begin + runs; ++seed) {
    NarrationChecker checker;
    std::vector<std::string> errors;
    narrate_random_world(seed, kSteps, [&](const Step& step) {
      const auto lines = checker.look_at(step, narrate(step.before, step.action, step.after));
      if (errors.size() < 5) errors.insert(errors.end(), lines.begin(), lines.end());
    });
    EXPECT_EQ(errors.size(), 0U) << "seed " << seed << ": " << joined(errors, "\n");
    const auto kinds =
        std::ranges::count_if(checker.narrated_counts(), [](std::size_t n) { return n > 0; });
    EXPECT_GT(kinds, 40) << "seed " << seed << ": too little happens";
  }
}

}  // namespace
}  // namespace orrery::narration::testing
