// Fuzzes one seed, then saves, shrinks and describes any violation. It runs in the main process or in a worker.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "cli/fuzz/fuzz.h"

namespace orrery::cli {

struct SeedReport {
  std::uint64_t steps = 0;
  std::optional<double> seconds;  // time until a violation; none = no violation
  std::string text;               // the report for stdout, in the requested format
  std::string error;              // what could not be done, such as saving the run
  bool has_warning = false;       // about a Go Raft's guessed state
  fuzz::InvariantTally tally = {};
  fuzz::GoRaftTally go_raft = {};
};

// Progress callback.
using SeedProgress = std::function<void(std::uint64_t steps)>;

// requires: the command's options are valid
SeedReport fuzz_seed(const FuzzCommand& command, std::uint64_t seed,
                     const SeedProgress& progress = {});

// Runs a seed with a warning again, then shrinks and saves that run. Returns the warning and the command that opens it.
Result<std::string> save_warning(const FuzzCommand& command, std::uint64_t seed);

// Serializes a report, to pass it between processes.
std::string to_bytes(const SeedReport& report);
// Returns nothing if the bytes are truncated.
std::optional<SeedReport> report_from(std::string_view bytes);

}  // namespace orrery::cli
