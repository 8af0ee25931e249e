// Implements `orrery fuzz`, which runs random schedules, one per seed, until an invariant is violated.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "own_raft/node_runner/node_process_pool.h"
#include "search/fuzz/fuzzer.h"

namespace orrery::cli {

inline constexpr std::uint32_t kMaxWorkers = 256;

struct FuzzCommand {
  fuzz::FuzzOptions options;
  std::string only;                      // swarm features, e.g. "crashes,leases"; empty = varying
  std::vector<std::string> invariants;   // unnamed user invariants, in the syntax of `always`
  std::string seeds = "1..200";          // a range A..B, or one seed
  std::optional<std::uint32_t> workers;  // processes that share the seeds; none = one per core
  std::string save;                      // folder for runs that violate an invariant; empty = none
  bool shrink = false;                   // shrink to a script, saved next to the run or printed
  std::uint32_t time_limit = 26;         // total time for shrinking. units: seconds
  bool all = false;                      // go on with the next seed after a violation
  bool json = false;
  bool coverage = false;
  std::string shard;               // "2/8": only these seeds; empty = all
  std::string client;              // an external client (fuzz_client.h); empty = random schedules
  std::vector<std::string> merge;  // outputs of earlier campaigns to merge instead of fuzzing
  std::string go_raft;             // the folder of a 6.5840 Raft; empty = none
  std::string part;                // of its lab; empty = all
  // -- for a search in one script (fuzz_script.h)
  std::string script;  // empty = random schedules
  std::string goal;    // empty = any broken guarantee
  std::uint32_t faults = 2;
  std::uint32_t finds = 4;
  bool uses_expects = false;
  std::vector<std::string> given;  // the options on the command line, by their long names
  node_runner::NodeProcessPool nodes;
};

// Exit status: 0 if no invariant was violated, 1 if one was, 2 for wrong usage.
int fuzz_seeds(const FuzzCommand& requested);

}  // namespace orrery::cli
