// Hunts as the tests of the hunter make them.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "script/console/client_submission.h"
#include "tools/fuzz/fuzzer.h"

namespace orrery::hunt::testing {

inline Hunter hunted(const HuntOptions& options, std::uint64_t seed) {
  auto config = config_of(options, seed);
  EXPECT_TRUE(config) << config.error().detail;
  Hunter hunter(*std::move(config), seed, options);
  hunter.play(options.budget);
  hunter.finish();
  return hunter;
}

inline HuntOptions with(const char* quirks, std::uint64_t budget) {
  HuntOptions out;
  out.quirks = quirks;
  out.budget = budget;
  return out;
}

// After so many steps of the default schedule somebody does this: "c1 put k1 7".
struct Act {
  std::uint64_t steps = 0;
  std::string line;
};

// A run in which this happens, until the claim breaks, but for so many steps more at most.
inline Trial played(const sim::WorldConfig& config, const std::vector<Act>& acts,
                    Claims claims = {}, std::uint64_t more = 2'000) {
  Trial trial(config, std::move(claims));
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

}  // namespace orrery::hunt::testing
