// Tests that the watch guarantees hold in random runs, and that each historical bug violates the expected one.
#include "simulation.h"

#include <cstdlib>
#include <set>

#include <gtest/gtest.h>

#include "base/switches/bugs.h"

namespace orrery::watch {
namespace {

// ORRERY_WATCH_RUNS sets another number of runs; with ORRERY_LONG there are 100,000.
std::uint64_t number_of_runs() {
  if (const char* configured = std::getenv("ORRERY_WATCH_RUNS")) {
    return std::strtoull(configured, nullptr, 10);
  }
  return std::getenv("ORRERY_LONG") == nullptr ? 2'000 : 100'000;
}

// A project's trace repeats only the run that failed.
std::uint64_t first_seed() {
  const char* failed = std::getenv("ORRERY_ONLY_SEED");
  return failed == nullptr ? 1 : std::strtoull(failed, nullptr, 10);
}

TEST(WatchSimulation, EveryWatchGuaranteeHoldsInRandomRuns) {
  SimulationResult sum;
  for (std::uint64_t seed = first_seed(); seed <= number_of_runs(); ++seed) {
    const SimulationResult result = Simulation(seed, {}).run(300, /*stops_at_violation=*/true);
    ASSERT_TRUE(result.violations.empty()) << "seed " << seed << "\n"
                                           << sentences(result.violations);
    sum.events_received += result.events_received;
    sum.victims += result.victims;
    sum.compacted += result.compacted;
    sum.progress += result.progress;
  }
  EXPECT_GT(sum.events_received, 10 * number_of_runs());
  EXPECT_GT(sum.victims, number_of_runs());
  EXPECT_GT(sum.compacted, number_of_runs() / 10);
  EXPECT_GT(sum.progress, number_of_runs() / 10);
}

// etcd's own sizes: 128 slots, 512 watchers a round. Clients hardly read, so that the slots do fill.
TEST(WatchSimulation, EveryWatchGuaranteeHoldsWithFullChannelsOf128Slots) {
  SimulationResult sum;
  for (std::uint64_t seed = first_seed(); seed <= number_of_runs() / 100; ++seed) {
    const SimulationResult result =
        Simulation(seed, {}, Pace::Etcd).run(4'000, /*stops_at_violation=*/true);
    ASSERT_TRUE(result.violations.empty()) << "seed " << seed << "\n"
                                           << sentences(result.violations);
    sum.victims += result.victims;
    sum.events_received += result.events_received;
  }
  EXPECT_GT(sum.victims, number_of_runs() / 100);
  EXPECT_GT(sum.events_received, 128 * number_of_runs() / 100);
}

TEST(WatchSimulation, TheSameSeedGivesTheSameRun) {
  EXPECT_EQ(Simulation(5, {}).run(300).digest, Simulation(5, {}).run(300).digest);
  EXPECT_NE(Simulation(5, {}).run(300).digest, Simulation(6, {}).run(300).digest);
}

// Returns the first seed that violates the invariant, or 0 if none does.
std::uint64_t first_seed_breaking(const std::string& invariant, WatchBugs bugs) {
  for (std::uint64_t seed = 1; seed <= 2'000; ++seed) {
    for (const Violation& violation : Simulation(seed, bugs).run(300).violations) {
      if (violation.invariant == invariant) return seed;
    }
  }
  return 0;
}

TEST(WatchSimulation, EachListedBugViolatesItsInvariantForSomeSeed) {
  EXPECT_NE(first_seed_breaking("WatchUnique", {.set = {Bug::WatchMinrevStaleWhenSynced}}), 0U);
  EXPECT_NE(first_seed_breaking("WatchFilter", {.set = {Bug::WatchRestoreLowersMinrev}}), 0U);
  EXPECT_NE(first_seed_breaking("WatchBookmarkable", {.set = {Bug::ProgressForFutureWatch}}), 0U);
  EXPECT_NE(
      first_seed_breaking("WatchComplete", {.set = {Bug::WatchSyncMarksUncancelledCompacted}}), 0U);
  EXPECT_NE(first_seed_breaking("WatchBookmarkable", {.set = {Bug::ProgressBypassesEventChannel}}),
            0U);
}

}  // namespace
}  // namespace orrery::watch
