// Groups the finds of a campaign that are probably the same bug: they violate the same invariant and, if they were
// shrunk, their scripts use the same commands. Arguments, order and waits are ignored, since they vary with the seed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/json/json_output.h"

namespace orrery::cli {

struct ReportedFind {
  std::uint64_t seed = 0;
  std::string invariant;
  std::string script;  // empty if it was not shrunk
  std::string line;    // as `orrery fuzz --json` wrote it
};

struct FindGroup {
  std::vector<std::string> commands;  // sorted
  std::vector<std::uint64_t> seeds;
  ReportedFind example;  // the first of those with the shortest script
};

// The groups are in the order of their first finds.
std::vector<FindGroup> group_finds(const std::vector<ReportedFind>& finds);

// Each group's seeds and shortest script.
std::string groups_text(const std::vector<FindGroup>& groups);
// Returns the groups as one JSON array.
OrderedJson groups_json(const std::vector<FindGroup>& groups);

}  // namespace orrery::cli
