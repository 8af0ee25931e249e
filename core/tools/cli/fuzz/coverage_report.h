// Builds the report of `orrery fuzz --coverage`: how often each traced condition of the reference implementation was
// true and false. The conditions come from the embedded sources, so the report includes those that never ran.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/json/json_output.h"
#include "debugger/lines/line_counts.h"

namespace orrery::cli {

struct ConditionCoverage {
  std::string file;  // relative to the repository: "core/..."
  std::uint64_t line = 0;
  std::string sentence;
  // Empty for an outcome that cannot occur, because the condition is a constant.
  std::optional<std::uint64_t> times_true = {};
  std::optional<std::uint64_t> times_false = {};
};

// By file and line. Empty if coverage was not measured.
using CoverageReport = std::vector<ConditionCoverage>;

CoverageReport coverage_of(const debugger::LineCounts& counts);

// Adds the counts of `more`. Returns false, and adds nothing, if the two list different conditions.
[[nodiscard]] bool add_coverage(CoverageReport& sum, const CoverageReport& more);

// One line for each condition that lacks an outcome, and a summary.
std::string coverage_text(const CoverageReport& report);

// Returns one JSON object, which lists every condition so that reports can be added up.
OrderedJson coverage_json(const CoverageReport& report);
// Returns nothing unless coverage_json() could have written the object.
std::optional<CoverageReport> coverage_from(const Json& object);

}  // namespace orrery::cli
