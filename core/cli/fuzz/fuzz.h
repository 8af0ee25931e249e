// orrery hunt: seed after seed, random schedules with all claims looked at, until one breaks.
//   used by: main.cc    uses: core/tools/fuzz, fuzz_seed.h, fuzz_merge.h
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/fuzz/fuzzer.h"

namespace orrery::cli {

struct FuzzCommand {
  fuzz::FuzzOptions options;
  std::string only;  // "crashes,leases": nothing else; empty = a choice that changes
  std::vector<std::string> invariants;  // the user's own, as `always` takes them, without names
  std::string seeds = "1..200";         // A..B, or one
  std::uint32_t workers = 1;            // processes that share the seeds
  std::string save;                     // a folder for runs that break a claim; empty = none
  bool shrink = false;            // a shorter run, as a script: beside the saved run, or printed
  std::uint32_t time_limit = 26;  // for it, in all. units: seconds
  bool all = false;               // go on with the next seed after a violation
  bool json = false;
  std::string shard;   // "2/8": only these seeds; empty = all
  std::string client;  // a program from outside (fuzz_client.h); empty = random schedules
  std::vector<std::string> merge;  // what several hunts have written: nothing is hunted
};

// 0 no claim broke; 1 one did; 2 wrong use.
int fuzz_seeds(const FuzzCommand& asked);

}  // namespace orrery::cli
