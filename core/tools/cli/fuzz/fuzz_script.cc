#include "cli/fuzz/fuzz_script.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>

#include "analysis/outcomes/fault_search.h"
#include "base/orrery_version.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/fuzz/merge_fuzz_reports.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/unoptimized_notice.h"
#include "course/file_session.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/usable_cores.h"
#include "platform/user_directories.h"
#include "platform/worker_pool.h"
#include "script/scenario/line_list.h"
#include "script/scenario/script_lines.h"

namespace orrery::cli {
namespace {

using outcomes::FaultKind;

constexpr ProgressCallback kUntilInterrupted{
    .go_on = [](void*, std::uint64_t, std::uint64_t) { return !platform::Interrupt::came(); }};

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

Result<std::vector<FaultKind>> kinds_in_only(const std::string& only) {
  const std::multimap<std::string, FaultKind> known{
      {"crashes", FaultKind::Crash},      {"crashes", FaultKind::Kill},
      {"partitions", FaultKind::Isolate}, {"delays", FaultKind::Delay},
      {"pauses", FaultKind::Freeze},      {"pauses", FaultKind::Hold},
      {"pauses", FaultKind::Pause},       {"compactions", FaultKind::Compact}};
  std::vector<FaultKind> kinds;
  for (const std::string& word : split_list(only == "all" ? "" : only)) {
    const auto [first, last] = known.equal_range(word);
    if (first == last) {
      return fail(Errc::InvalidArgument,
                  text("--only {}: with a script, expected all, or some of crashes, partitions, "
                       "delays, pauses, compactions",
                       quoted(word)));
    }
    for (auto one = first; one != last; ++one) kinds.push_back(one->second);
  }
  return kinds;
}

Result<outcomes::FaultSearch> search_for(const FuzzCommand& command) {
  if (const auto checked = refuse_seed_options(command); !checked) return fail(checked.error());
  const auto kinds = kinds_in_only(command.only);
  if (!kinds) return fail(kinds.error());
  auto goal = outcomes::parse_goal(command.goal.empty() ? "broken-guarantee" : command.goal);
  if (!goal) return fail(Errc::InvalidArgument, "--goal: " + goal.error().detail);
  auto written = course::script_in(command.script).and_then(scenario::lines_of_script);
  if (!written) return fail(written.error());
  for (const scenario::UserLine& line : *written) {
    if (line.kind == scenario::UserLine::Kind::Invariant) {
      err(text("Note: the search does not check `{}`; state what to find with --goal\n",
               line.text));
    }
  }
  scenario::UserLines lines = scenario::without_asides(*std::move(written));
  const auto config = scenario::config_of(lines.front().text, server::kServerModel);
  if (!config) return fail(config.error());
  // They describe the run without a fault.
  std::erase_if(lines,
                [](const auto& line) { return line.kind == scenario::UserLine::Kind::Check; });
  auto search = outcomes::FaultSearch::plan(*config, std::move(lines), *std::move(goal),
                                            command.faults, *kinds, kUntilInterrupted);
  if (!search) return search;
  for (const scenario::UserLine& line : search->baseline().lines()) {
    if (!line.error.empty())
      err(text("Note: without a fault, `{}` fails: {}\n", line.text, line.error));
  }
  return search;
}

// Runs a shard's jobs and takes their results in order, so the report does not depend on the number of workers.
class ScriptCampaign {
 public:
  ScriptCampaign(const FuzzCommand& command, const outcomes::FaultSearch& search, Shard shard)
      : command_(command), search_(search), shard_(shard), taken_(shard.no - 1) {
    if (std::ranges::count(command.given, "--budget") > 0) budget_ = command.options.budget;
  }

  void run() {
    const std::uint32_t workers =
        command_.workers.value_or(std::min(platform::usable_cores(), kMaxWorkers));
    platform::WorkerPool pool;
    std::map<std::size_t, std::string> finished;
    std::size_t next = taken_;
    while (goes_on()) {
      const auto work = [&] { return summary_of(search_.run_job(next, kUntilInterrupted)); };
      while (workers > 1 && next < search_.job_count() && pool.size() < workers &&
             pool.begin(next, work))
        next += shard_.of;
      if (const auto done = pool.size() == 0 ? std::nullopt : pool.wait(kPollMillis))
        finished[done->job] = done->error.empty() ? done->bytes : "";
      if (taken_ == next && pool.size() == 0) finished[std::exchange(next, next + shard_.of)] = "";
      while (goes_on() && finished.contains(taken_)) take(finished.extract(taken_).mapped());
    }
  }

  int report(double seconds) const {
    const bool is_whole = taken_ >= search_.job_count();
    const std::string tried = search_.tried_text(taken_, tally_);
    if (find_) {
      if (const auto printed = print_find(); !printed) return stopped(printed.error());
    } else if (!command_.json) {
      out(is_whole ? "Not found, which does not prove that it cannot happen.\n"
                   : "Not found before the search ended. --budget sets its limit of steps.\n");
    }
    if (command_.json) {
      print_json({{"seeds", jobs_},
                  {"violations", find_ ? 1 : 0},
                  {"trials", tally_.trials},
                  {"unsettled", tally_.stuck},
                  {"steps", tally_.steps},
                  {"seconds", seconds_json(seconds)},
                  {"release", release()},
                  {"world", campaign_name()},
                  {"range", text("1..{}", search_.job_count())},
                  {"shard", text("{}/{}", shard_.no, shard_.of)},
                  {"interrupted", platform::Interrupt::came()}});
    } else {
      err(tried + "\n");
    }
    if (find_) return kDoesNotHold;
    return is_whole ? kHolds : kInconclusive;
  }

 private:
  static constexpr int kPollMillis = 200;

  bool goes_on() const {
    return !find_ && taken_ < search_.job_count() && tally_.steps < budget_ &&
           !platform::Interrupt::came();
  }

  // Empty for a find, whose job the main process runs again, as it does that of a worker which has failed.
  static std::string summary_of(const outcomes::JobResult& result) {
    if (result.find || result.is_stopped) return {};
    return text("{} {} {}", result.tally.trials, result.tally.steps, result.tally.stuck);
  }

  void take(const std::string& summary) {
    const std::vector<std::string_view> numbers = split_fields(summary);
    outcomes::JobResult result;
    if (numbers.size() == 3) {
      result.tally = {leading_number<std::size_t>(numbers[0]),
                      leading_number<std::size_t>(numbers[1]),
                      leading_number<std::size_t>(numbers[2])};
    } else {
      result = search_.run_job(taken_, kUntilInterrupted);
    }
    tally_ += result.tally;
    find_ = std::move(result.find);
    if (result.is_stopped) return;
    ++jobs_;
    if (!find_) taken_ += shard_.of;
  }

  std::string campaign_name() const {
    std::string all = text("{} {} {}", command_.goal, command_.faults, command_.only);
    for (const scenario::UserLine& line : search_.baseline().lines()) all += "\n" + line.text;
    return text("the script and goal {:08x}", digest_bytes(all) >> 32U);
  }

  Result<void> print_find() const {
    const std::string script = outcomes::script_of(*find_, search_);
    std::string file;
    if (!command_.save.empty()) {
      const std::string name = command_.script.substr(platform::folder_of(command_.script).size());
      file = text("{}/{}-found{}.crank", command_.save, name.substr(0, name.rfind('.')),
                  shard_.of == 1 ? "" : text("-{}", shard_.no));
      auto written = platform::make_folder(command_.save).and_then([&] {
        return platform::write_file(file, script);
      });
      if (!written) return written;
    }
    const bool is_of_invariant = search_.goal().kind == outcomes::Goal::Kind::BrokenGuarantee;
    if (command_.json) {
      print_json({{"seed", taken_ + 1},
                  {"claim", is_of_invariant ? find_->invariant : search_.goal().text},
                  {"evidence", find_->evidence},
                  {"faults", find_->faults},
                  {"script", script},
                  {"file", file}});
      return {};
    }
    out(script);
    if (find_->faults.empty()) err("The script does this without another fault.\n");
    if (!file.empty()) err(text("Saved as {}.\n", file));
    return {};
  }

  const FuzzCommand& command_;
  const outcomes::FaultSearch& search_;
  Shard shard_;
  std::uint64_t budget_ = outcomes::kSearchBudget;
  std::size_t taken_;  // the job whose result is next
  std::size_t jobs_ = 0;
  outcomes::SearchTally tally_;
  std::optional<outcomes::Find> find_;
};

}  // namespace

int fuzz_script(const FuzzCommand& command) {
  const auto began = std::chrono::steady_clock::now();
  const auto shard = parse_shard(command.shard.empty() ? "1/1" : command.shard);
  if (!shard) return stopped(shard.error());
  const platform::Interrupt interrupt;
  const auto search = search_for(command);
  if (!search && platform::Interrupt::came()) return kInconclusive;
  if (!search) return stopped({Errc::InvalidArgument, search.error().detail});
  notice_if_unoptimized();
  ScriptCampaign campaign(command, *search, *shard);
  campaign.run();
  return campaign.report(
      std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count());
}

}  // namespace orrery::cli
