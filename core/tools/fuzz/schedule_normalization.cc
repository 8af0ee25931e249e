#include "tools/fuzz/schedule_normalization.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "tools/fuzz/feature_focus.h"
#include "tools/fuzz/fuzzer.h"

namespace orrery::fuzz {
namespace {

// Those that are lengths count steps.
constexpr std::size_t kFinds = 4;  // enough to choose from
constexpr std::uint64_t kShort = 500;
constexpr std::uint64_t kLong = 8'000;
// With external programs, an election takes few steps, and each step costs a request to a process.
constexpr std::uint64_t kShortOfPrograms = 50;
constexpr std::uint64_t kLongOfPrograms = 400;
constexpr std::uint64_t kOfPrograms = 15'000;
constexpr std::uint64_t kOfALength = 160'000;  // all runs of one length together
constexpr std::uint64_t kLooked = 100;         // between two looks at who waits

// One such member alone, whose compactions take many steps: there a run is plainest. Nothing where members differ.
std::optional<sim::WorldConfig> alone(const sim::WorldConfig& config) {
  const bool are_alike =
      std::ranges::adjacent_find(config.bugs, std::ranges::not_equal_to()) == config.bugs.end() &&
      std::ranges::adjacent_find(config.omitted_rules, std::ranges::not_equal_to()) ==
          config.omitted_rules.end();
  if (!are_alike || !config.program.empty() || !config.places.empty() || !config.worlds.empty()) {
    return std::nullopt;
  }
  sim::WorldConfig out = config;
  out.members = 1;
  out.settings.compaction.batch = 2;
  if (!out.bugs.empty()) out.bugs.resize(1);
  if (!out.omitted_rules.empty()) out.omitted_rules.resize(1);
  return out;
}

// Searches a similar world for another run, of bounded length, that violates the same invariant.
std::optional<FuzzScenario> other(const FuzzScenario& story, const sim::WorldConfig& config,
                                  std::uint64_t chance, std::uint64_t steps, bool calm,
                                  const ProgressCallback& progress_callback) {
  FuzzOptions options;
  options.invariants = story.invariants;
  options.invariants.alone = story.found.invariant;
  options.calm = calm;
  options.aims = false;
  // What was found in a world with an aim is looked for with the same one, mostly; all else now and then with some.
  const FuzzFocus* const own = aim_of(story.config.seed, story.invariants.alone);
  if (own != nullptr && chance % 4 != 0) options.aim = own;
  if (own == nullptr && chance % 4 == 0) options.aim = aim_no(chance / 4, story.found.invariant);
  Fuzzer fuzzer(config, config.seed + chance, options);
  while (fuzzer.steps() < steps && !fuzzer.found() && progress_callback.lasts(0, 0)) {
    fuzzer.play(std::min(kLooked, steps - fuzzer.steps()));
  }
  if (story.at_rest) fuzzer.finish();
  if (!fuzzer.found()) return std::nullopt;
  return story_of(fuzzer.trial());
}

void keep_shorter(std::optional<FuzzScenario>& best, FuzzScenario found) {
  if (!best || found.items.size() < best->items.size()) best = std::move(found);
}

// Among the shortest failing runs, returns the one with the fewest events.
std::optional<FuzzScenario> shortest(const FuzzScenario& story, const sim::WorldConfig& config,
                                     bool calm, std::uint64_t budget,
                                     const ProgressCallback& progress_callback) {
  const bool are_programs = !config.program.empty();
  const std::uint64_t longest = are_programs ? kLongOfPrograms : kLong;
  if (are_programs) budget = std::min(budget, kOfPrograms);
  const std::uint64_t fewest = are_programs ? kShortOfPrograms : kShort;
  const std::uint64_t growth = are_programs ? 2 : 4;
  for (std::uint64_t steps = fewest; steps <= longest; steps *= growth) {
    std::optional<FuzzScenario> best;
    std::size_t finds = 0;
    for (std::uint64_t chance = 1; chance <= budget / steps && finds < kFinds; ++chance) {
      if (!progress_callback.lasts(0, 0)) return std::nullopt;
      auto found = other(story, config, chance, steps, calm, progress_callback);
      if (!found) continue;
      ++finds;
      keep_shorter(best, std::move(*found));
    }
    if (best) return best;
  }
  return std::nullopt;
}

}  // namespace

FuzzScenario normalize_schedule(const FuzzScenario& story, std::uint64_t budget,
                                const ProgressCallback& progress_callback) {
  const std::uint64_t of_a_length = std::min(kOfALength, budget / 8);
  const auto lone = compares_members(story.found.invariant) ? std::nullopt : alone(story.config);
  std::optional<FuzzScenario> out;
  if (lone) out = shortest(story, *lone, true, of_a_length, progress_callback);
  const bool knows_calm = story.config.program.empty();
  if (!out && knows_calm) out = shortest(story, story.config, true, of_a_length, progress_callback);
  if (!out) out = shortest(story, story.config, false, of_a_length, progress_callback);
  return out && out->items.size() < story.items.size() ? *std::move(out) : story;
}

}  // namespace orrery::fuzz
