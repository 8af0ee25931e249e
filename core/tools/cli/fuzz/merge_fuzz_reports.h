// Merges the output of several `orrery fuzz --json` processes into one report. Each output ends with a line that
// names its configuration and seeds. An output without that line was interrupted, and its findings still count.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "cli/fuzz/coverage_report.h"
#include "cli/fuzz/find_groups.h"

namespace orrery::cli {

// Shard `no` of `of`, counted from 1. Seeds are assigned round-robin, so that each shard gets small and large ones.
struct Shard {
  std::uint64_t no = 1;
  std::uint64_t of = 1;
};

// "2/8". Errors: InvalidArgument.
Result<Shard> parse_shard(const std::string& word);

struct MergedFuzzReport {
  std::vector<ReportedFind> violations;  // by seed
  std::vector<std::string> remarks;      // about shards that are missing or were interrupted
  std::uint64_t seeds = 0;
  std::uint64_t steps = 0;
  double seconds = 0;  // the total of all shards
  CoverageReport coverage;
};

// Errors: an unreadable file or line, shards of different clusters, releases or seeds, or a shard given twice.
Result<MergedFuzzReport> merge_fuzz_reports(const std::vector<std::string>& files);

}  // namespace orrery::cli
