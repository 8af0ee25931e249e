#include "cli/confirm/confirm.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <mutex>
#include <set>
#include <thread>

#include "base/text.h"
#include "cli/confirm/etcd_binary.h"
#include "cli/confirm/summary.h"
#include "cli/print.h"
#include "course/file_session.h"
#include "net/client/grpc_client.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"

namespace orrery::cli {
namespace {

int could_not_check(const std::string& reason) {
  err(text("orrery: could not check: {}\n", reason));
  return kInconclusive;
}

void remove_data_directories(const std::string& folder) {
  for (const std::string& name : platform::names_in(folder)) {
    std::error_code ignored;
    if (name.ends_with(".etcd")) std::filesystem::remove_all(text("{}/{}", folder, name), ignored);
  }
}

// etcd preallocates 128 MB of WAL per member, so only the first run with each verdict keeps its data directories.
void run_series(RunSeries& series, const ConfirmPlan& plan, const ConfirmOptions& options,
                const std::string& folder) {
  series.runs.assign(options.runs, {.verdict = RunResult::Verdict::None, .reason = "not started"});
  std::atomic<std::uint32_t> next = 0;
  std::mutex mutex;
  std::set<RunResult::Verdict> kept;
  const auto work = [&] {
    for (std::uint32_t i = next++; i < options.runs && !platform::Interrupt::came(); i = next++) {
      const std::string place = text("{}/{}/run-{}", folder, series.role, i + 1);
      const auto made = platform::make_folder(place);
      const RunResult result = made ? run_on_real_etcd(plan, series.commands, place)
                                    : RunResult{.reason = made.error().detail};
      const std::scoped_lock lock(mutex);
      series.runs[i] = result;
      if (!kept.insert(result.verdict).second) remove_data_directories(place);
      if (result.verdict == RunResult::Verdict::Unmapped) next = options.runs;
      err(text("{} run {}: {}\n", series.version, i + 1, result_text(result)));
    }
  };
  std::vector<std::jthread> workers;
  workers.reserve(std::min(options.jobs, options.runs));
  for (std::uint32_t i = 0; i < std::min(options.jobs, options.runs); ++i)
    workers.emplace_back(work);
}

Result<std::string> report_folder(const std::string& wanted) {
  if (!platform::names_in(wanted).empty()) {
    return fail(Errc::WrongUse, text("--report {}: expected a new or empty folder", wanted));
  }
  const auto made = platform::make_folder(wanted);
  if (!made) return fail(made.error());
  return std::filesystem::absolute(wanted).string();
}

// A build takes minutes, so the user learns of all of them before the first, and of a wrong path at once.
Result<void> announce_builds(const ConfirmOptions& options, const ConfirmPlan& plan,
                             const std::string& scratch) {
  std::set<std::string> builds;
  for (const std::string& name : {options.etcd, options.fixed}) {
    if (name.empty()) continue;
    const auto etcd = is_release_name(name) ? EtcdBinary{.path = {}, .version = name.substr(1)}
                                            : find_etcd(name, scratch);
    if (!etcd) return fail(etcd.error());
    for (std::string& build : builds_for(plan.starts, *etcd)) builds.insert(std::move(build));
  }
  if (builds.empty()) return {};
  const std::vector<std::string> names(builds.begin(), builds.end());
  err(text("orrery: to build with Go before the first run, a few minutes each: {}\n",
           joined(names, ", ")));
  return {};
}

Result<std::vector<RunSeries>> series_of(const ConfirmOptions& options, const ConfirmPlan& plan,
                                         const std::string& scratch) {
  const auto announced = announce_builds(options, plan, scratch);
  if (!announced) return fail(announced.error());
  std::vector<RunSeries> all;
  for (const auto& [role, name] : {std::pair("etcd", options.etcd), {"fixed", options.fixed}}) {
    if (name.empty() && !all.empty()) continue;
    const auto etcd = find_etcd(name, scratch);
    if (!etcd) return fail(etcd.error());
    const auto commands = member_commands(plan.starts, *etcd, scratch);
    if (!commands) return fail(commands.error());
    all.push_back({.role = role, .version = etcd->version, .commands = *commands});
  }
  return all;
}

int status_of_error(const Error& error) {
  if (platform::Interrupt::came()) return could_not_check("interrupted");
  return error.code == Errc::Unavailable ? could_not_check(error.detail) : stopped(error);
}

}  // namespace

int confirm(const ConfirmOptions& options) {
  const auto script = course::script_in(options.file);
  if (!script) return stopped(script.error());
  const auto plan = plan_of(*script);
  if (!plan) return status_of_error(plan.error());
  const platform::DeferredHangup hangup;
  const platform::Interrupt interrupt;
  const platform::TempDirectory scratch;
  if (scratch.folder().empty())
    return stopped(platform::failed("create", "a temporary folder").value());
  const auto folder = options.report.empty() ? scratch.folder() : report_folder(options.report);
  if (!folder) return stopped(folder.error());
  auto all = series_of(options, *plan, scratch.folder());
  if (!all) return status_of_error(all.error());
  // gRPC shuts down with its last channel and logs errors if it is restarted at once. This one never connects.
  const net::GrpcClient keeps_grpc_running("127.0.0.1:0");
  for (RunSeries& series : *all) {
    run_series(series, *plan, options, *folder);
    const auto refused =
        std::ranges::find(series.runs, RunResult::Verdict::Unmapped, &RunResult::verdict);
    if (refused != series.runs.end()) {
      return could_not_check(
          text("{} on etcd {}: {}", options.file, series.version, refused->reason));
    }
  }
  out(summary_text(*plan, *all));
  if (!options.report.empty()) {
    const auto written =
        platform::write_file(*folder + "/summary.md", summary_markdown(*script, *plan, *all));
    if (!written) return stopped(written.error());
  }
  return platform::Interrupt::came() ? could_not_check("interrupted") : conclusion_of(*all).status;
}

}  // namespace orrery::cli
