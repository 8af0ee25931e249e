#include "cli/fuzz/coverage_report.h"

#include <algorithm>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "debugger/source/embedded_sources.h"
#include "debugger/source/source_lookup.h"

namespace orrery::cli {
namespace {

using OutcomeCount = std::optional<std::uint64_t>;

bool has_never_run(const ConditionCoverage& one) {
  return one.times_true.value_or(0) == 0 && one.times_false.value_or(0) == 0;
}

std::vector<std::string> missing_outcomes(const ConditionCoverage& one) {
  std::vector<std::string> missing;
  if (one.times_true == 0U) missing.emplace_back("true");
  if (one.times_false == 0U) missing.emplace_back("false");
  return missing;
}

struct CoverageTotals {
  std::size_t never_executed = 0;  // conditions
  std::size_t outcomes = 0;
  std::size_t reached = 0;  // outcomes
};

CoverageTotals coverage_totals(const CoverageReport& report) {
  CoverageTotals totals;
  for (const ConditionCoverage& one : report) {
    if (has_never_run(one)) ++totals.never_executed;
    for (const OutcomeCount& times : {one.times_true, one.times_false}) {
      if (times) ++totals.outcomes;
      if (times > 0U) ++totals.reached;
    }
  }
  return totals;
}

OrderedJson outcome_count_json(const OutcomeCount& times) {
  return times ? OrderedJson(*times) : OrderedJson();
}

bool read_outcome_count(const Json& site, std::string_view name, OutcomeCount& times) {
  const Json* value = json_member(site, name);
  if (value == nullptr) return false;
  if (value->is_number_unsigned()) times = json_count(site, name);
  return times || value->is_null();
}

}  // namespace

CoverageReport coverage_of(const debugger::LineCounts& counts) {
  CoverageReport report;
  if (!are_conditions_traced()) return report;
  for (const debugger::EmbeddedSource& source : debugger::embedded_sources()) {
    const debugger::SourceFile& file = *debugger::source_file(source.path);
    for (const debugger::SourceSite& site : file.guards()) {
      const debugger::Executions executions = counts.of(site);
      const code_outline::MarkedCondition& condition = file.condition_at(site);
      ConditionCoverage one{site.file, site.first_line, condition.sentence};
      if (condition.code != "false") one.times_true = executions.count - executions.false_count;
      if (condition.code != "true") one.times_false = executions.false_count;
      report.push_back(std::move(one));
    }
  }
  return report;
}

bool add_coverage(CoverageReport& sum, const CoverageReport& more) {
  const auto is_same = [](const ConditionCoverage& a, const ConditionCoverage& b) {
    return a.file == b.file && a.line == b.line && a.sentence == b.sentence;
  };
  if (!std::ranges::equal(sum, more, is_same)) return false;
  for (std::size_t i = 0; i < sum.size(); ++i) {
    if (OutcomeCount& times = sum[i].times_true) *times += more[i].times_true.value_or(0);
    if (OutcomeCount& times = sum[i].times_false) *times += more[i].times_false.value_or(0);
  }
  return true;
}

std::string coverage_text(const CoverageReport& report) {
  if (!are_conditions_traced()) return text("coverage: {}\n", kConditionsUnavailable);
  std::string lines;
  for (const ConditionCoverage& one : report) {
    const std::vector<std::string> missing = missing_outcomes(one);
    if (missing.empty()) continue;
    lines += text("{}:{}: never {}: {}\n", one.file, one.line,
                  has_never_run(one) ? std::string("ran") : missing.front(), one.sentence);
  }
  const CoverageTotals totals = coverage_totals(report);
  return lines + text("coverage: {} of {} branch outcomes reached; {} of {} conditions never ran\n",
                      totals.reached, totals.outcomes, totals.never_executed, report.size());
}

OrderedJson coverage_json(const CoverageReport& report) {
  OrderedJson conditions = OrderedJson::array();
  for (const ConditionCoverage& one : report) {
    conditions.push_back({{"file", one.file},
                          {"line", one.line},
                          {"sentence", one.sentence},
                          {"true", outcome_count_json(one.times_true)},
                          {"false", outcome_count_json(one.times_false)},
                          {"missing", missing_outcomes(one)}});
  }
  const CoverageTotals totals = coverage_totals(report);
  return {{"outcomes", totals.outcomes},
          {"reached", totals.reached},
          {"never_ran", totals.never_executed},
          {"conditions", std::move(conditions)}};
}

std::optional<CoverageReport> coverage_from(const Json& object) {
  const Json* sites = json_member(object, "conditions");
  if (sites == nullptr || !sites->is_array()) return std::nullopt;
  CoverageReport report;
  for (const Json& site : *sites) {
    ConditionCoverage one{json_string_field(site, "file"), json_count(site, "line"),
                          json_string_field(site, "sentence")};
    if (!read_outcome_count(site, "true", one.times_true) ||
        !read_outcome_count(site, "false", one.times_false)) {
      return std::nullopt;
    }
    report.push_back(std::move(one));
  }
  return report;
}

}  // namespace orrery::cli
