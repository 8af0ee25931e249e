#include "cli/confirm/confirm.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <mutex>
#include <set>
#include <thread>

#include "anonymize/anonymize_command.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/print.h"
#include "course/bug_catalog/museum_scripts.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/output_file.h"
#include "platform/own_files.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "real_etcd/confirm/etcd_binary.h"
#include "real_etcd/confirm/go_test.h"
#include "real_etcd/confirm/processes.h"
#include "real_etcd/confirm/summary.h"
#include "script/requests/recorded_requests.h"
#include "serve/client/grpc_client.h"
#include "session/file_session.h"

namespace orrery::cli {
namespace {

int could_not_check(const std::string& reason) {
  err(text("orrery: could not check: {}\n", reason));
  return kInconclusive;
}

void remove_data_directories(const std::string& folder) {
  for (const std::string& name : platform::names_in(folder)) {
    if (name.ends_with(".etcd")) (void)platform::remove_own(text("{}/{}", folder, name));
  }
}

// One line for each request, watch and final state, so that `diff` can compare two such files.
Result<void> write_responses(const std::string& folder, const real_etcd::Observations& all) {
  std::string table;
  for (const auto& [label, lines] : all) table += text("{}\t{}\n", label, joined(lines, "\t"));
  return platform::write_own_file(folder + "/responses.tsv", table,
                                  {.is_private = false, .is_synced = false});
}

// etcd preallocates 128 MB of WAL per member, so only the first run with each verdict keeps its data directories.
void run_series(real_etcd::RunSeries& series, const std::vector<real_etcd::ConfirmPlan>& plans,
                const std::vector<real_etcd::PortRange>& ports, const ConfirmOptions& options,
                const std::string& folder) {
  series.runs.assign(options.runs,
                     {.verdict = real_etcd::RunResult::Verdict::None, .reason = "not started"});
  std::atomic<std::uint32_t> next = 0;
  std::mutex mutex;
  std::set<real_etcd::RunResult::Verdict> kept;
  const auto work = [&](std::size_t job) {
    for (std::uint32_t i = next++; i < options.runs && !platform::Interrupt::came(); i = next++) {
      const std::string place = text("{}/{}/run-{}", folder, series.role, i + 1);
      const auto made = platform::make_own_folder(place);
      const real_etcd::RunResult result =
          made ? real_etcd::run_on_real_etcd(plans[job], series.commands, place, ports[job])
               : real_etcd::RunResult{.reason = made.error().detail};
      const std::scoped_lock lock(mutex);
      series.runs[i] = result;
      if (const auto written = write_responses(place, result.seen); made && !written) {
        err(text("orrery: warning: {}\n", written.error().detail));
      }
      if (!kept.insert(result.verdict).second) remove_data_directories(place);
      if (result.verdict == real_etcd::RunResult::Verdict::Unmapped) next = options.runs;
      err(text("{} run {}: {}\n", series.version, i + 1, real_etcd::result_text(result)));
      for (const std::string& failure : result.failures) err(text("  {}\n", failure));
    }
  };
  std::vector<std::jthread> workers;
  workers.reserve(plans.size());
  for (std::size_t job = 0; job < plans.size(); ++job) workers.emplace_back(work, job);
}

std::uint32_t job_count(const ConfirmOptions& options) {
  return std::max(1U, std::min(options.jobs, options.runs));
}

int oldest_minor_in(const std::vector<real_etcd::RunSeries>& all) {
  int oldest = real_etcd::kFirstModuleMinor;
  for (const real_etcd::RunSeries& series : all) {
    for (const real_etcd::MemberCommand& one : series.commands)
      oldest = std::min(oldest, real_etcd::minor_of(one.version));
  }
  return oldest;
}

// Makes a plan for each worker. Copies of one plan would share Blobs, whose reference counts are not atomic.
// `first` was made before the binaries were known, so it may rely on calls that they lack.
Result<std::vector<real_etcd::ConfirmPlan>> plans_for_workers(const script::Script& script,
                                                              real_etcd::ConfirmPlan first,
                                                              int oldest_minor,
                                                              std::uint32_t jobs) {
  std::vector<real_etcd::ConfirmPlan> plans;
  if (oldest_minor == real_etcd::kFirstModuleMinor) plans.push_back(std::move(first));
  while (plans.size() < jobs) {
    auto plan = real_etcd::plan_of(script, oldest_minor);
    if (!plan) return fail(plan.error());
    plans.push_back(std::move(*plan));
  }
  return plans;
}

Result<std::string> report_folder(const std::string& requested_path) {
  const auto made =
      platform::OutputFolder::empty(requested_path).and_then(&platform::OutputFolder::make);
  if (!made) return fail(made.error().code, "--report " + made.error().detail);
  return std::filesystem::absolute(requested_path).string();
}

// A release is not fetched yet, so that the user learns of a wrong path at once.
Result<real_etcd::EtcdBinary> named_binary(const std::string& name, const std::string& scratch) {
  if (real_etcd::is_release_name(name))
    return real_etcd::EtcdBinary{.path = {}, .version = name.substr(1)};
  return real_etcd::find_etcd(name, scratch);
}

// That of --etcd, and then that of --fixed if there is one.
Result<std::vector<real_etcd::BinaryChoice>> binary_choices(const ConfirmOptions& options,
                                                            const real_etcd::ConfirmPlan& plan,
                                                            const std::string& scratch) {
  std::vector<real_etcd::EtcdBinary> others;
  for (const std::string& name : options.with) {
    auto etcd = named_binary(name, scratch);
    if (!etcd) return fail(etcd.error());
    others.push_back(std::move(*etcd));
  }
  std::vector<real_etcd::BinaryChoice> all;
  for (const std::string& name : {options.etcd, options.fixed}) {
    if (name.empty() && !all.empty()) continue;
    const auto etcd = named_binary(name, scratch);
    if (!etcd) return fail(etcd.error());
    // The control of a mixed cluster replaces the members that ran --etcd, whatever its own minor version is.
    const bool replaces = plan.is_mixed && !all.empty();
    const int minor =
        replaces ? all.front().stands_for : real_etcd::tested_minor(plan.starts, *etcd);
    all.push_back({.tested = *etcd, .stands_for = minor, .others = others});
  }
  return all;
}

// A build takes minutes and a download uses the network, so the user learns of all of them before the first.
void announce_uncached(const real_etcd::ConfirmPlan& plan,
                       const std::vector<real_etcd::BinaryChoice>& choices) {
  std::set<std::string> programs;
  for (const real_etcd::BinaryChoice& choice : choices) {
    for (std::string& one : real_etcd::uncached_programs(plan.starts, choice))
      programs.insert(std::move(one));
  }
  std::vector<std::string> downloads;
  std::vector<std::string> builds;
  for (const std::string& one : programs) {
    (real_etcd::minor_of(one) < real_etcd::kFirstModuleMinor ? downloads : builds).push_back(one);
  }
  if (!downloads.empty()) {
    err(text("orrery: to download from conda-forge before the first run: {}\n",
             joined(downloads, ", ")));
  }
  if (!builds.empty()) {
    err(text("orrery: to build with Go before the first run, a few minutes each: {}\n",
             joined(builds, ", ")));
  }
}

// With --exact=false, the etcd under test replaces any patch release of its minor version.
void announce_replaced_releases(const real_etcd::ConfirmPlan& plan,
                                const real_etcd::EtcdBinary& tested,
                                const std::vector<real_etcd::MemberCommand>& commands) {
  for (const real_etcd::real::Step& step : plan.steps) {
    const auto* start = get_if<real_etcd::real::StartMember>(&step.what);
    if (start == nullptr || commands.at(start->start).argv.front() != tested.path) continue;
    const std::string named = real_etcd::version_of(plan.starts.at(start->start));
    if (named == tested.version || !step.text.contains(named)) continue;
    err(text("orrery: line {} runs {}, the etcd under test; remove --exact=false to run {}\n",
             step.line, tested.version, named));
  }
}

Result<std::vector<real_etcd::RunSeries>> series_of(const ConfirmOptions& options,
                                                    const real_etcd::ConfirmPlan& plan,
                                                    const std::string& scratch) {
  auto choices = binary_choices(options, plan, scratch);
  if (!choices) return fail(choices.error());
  announce_uncached(plan, *choices);
  std::vector<real_etcd::RunSeries> all;
  for (real_etcd::BinaryChoice& choice : *choices) {
    if (choice.tested.path.empty()) {
      auto etcd = real_etcd::find_etcd("v" + choice.tested.version, scratch);
      if (!etcd) return fail(etcd.error());
      choice.tested = std::move(*etcd);
    }
    const auto commands = real_etcd::member_commands(plan.starts, choice, scratch);
    if (!commands) return fail(commands.error());
    announce_replaced_releases(plan, choice.tested, *commands);
    all.push_back({.role = all.empty() ? "etcd" : "fixed",
                   .version = real_etcd::series_name(plan, choice.tested.version, *commands),
                   .commands = *commands});
  }
  return all;
}

int status_of_error(const Error& error) {
  if (platform::Interrupt::came()) return could_not_check("interrupted");
  return error.code == Errc::Unavailable ? could_not_check(error.detail) : stopped(error);
}

// Replaces a bug's name with its script, and takes the releases on which the museum confirmed that script.
Result<ConfirmOptions> with_museum_defaults(ConfirmOptions options) {
  if (!platform::file_exists(options.file)) {
    const auto found = bug_catalog::find_museum_script(options.file);
    if (!found && bug_catalog::is_issue_reference(options.file)) return fail(found.error());
    if (!found) return options;  // reading the file reports the error
    options.file = *found;
    err(text("orrery: running {}\n", options.file));
  }
  if (!options.etcd.empty()) return options;
  const std::string table =
      platform::read_file(platform::folder_of(options.file) + "/confirmations.tsv").value_or("");
  const std::string stem = std::filesystem::path(options.file).stem();
  for (const std::string_view line : lines_in(table)) {
    const std::vector<std::string_view> cells = split_fields(line, "\t");
    if (cells.size() < 4 || cells[1] != stem) continue;
    // A mixed cluster is recorded as "3.2.21+3.3.15".
    const std::size_t plus = cells[2].find('+');
    options.etcd = text("v{}", cells[2].substr(0, plus));
    if (plus != std::string_view::npos)
      options.with.push_back(text("v{}", cells[2].substr(plus + 1)));
    if (options.fixed.empty() && cells[3] != "-") options.fixed = text("v{}", cells[3]);
    return options;
  }
  return fail(Errc::InvalidArgument,
              "--etcd is required: name an etcd binary, or a release such as v3.5.16");
}

struct RequestedGoTest {
  platform::OutputFile file;
  std::string source;
};

// Returns the exit status.
int conclude(const ConfirmOptions& options, const real_etcd::ConfirmPlan& plan,
             const std::vector<real_etcd::RunSeries>& all, const RequestedGoTest& go_test) {
  if (platform::Interrupt::came()) return could_not_check("interrupted");
  const int status = real_etcd::conclusion_of(plan, all).status;
  if (options.go_test.empty()) return status;
  if (status != kHolds) {
    err(text("orrery: {} was not written, because the bug is not confirmed\n", options.go_test));
    return status;
  }
  const auto written = go_test.file.write(go_test.source);
  if (!written) return stopped(written.error());
  err(
      text("orrery: wrote {}; copy it to tests/e2e in etcd's repository, and run `make build` "
           "before `go test`\n",
           options.go_test));
  return status;
}

// The test is made before the first run, so that a script that cannot be exported is refused at once.
Result<RequestedGoTest> go_test_for(const ConfirmOptions& options, const script::Script& script) {
  if (options.go_test.empty()) return RequestedGoTest();
  if (!options.go_test.ends_with("_test.go")) {
    return fail(
        Errc::InvalidArgument,
        text("--go-test {}: expected a file name that ends with _test.go", options.go_test));
  }
  const auto file = platform::OutputFile::named(options.go_test, "_test.go", {}, {options.file});
  if (!file) return fail(file.error());
  // The test is for etcd's repository, so it has stand-ins for the script's passwords.
  const auto plan = real_etcd::plan_of(anonymize::with_stand_ins(script));
  if (!plan) return fail(plan.error());
  return real_etcd::go_test_of(*plan, options.file, options.go_test)
      .transform([&](const auto& source) { return RequestedGoTest{*file, source}; });
}

bool has_recorded_lines(const script::Script& script) {
  return std::ranges::any_of(script.blocks, [](const script::ScriptBlock& block) {
    return std::ranges::any_of(block.source, script::is_recorded_line);
  });
}

// A report and a Go test are for other people. They quote the script, and a report has the members' logs and files.
Result<script::Script> script_to_confirm(const ConfirmOptions& options) {
  auto script = course::script_in(options.file);
  const bool is_for_others = !options.report.empty() || !options.go_test.empty();
  if (!script || !is_for_others || options.real_data || !has_recorded_lines(*script)) return script;
  return fail(Errc::InvalidArgument,
              text("{} has a real client's keys and values, in its lines with --recorded, and the "
                   "report or the Go test would show them. Replace them in the script if they are "
                   "confidential, and then add --real-data",
                   options.file));
}

int confirm_script(const ConfirmOptions& options) {
  const auto script = script_to_confirm(options);
  if (!script) return stopped(script.error());
  auto first = real_etcd::plan_of(*script);
  if (!first) return status_of_error(first.error());
  const auto go_test = go_test_for(options, *script);
  if (!go_test) return stopped(go_test.error());
  const auto ports = real_etcd::port_ranges_for(options.ports, job_count(options), first->members);
  if (!ports) return stopped(ports.error());
  const platform::DeferredHangup hangup;
  const platform::Interrupt interrupt;
  const platform::TempDirectory scratch;
  if (scratch.folder().empty())
    return stopped(platform::failed("create", "a temporary folder").error());
  const auto folder = options.report.empty() ? scratch.folder() : report_folder(options.report);
  if (!folder) return stopped(folder.error());
  const platform::OwnedFolder owned(*folder);
  auto all = series_of(options, *first, scratch.folder());
  if (!all) return status_of_error(all.error());
  const auto plans =
      plans_for_workers(*script, std::move(*first), oldest_minor_in(*all), job_count(options));
  if (!plans) return status_of_error(plans.error());
  const real_etcd::ConfirmPlan& plan = plans->front();
  if (const auto saved = write_responses(*folder, plan.model); !saved)
    return stopped(saved.error());
  if (const std::vector<std::string> names = real_etcd::ignored_etcd_variables(); !names.empty()) {
    err(text("orrery: the members do not get {}; put etcd's flags on the script's `cluster` line\n",
             joined(names, ", ")));
  }
  // gRPC shuts down with its last channel and logs errors if it is restarted at once. This one never connects.
  const net::GrpcClient keeps_grpc_running("127.0.0.1:0");
  for (real_etcd::RunSeries& series : *all) {
    run_series(series, *plans, *ports, options, *folder);
    const auto refused = std::ranges::find(series.runs, real_etcd::RunResult::Verdict::Unmapped,
                                           &real_etcd::RunResult::verdict);
    if (refused != series.runs.end()) {
      return could_not_check(
          text("{} on etcd {}: {}", options.file, series.version, refused->reason));
    }
  }
  out(real_etcd::summary_text(plan, *all));
  if (!options.report.empty()) {
    const auto written = platform::write_own_file(*folder + "/summary.md",
                                                  real_etcd::summary_markdown(*script, plan, *all));
    if (!written) return stopped(written.error());
  }
  return conclude(options, plan, *all, *go_test);
}

}  // namespace

int confirm(const ConfirmOptions& options) {
  const auto completed = with_museum_defaults(options);
  return completed ? confirm_script(*completed) : stopped(completed.error());
}

}  // namespace orrery::cli
