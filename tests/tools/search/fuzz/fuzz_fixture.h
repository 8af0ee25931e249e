// Provides searches and recorded runs for the fuzzer's tests.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "script/requests/client_submission.h"
#include "search/fuzz/fuzzer.h"
#include "search/fuzz/recorded_scenario.h"

namespace orrery::fuzz::testing {

inline std::optional<FuzzFind> first_find(const FuzzOptions& options, std::uint64_t last_seed,
                                          std::uint64_t first_seed = 1) {
  for (std::uint64_t seed = first_seed; seed <= last_seed; ++seed) {
    auto find = search_seed(options, seed).value().find;
    if (find) return find;
  }
  return std::nullopt;
}

inline FuzzOptions with_bug(const char* bugs) {
  FuzzOptions out;
  out.bugs = bugs;
  return out;
}

inline FuzzOptions without_rule(const char* rules) {
  FuzzOptions out;
  out.without = rules;
  return out;
}

inline InvariantFilter own_invariant(const char* text) {
  InvariantFilter out;
  out.own.push_back(*script::parse_invariant(text));
  return out;
}

inline std::string text_of(const FuzzScenario& scenario) {
  std::string out;
  for (const ScenarioLine& line : scenario.lines) out += line.text + "\n";
  return out;
}

// An action, such as "c1 put k1 7", to perform after this many steps of the default schedule.
struct Act {
  std::uint64_t steps = 0;
  std::string line;
};

// Performs the actions, and continues for a while unless an invariant is violated.
inline ScenarioRecorder recorded(const sim::WorldConfig& config, const std::vector<Act>& acts,
                                 const InvariantFilter& invariants = {}) {
  ScenarioRecorder recorder(config, invariants);
  const CheckedRun& run = recorder.run();
  const auto go_on = [&](std::uint64_t steps) {
    for (std::uint64_t i = 0; i < steps && !run.found(); ++i) recorder.perform(*run.world().next());
  };
  for (const Act& act : acts) {
    go_on(act.steps);
    recorder.perform(script::parse_any_action(act.line, run.world()).value());
  }
  go_on(500);
  return recorder;
}

}  // namespace orrery::fuzz::testing
