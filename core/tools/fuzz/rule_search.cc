#include "tools/fuzz/rule_search.h"

#include <algorithm>

#include "base/text.h"
#include "tools/fuzz/fuzzer.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {
namespace {

// units: steps
constexpr std::uint64_t kStepsBetweenPolls = 1'000;
constexpr std::uint64_t kRuleShrinkBudget = 250'000;

CheckedRun played_scenario(const FuzzScenario& scenario) {
  CheckedRun run(scenario.config);
  for (const StoryItem& item : scenario.items) {
    if (const auto* action = get_if<sim::Action>(&item)) {
      run.perform(*action);
      continue;
    }
    for (std::uint64_t left = get<DefaultSteps>(item).steps; left > 0 && !run.found(); --left) {
      if (const auto next = run.world().next()) run.perform(*next);
    }
  }
  if (!run.found()) run.look();
  if (!run.found()) run.come_to_rest();
  return run;
}

FoundCounterexample shrunk_counterexample(const CheckedRun& whole,
                                          const ProgressCallback& progress_callback) {
  const CheckedRun shorter = played_scenario(
      shrink(story_of(whole, progress_callback), kRuleShrinkBudget, progress_callback));
  const CheckedRun& best = shorter.found() ? shorter : whole;
  return {best.config().seed, timeline_of(best), *best.found()};
}

}  // namespace

Result<FoundCounterexample> search_without_rule(std::string_view rule, std::uint64_t first_seed,
                                                std::uint64_t seeds,
                                                const ProgressCallback& progress_callback) {
  FuzzOptions options;
  options.without = rule;
  for (std::uint64_t tried = 0; tried < seeds; ++tried) {
    const auto config = config_of(options, first_seed + tried);
    if (!config) return fail(config.error());
    Fuzzer fuzzer(*config, first_seed + tried, options);
    while (!fuzzer.found() && fuzzer.steps() < options.budget) {
      if (!progress_callback.lasts(tried, seeds))
        return fail(Errc::Budget, "the search was canceled");
      fuzzer.play(std::min<std::uint64_t>(kStepsBetweenPolls, options.budget - fuzzer.steps()));
    }
    fuzzer.finish();
    if (fuzzer.found()) return shrunk_counterexample(fuzzer.trial(), progress_callback);
  }
  return fail(Errc::Budget,
              text("the fuzzer found no violation without {} in seeds {} to {}; "
                   "`find-counterexample {} {}` tries the next ones",
                   rule, first_seed, first_seed + seeds - 1, rule, first_seed + seeds));
}

}  // namespace orrery::fuzz
