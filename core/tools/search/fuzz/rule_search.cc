#include "search/fuzz/rule_search.h"

#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "search/fuzz/fuzzer.h"
#include "search/fuzz/scenario_player.h"
#include "search/fuzz/shrink.h"

namespace orrery::fuzz {
namespace {

constexpr std::uint64_t kRuleShrinkBudget = 400'000;  // units: steps

// Reports seeds instead of steps to the caller, and remembers whether it has canceled.
struct SeedCounter {
  const ProgressCallback& caller;
  std::uint64_t tried;
  std::uint64_t seeds;
  bool is_canceled = false;

  bool goes_on() {
    is_canceled = is_canceled || !caller.lasts(tried, seeds);
    return !is_canceled;
  }
};

}  // namespace

Result<FoundCounterexample> search_without_rule(std::string_view rule, std::uint64_t first_seed,
                                                std::uint64_t seeds,
                                                const ProgressCallback& progress_callback) {
  if (const auto known = server::parse_safety_rule(rule); !known) return fail(known.error());
  FuzzOptions options;
  options.without = rule;
  for (SeedCounter counter{progress_callback, 0, seeds}; counter.tried < seeds; ++counter.tried) {
    const std::uint64_t seed = first_seed + counter.tried;
    const auto result = search_seed(
        options, seed, {[&](std::uint64_t, std::uint64_t) { return counter.goes_on(); }});
    if (!result) return fail(result.error());
    if (counter.is_canceled) return fail(Errc::Budget, "the search was canceled");
    if (!result->find) continue;
    const FuzzFind shrunk = shrink(*result->find, kRuleShrinkBudget, progress_callback);
    return FoundCounterexample{seed, timeline_of(shrunk), shrunk.violation};
  }
  return fail(Errc::Budget,
              text("with the safety rule {} turned off, the fuzzer found no violation in seeds {} "
                   "to {}; `find-counterexample {} {}` tries the next seeds",
                   rule, first_seed, first_seed + seeds - 1, rule, first_seed + seeds));
}

}  // namespace orrery::fuzz
