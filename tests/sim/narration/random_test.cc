// Tests that every step of a random run has a sentence, and that each sentence is true.
#include <algorithm>
#include <cstdlib>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/sim/narration/judge.h"
#include "tests/sim/narration/wild.h"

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
    Judge judge;
    std::vector<std::string> wrong;
    tell_wild_world(seed, kSteps, [&](const Step& step) {
      const auto lines = judge.look_at(step, tell(step.before, step.action, step.after));
      if (wrong.size() < 5) wrong.insert(wrong.end(), lines.begin(), lines.end());
    });
    EXPECT_EQ(wrong.size(), 0U) << "seed " << seed << ": " << joined(wrong, "\n");
    const auto kinds = std::ranges::count_if(judge.told(), [](std::size_t n) { return n > 0; });
    EXPECT_GT(kinds, 40) << "seed " << seed << ": too little happens";
  }
}

}  // namespace
}  // namespace orrery::narration::testing
