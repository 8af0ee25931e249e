#include "tools/fuzz/action_retiming.h"

#include <array>
#include <bit>
#include <utility>

#include "base/seeded_random.h"
#include "tools/fuzz/scenario_player.h"

namespace orrery::fuzz {
namespace {

// Approximate delays after an operation.
// units: steps
constexpr std::array<std::uint64_t, 3> kPauses{10, 20, 40};
// Give up after this many consecutive failures, since a scenario that can be retimed usually succeeds early.
constexpr std::uint64_t kFirstAttempts = 40;
constexpr std::uint64_t kAttempts = 120;

// Without some that follow each other: half of all, a quarter, ..., none. `draws`: so far
std::vector<StoryItem> told_again(const FuzzScenario& story, std::uint64_t& draws) {
  const auto pick = [&](std::uint64_t bound) {
    return below(draw(story.config.seed, Purpose::TestData, 4, ++draws), bound);
  };
  std::vector<const StoryItem*> operations;
  for (const StoryItem& item : story.items) {
    if (is_operation(item)) operations.push_back(&item);
  }
  const std::size_t all = operations.size();
  const std::size_t gone = all >> (1 + pick(static_cast<std::uint64_t>(std::bit_width(all))));
  const std::size_t from = pick(all - gone + 1);
  const std::uint64_t pause = kPauses[pick(kPauses.size())];
  std::vector<StoryItem> out;
  for (std::size_t i = 0; i < all; ++i) {
    if (i >= from && i < from + gone) continue;
    out.push_back(*operations[i]);
    out.emplace_back(DefaultSteps{1 + pick(2 * pause)});
  }
  return out;
}

bool is_simpler(const FuzzScenario& one, const FuzzScenario& other) {
  return std::pair(one.items.size(), length_of(one)) <
         std::pair(other.items.size(), length_of(other));
}

}  // namespace

FuzzScenario retold(const FuzzScenario& story, std::uint64_t budget,
                    const ProgressCallback& progress_callback) {
  FuzzScenario out = story;
  std::uint64_t draws = 0;
  std::uint64_t used = 0;
  std::uint64_t attempts = kFirstAttempts;
  while (attempts-- > 0 && used < budget) {
    ScenarioPlayer player(out, told_again(out, draws), {budget, used, progress_callback});
    used += player.steps();
    if (!player.is_awaited()) return out;
    auto told = std::move(player).told();
    if (!told || !is_simpler(*told, out)) continue;
    out = *std::move(told);
    attempts = kAttempts;
  }
  return out;
}

}  // namespace orrery::fuzz
