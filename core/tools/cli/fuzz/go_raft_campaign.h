// Holds what `orrery fuzz --go-raft` adds to a campaign: its defaults, the build, and reports written for a student who
// knows the course's tests and not Orrery.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "cli/fuzz/fuzz.h"
#include "cli/json/json_output.h"

namespace orrery::cli {

// Both do nothing without --go-raft. The first sets the program, and turns on saving and shrinking.
Result<void> choose_go_raft(FuzzCommand& command);
Result<void> build_go_raft(const FuzzCommand& command);

// `file` is the saved run of the shrunk find.
std::string go_raft_failed(const FuzzCommand& command, const fuzz::FuzzFind& find,
                           std::uint64_t seed, const std::string& file);
std::string go_raft_warned(const fuzz::FuzzFind& find, std::uint64_t seed, const std::string& file);
std::string go_raft_passed(const FuzzCommand& command, const fuzz::GoRaftTally& tally,
                           std::uint64_t last_seed);
// Names the variables and files that the Raft read, and those that it could not.
std::string go_raft_reads(const fuzz::GoRaftTally& tally);
// Returns more members for the JSON summary.
OrderedJson go_raft_json(const FuzzCommand& command, const fuzz::GoRaftTally& tally);

}  // namespace orrery::cli
