#include "cli/fuzz/fuzz_script.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/orrery_version.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/fuzz/merge_fuzz_reports.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/progress_line.h"
#include "cli/unoptimized_notice.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/output_file.h"
#include "platform/usable_cores.h"
#include "platform/worker_pool.h"
#include "script/scenario/line_list.h"
#include "script/scenario/recording_lines.h"
#include "script/scenario/script_lines.h"
#include "search/outcomes/find_report.h"
#include "session/file_session.h"

namespace orrery::cli {
namespace {

ProgressCallback until_interrupted() {
  return {[](std::uint64_t, std::uint64_t) { return !platform::Interrupt::came(); }};
}

Result<void> refuse_seed_options(const FuzzCommand& command) {
  constexpr std::array kOfCluster{"--bug",     "--without", "--preset",  "--as",
                                  "--members", "--program", "--go-raft", "--part"};
  constexpr std::array kOfSeeds{"--seeds",    "--client", "--coverage", "--invariant",
                                "--violates", "--shrink", "--all",      "--time-limit"};
  for (const std::string& name : command.given) {
    if (std::ranges::count(kOfCluster, name) > 0) {
      return fail(Errc::InvalidArgument,
                  text("{}: the script's `cluster` line decides that; change it there", name));
    }
    if (std::ranges::count(kOfSeeds, name) > 0) {
      return fail(
          Errc::InvalidArgument,
          text("{} is for random schedules; with a script, say what to find with --goal", name));
    }
  }
  if (command.workers && (*command.workers == 0 || *command.workers > kMaxWorkers)) {
    return fail(Errc::InvalidArgument,
                text("--workers: expected a number from 1 to {}", kMaxWorkers));
  }
  return platform::check_output_folder(command.save);
}

bool is_check(const scenario::UserLine& line) {
  return line.kind == scenario::UserLine::Kind::Check ||
         line.kind == scenario::UserLine::Kind::Invariant;
}

Result<outcomes::UserReport> report_in(const FuzzCommand& command,
                                       const scenario::UserLines& lines) {
  outcomes::UserReport out{.uses_expects = command.uses_expects};
  if (command.goal.empty() && command.uses_expects) return out;
  const std::string usual(std::ranges::any_of(lines, is_check) ? outcomes::kFailedCheck
                                                               : "broken-guarantee");
  auto goal = outcomes::parse_goal(command.goal.empty() ? usual : command.goal);
  if (!goal) return fail(Errc::InvalidArgument, "--goal: " + goal.error().detail);
  out.goal = *std::move(goal);
  return out;
}

Result<outcomes::FaultSearch> search_for(const FuzzCommand& command,
                                         const ProgressCallback& progress) {
  if (const auto checked = refuse_seed_options(command); !checked) return fail(checked.error());
  const auto limits = outcomes::parse_fault_families(command.only);
  if (!limits)
    return fail(Errc::InvalidArgument, "--only: with a script, " + limits.error().detail);
  auto written = course::script_in(command.script).and_then(scenario::lines_of_script);
  if (!written) return fail(written.error());
  auto report = report_in(command, *written);
  if (!report) return fail(report.error());
  const bool seeks_failure =
      report->goal && report->goal->kind == outcomes::Goal::Kind::FailedCheck;
  scenario::UserLines lines = *std::move(written);
  // With another goal and without --expected, the checks describe the run without a fault.
  std::erase_if(lines, [&](const scenario::UserLine& line) {
    if (is_check(line) && seeks_failure) return false;
    return line.is_aside() || (is_check(line) && !command.uses_expects);
  });
  const auto config = scenario::config_of(lines.front().text, server::kServerModel);
  if (!config) return fail(config.error());
  return outcomes::FaultSearch::plan(*config, std::move(lines), *std::move(report), command.faults,
                                     *limits, progress);
}

// What a search has reached, for its line of progress.
struct SearchWatcher {
  ProgressLine line;
  const outcomes::SearchRun* run = nullptr;

  std::string reached() const {
    if (run == nullptr) return "Planning the faults to try.";
    if (run->best_so_far() != nullptr) {
      return text("{} runs in {:.0f} s, looking for more finds.", run->tally().runs,
                  line.seconds());
    }
    return text("{} of at most {} runs in {:.0f} s, no find yet.", run->tally().trials,
                run->planned_runs(), line.seconds());
  }
  bool goes_on() {
    if (line.is_due()) line.show(reached());
    return !platform::Interrupt::came();
  }
  ProgressCallback callback() {
    return {[this](std::uint64_t, std::uint64_t) { return goes_on(); }};
  }
};

// Empty for a find, whose job the main process runs again, as it does that of a worker which has failed.
std::string summary_of_job(const outcomes::FaultSearch& search, std::size_t job) {
  outcomes::FindList finds;
  const outcomes::SearchTally tally = search.run_job(job, finds, until_interrupted());
  if (!finds.empty() || platform::Interrupt::came()) return {};
  return text("{} {} {} {}", tally.trials, tally.runs, tally.steps, tally.stuck);
}

void take_summary(const std::string& summary, outcomes::SearchRun& run) {
  const std::vector<std::string_view> numbers = split_fields(summary);
  if (numbers.size() != 4) return run.run_next_job();
  const auto at = [&](std::size_t i) { return leading_number<std::size_t>(numbers[i]); };
  run.skip_next_job({.trials = at(0), .runs = at(1), .steps = at(2), .stuck = at(3)});
}

// Takes the workers' results in the order of their jobs, so the finds do not depend on the number of workers.
void seek_first_find(outcomes::SearchRun& run, std::uint32_t workers, std::size_t stride) {
  constexpr int kPollMillis = 200;
  platform::WorkerPool pool;
  std::map<std::size_t, std::string> finished;
  std::size_t next = run.next_job();
  while (run.seeks_first_find()) {
    const auto work = [&] { return summary_of_job(run.search(), next); };
    while (workers > 1 && next < run.search().job_count() && pool.size() < workers &&
           pool.begin(next, work))
      next += stride;
    if (const auto done = pool.size() == 0 ? std::nullopt : pool.wait(kPollMillis))
      finished[done->job] = done->error.empty() ? done->bytes : "";
    if (run.next_job() == next && pool.size() == 0)
      finished[std::exchange(next, next + stride)] = "";
    while (run.seeks_first_find() && finished.contains(run.next_job()))
      take_summary(finished.extract(run.next_job()).mapped(), run);
  }
}

struct FoundScript {
  std::string text;
  std::string file;  // empty without --save
};

// The first is NAME-found.crank, and the next NAME-found-b.crank. A shard adds its number.
Result<std::vector<FoundScript>> saved_scripts(const FuzzCommand& command,
                                               const outcomes::SearchRun& run, Shard shard) {
  const std::string name = command.script.substr(platform::folder_of(command.script).size());
  const std::string stem = text("{}-found{}", name.substr(0, name.rfind('.')),
                                shard.of == 1 ? "" : text("-{}", shard.no));
  const bool has_real_data = scenario::has_recorded_requests(run.search().baseline().lines());
  std::vector<FoundScript> scripts;
  for (const outcomes::Find& find : run.finds()) {
    const std::string letter =
        scripts.empty() ? "" : text("-{}", static_cast<char>('a' + scripts.size()));
    FoundScript& one = scripts.emplace_back();
    one.text = outcomes::script_of(find, run.search(), until_interrupted());
    if (command.save.empty()) continue;
    const auto written =
        platform::OutputFolder::named(command.save).and_then([&](const auto& found) {
          return found.add(stem + letter + ".crank", one.text, {.is_private = has_real_data});
        });
    if (!written) return fail(written.error());
    one.file = *written;
  }
  return scripts;
}

// The keys before "finds" describe the first, as they did when it was the only one.
void print_finds_json(const outcomes::SearchRun& run, const std::vector<FoundScript>& scripts) {
  const outcomes::Find& first = run.finds().front();
  const std::optional<outcomes::Goal>& goal = run.search().report().goal;
  std::string sought = goal ? goal->text : "expected";
  if (goal && goal->kind == outcomes::Goal::Kind::BrokenGuarantee)
    sought = first.trial.broken.front().invariant;
  std::vector<std::string> faults;
  faults.reserve(first.faults.size());
  for (const outcomes::PlacedFault& one : first.faults) faults.push_back(one.command.text);
  OrderedJson finds = OrderedJson::array();
  for (std::size_t i = 0; i < scripts.size(); ++i) {
    finds.push_back(
        OrderedJson::parse(outcomes::find_json(run.finds()[i], scripts[i].text, scripts[i].file)));
  }
  print_json({{"seed", run.first_find_job() + 1},
              {"claim", sought},
              {"evidence", first.evidence},
              {"faults", faults},
              {"script", scripts.front().text},
              {"file", scripts.front().file},
              {"finds", finds},
              {"unlisted", run.unlisted()}});
}

// Standard output is one script, which can be played as it is.
void print_finds(const outcomes::SearchRun& run, const std::vector<FoundScript>& scripts) {
  if (run.finds().front().faults.empty()) {
    err("The script does this without another fault.\n");
  } else {
    err(outcomes::finds_text(run) + "\n");
  }
  out(scripts.front().text);
  for (const FoundScript& one : scripts) {
    if (!one.file.empty()) err(text("Saved as {}.\n", one.file));
  }
  if (scripts.size() > 1 && scripts.front().file.empty())
    err("That is the script of the first find. --save FOLDER writes one for each.\n");
}

OrderedJson summary_json(const FuzzCommand& command, const outcomes::SearchRun& run, Shard shard) {
  std::string campaign = text("{} {} {}{}", command.goal, command.faults, command.only,
                              command.uses_expects ? " expected" : "");
  for (const scenario::UserLine& line : run.search().baseline().lines())
    campaign += "\n" + line.text;
  return {{"seeds", run.jobs_done()},
          {"violations", run.finds().empty() ? 0 : 1},
          {"trials", run.tally().trials},
          {"unsettled", run.tally().stuck},
          {"steps", run.tally().steps},
          {"release", release()},
          {"world", text("the script and goal {:08x}", digest_bytes(campaign) >> 32U)},
          {"range", text("1..{}", run.search().job_count())},
          {"shard", text("{}/{}", shard.no, shard.of)},
          {"interrupted", platform::Interrupt::came()},
          {"runs", run.tally().runs},
          {"verdict", std::string(to_text(run.verdict().status))}};
}

int carry_out_search(const FuzzCommand& command, const outcomes::FaultSearch& search, Shard shard,
                     SearchWatcher& watcher) {
  outcomes::SearchLimits limits{
      .finds = command.finds, .first_job = shard.no - 1, .job_stride = shard.of};
  if (std::ranges::count(command.given, "--budget") > 0) limits.budget = command.options.budget;
  outcomes::SearchRun run(search, limits, watcher.callback());
  watcher.run = &run;
  seek_first_find(run, command.workers.value_or(std::min(platform::usable_cores(), kMaxWorkers)),
                  shard.of);
  const double until_first = watcher.line.seconds();
  watcher.line.clear();
  if (const outcomes::Find* first = run.best_so_far();
      first != nullptr && !first->faults.empty() && !command.json) {
    err(text("First find, after {:.1f} s: {}\n", until_first, words_of(*first).description));
  }
  run.finish();
  watcher.line.clear();
  watcher.run = nullptr;
  const auto scripts = saved_scripts(command, run, shard);
  if (!scripts) return stopped(scripts.error());
  if (!scripts->empty())
    command.json ? print_finds_json(run, *scripts) : print_finds(run, *scripts);
  const outcomes::ClosingVerdict verdict = run.verdict();
  if (command.json) {
    OrderedJson summary = summary_json(command, run, shard);
    summary["seconds"] = seconds_json(watcher.line.seconds());
    if (!scripts->empty()) summary["first_find_seconds"] = seconds_json(until_first);
    print_json(summary);
  } else {
    if (scripts->empty()) out(verdict.sentence + "\n");
    err(run.tried_text() + "\n");
    if (scripts->empty() && run.tally().steps >= limits.budget) err("--budget sets the limit.\n");
  }
  return static_cast<int>(verdict.status);
}

}  // namespace

int fuzz_script(const FuzzCommand& command) {
  const auto shard = parse_shard(command.shard.empty() ? "1/1" : command.shard);
  if (!shard) return stopped(shard.error());
  const platform::DeferredHangup hangup(platform::DeferredHangup::SecondSignal::IsIgnored);
  const platform::Interrupt interrupt;
  SearchWatcher watcher;
  const auto search = search_for(command, watcher.callback());
  watcher.line.clear();
  if (!search && platform::Interrupt::came()) {
    const outcomes::ClosingVerdict verdict =
        outcomes::closing_verdict({.extent = outcomes::TriedRuns::Extent::Interrupted});
    err(verdict.sentence + "\n");
    return static_cast<int>(verdict.status);
  }
  if (!search) return stopped({Errc::InvalidArgument, search.error().detail});
  for (const scenario::UserLine& line : search->baseline().lines()) {
    if (!line.error.empty() && line.kind != scenario::UserLine::Kind::Check)
      err(text("Note: without a fault, `{}` fails: {}\n", line.text, line.error));
  }
  notice_if_unoptimized();
  return carry_out_search(command, *search, *shard, watcher);
}

}  // namespace orrery::cli
