// Provides fuzzing runs for the fuzzer's tests.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "script/console/client_submission.h"
#include "tools/fuzz/fuzzer.h"

namespace orrery::fuzz::testing {

inline Fuzzer fuzzed(const FuzzOptions& options, std::uint64_t seed) {
  auto config = config_of(options, seed);
  EXPECT_TRUE(config) << config.error().detail;
  Fuzzer fuzzer(*std::move(config), seed, options);
  fuzzer.play(options.budget);
  fuzzer.finish();
  return fuzzer;
}

inline FuzzOptions with(const char* bugs, std::uint64_t budget) {
  FuzzOptions out;
  out.bugs = bugs;
  out.budget = budget;
  return out;
}

// A command, such as "c1 put k1 7", to run after this many steps of the default schedule.
struct Act {
  std::uint64_t steps = 0;
  std::string line;
};

// Plays the commands, and continues until the invariant is violated or the step limit is reached.
inline CheckedRun played(const sim::WorldConfig& config, const std::vector<Act>& acts,
                         InvariantFilter invariants = {}, std::uint64_t more = 2'000) {
  CheckedRun trial(config, std::move(invariants));
  const auto go_on = [&](std::uint64_t steps) {
    for (std::uint64_t i = 0; i < steps && !trial.found(); ++i) {
      trial.perform(*trial.world().next());
    }
  };
  for (const Act& act : acts) {
    go_on(act.steps);
    if (trial.found()) return trial;
    const auto action = lang::parse_any_action(act.line, trial.world());
    EXPECT_TRUE(action && trial.perform(*action)) << act.line;
  }
  go_on(more);
  return trial;
}

}  // namespace orrery::fuzz::testing
