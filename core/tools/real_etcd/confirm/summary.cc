#include "real_etcd/confirm/summary.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <ranges>
#include <set>

#include "anonymize/anonymize_command.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/print.h"
#include "real_etcd/confirm/setup_check.h"
#include "script/console/show/known_messages.h"

namespace orrery::real_etcd {
namespace {

std::size_t runs_with(const RunSeries& series, RunResult::Verdict verdict) {
  return static_cast<std::size_t>(std::ranges::count(series.runs, verdict, &RunResult::verdict));
}

std::size_t reproduced_runs(const RunSeries& series) {
  return runs_with(series, RunResult::Verdict::Reproduced);
}

std::size_t undecided_runs(const RunSeries& series) {
  return series.runs.size() - reproduced_runs(series) -
         runs_with(series, RunResult::Verdict::NotReproduced);
}

// "3.5.16: 10 of 10; 3.5.18: 0 of 10"
std::string counts_text(const std::vector<RunSeries>& all) {
  std::vector<std::string> parts;
  for (const RunSeries& series : all) {
    parts.push_back(
        text("{}: {} of {}", series.version, reproduced_runs(series), series.runs.size()));
    if (undecided_runs(series) > 0) {
      parts.back() += text(" ({} without a verdict)", undecided_runs(series));
    }
  }
  return joined(parts, "; ");
}

std::string list_section(std::string_view title, const std::vector<std::string>& items) {
  if (items.empty()) return "";
  return text("{}:\n- {}\n\n", title, joined(items, "\n- "));
}

// In the script's order. A `repeat` may differ in hundreds of turns, so only the first few of a line are listed.
std::vector<std::string> differences_of(const RunSeries& series) {
  constexpr std::size_t kMaxPerLine = 5;
  constexpr std::string_view kLine = "line ";
  std::map<std::uint64_t, std::map<std::string, std::size_t>> by_line;  // the times of each
  for (const RunResult& run : series.runs) {
    for (const std::string& difference : run.differences) {
      const bool has_line = difference.starts_with(kLine);
      ++by_line[has_line ? leading_number(difference.substr(kLine.size())) : UINT64_MAX]
               [difference];
    }
  }
  std::vector<std::string> out;
  for (const auto& [line, times] : by_line) {
    const std::size_t shown =
        line == UINT64_MAX ? times.size() : std::min(times.size(), kMaxPerLine);
    for (const auto& [difference, count] : times | std::views::take(shown)) {
      out.push_back(text("in {} of the runs, {}", count, difference));
    }
    if (shown < times.size())
      out.push_back(text("and {} more of line {}", times.size() - shown, line));
  }
  return out;
}

// Numbers and IDs differ from run to run, so each message is listed once, as it first appeared.
std::string failures_text(const RunSeries& series) {
  std::vector<std::string> failures;
  std::set<std::string> wordings;
  for (const RunResult& run : series.runs) {
    for (const std::string& one : run.failures) {
      const std::string member = one.substr(0, one.find(' '));
      if (wordings.insert(member + script::without_values(one)).second) failures.push_back(one);
    }
  }
  return list_section(text("Failures of the members on etcd {}", series.version), failures);
}

// With bug switches, the simulator imitates a release that has the bug, and this one may have the fix.
std::string simulator_text(const ConfirmPlan& plan, const RunSeries& series) {
  if (!plan.model_reproduces) return "The simulator does not show the bug.\n";
  const bool is_refuted = !plan.needs_bugs && plan.approximated.empty() && !series.runs.empty() &&
                          reproduced_runs(series) == 0 && undecided_runs(series) == 0;
  if (!is_refuted) return "The simulator shows the bug.\n";
  return text("Real etcd has refuted the simulator, which shows the bug. On etcd {}, {}.\n",
              series.version, series.runs.front().reason);
}

constexpr std::string_view kAlone = " alone";

// A reader would otherwise take the control for a release with the fix.
std::string control_text(const std::vector<RunSeries>& all) {
  if (all.size() < 2 || !all.back().version.ends_with(kAlone)) return "";
  return text("The control is a cluster of {}, not a mixed cluster with the fix.\n",
              all.back().version);
}

}  // namespace

std::string series_name(const ConfirmPlan& plan, const std::string& tested,
                        const std::vector<MemberCommand>& commands) {
  if (!plan.is_mixed) return tested;
  std::vector<std::string> versions;
  for (const std::size_t start : get<real::StartCluster>(plan.steps.front().what).starts) {
    const std::string& version = commands.at(start).version;
    if (std::ranges::count(versions, version) == 0) versions.push_back(version);
  }
  return joined(versions, " with ") + std::string(versions.size() == 1 ? kAlone : "");
}

Conclusion conclusion_of(const ConfirmPlan& plan, const std::vector<RunSeries>& all) {
  const RunSeries& affected = all.front();
  const RunSeries* fixed = all.size() > 1 ? &all.back() : nullptr;
  if (fixed != nullptr && reproduced_runs(*fixed) > 0) {
    return {platform::kDoesNotHold, "Not confirmed, because the --fixed binary also shows the bug"};
  }
  if (reproduced_runs(affected) == 0 && undecided_runs(affected) == 0) {
    if (plan.approximated.empty()) return {platform::kDoesNotHold, "Not confirmed"};
    return {platform::kInconclusive,
            "Could not check, because the bug may need the approximated lines"};
  }
  if (reproduced_runs(affected) == 0 || (fixed != nullptr && undecided_runs(*fixed) > 0)) {
    return {platform::kInconclusive, "Could not check"};
  }
  return {platform::kHolds, "Confirmed"};
}

std::string result_text(const RunResult& result) {
  if (result.verdict == RunResult::Verdict::Reproduced) return "reproduced";
  const bool is_decided = result.verdict == RunResult::Verdict::NotReproduced;
  return text("{}: {}", is_decided ? "not reproduced" : "no verdict", result.reason);
}

std::string summary_text(const ConfirmPlan& plan, const std::vector<RunSeries>& all) {
  std::vector<std::string> checked = plan.checked;
  for (const auto& [label, without] : plan.symptoms) {
    checked.push_back(text("{}: {} (without the bug: {})", label,
                           observation_text(plan.model.at(label)), observation_text(without)));
  }
  std::string failures;
  for (const RunSeries& series : all) failures += failures_text(series);
  const std::string verify = verify_setting(plan);
  return list_section("Checked on real etcd", checked) +
         list_section("Not checked, because only the simulator can evaluate these conditions",
                      plan.unchecked) +
         list_section("Approximated on real etcd", plan.approximated) + failures +
         list_section(
             text("Other differences between etcd {} and the simulator", all.front().version),
             differences_of(all.front())) +
         list_section("Expectations that fail in the simulator", plan.unmet) +
         (verify.empty() ? ""
                         : text("The members ran with ETCD_VERIFY={}.\n", with_escapes(verify))) +
         simulator_text(plan, all.front()) + control_text(all) +
         text("{}. {}\n", conclusion_of(plan, all).text, counts_text(all));
}

std::string summary_markdown(const script::Script& script, const ConfirmPlan& plan,
                             const std::vector<RunSeries>& all) {
  std::string page = text("## Reproduction on etcd {}\n\n{}\n### Runs\n\n", all.front().version,
                          summary_text(plan, all));
  std::vector<std::string> failpoints;
  failpoints.reserve(plan.failpoints.size());
  for (const auto& [name, line] : plan.failpoints) failpoints.push_back(text("`{}`", name));
  page += list_section("Failpoints", failpoints);
  for (const RunSeries& series : all) {
    std::vector<std::string> runs;
    runs.reserve(series.runs.size());
    for (const RunResult& run : series.runs) {
      runs.push_back(text("`{}/run-{}`: {}", series.role, runs.size() + 1, result_text(run)));
    }
    const std::vector<std::string>& argv = series.commands.front().argv;
    const std::vector<std::string> flags(argv.begin() + 1, argv.end());
    page += list_section(text("etcd {} with `{}`", series.version, joined(flags, " ")), runs);
  }
  return page +
         text("### Script\n\n````\n{}````\n", script::to_text(anonymize::with_stand_ins(script)));
}

}  // namespace orrery::real_etcd
