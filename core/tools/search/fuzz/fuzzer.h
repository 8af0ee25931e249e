// The fuzzer searches for a run that violates an invariant. A seed is a series of short random scenarios
// (scenario_generator.h), each on a new cluster, with all invariants checked after every step. Short scenarios reach
// more combinations of faults than long ones do in the same time, and leave little to shrink (shrink.h).
//   invariant: the same options and seed give the same result on every machine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "search/fuzz/go_raft_tally.h"
#include "search/fuzz/scenario.h"
#include "search/fuzz/swarm_features.h"

namespace orrery::fuzz {

struct FuzzOptions {
  // As `cluster` takes them: script/console/release_options.h.
  std::string release;
  std::string preset;
  std::string bugs;
  std::uint32_t members = 0;          // 0 = each scenario chooses from one to five
  std::uint64_t budget = 20'000;      // no scenario begins after this many steps of a seed
  std::optional<SwarmFeatures> only;  // none = all
  InvariantFilter invariants;
  std::string program = {};  // command line of the external nodes; empty for the built-in etcd
  std::string without = {};  // the omitted safety rules, as `cluster` takes them
  bool duplicates_messages = true;  // whether the external nodes' network can
};

// The cluster that the options describe, with default settings. Errors: an unknown release, bug or rule.
Result<sim::WorldConfig> config_of(const FuzzOptions& options, std::uint64_t seed);

struct SeedResult {
  std::uint64_t steps = 0;  // of all scenarios, including the steps that looked ahead
  std::optional<FuzzFind> find = {};
  bool has_warning = false;  // about a Go Raft's guessed state
  GoRaftTally go_raft = {};
};

// Plays scenarios until one violates an invariant, the budget is spent or the caller cancels. Errors: as config_of().
Result<SeedResult> search_seed(const FuzzOptions& options, std::uint64_t seed,
                               const ProgressCallback& progress_callback = {});

}  // namespace orrery::fuzz
