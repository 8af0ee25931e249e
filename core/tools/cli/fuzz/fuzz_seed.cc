#include "cli/fuzz/fuzz_seed.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/json.h"
#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/fuzz/go_raft_campaign.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/output_file.h"
#include "platform/terminal.h"
#include "script/runs/run_file.h"
#include "script/runs/saved_run.h"
#include "search/fuzz/scenario_player.h"
#include "search/fuzz/script_writer.h"
#include "search/fuzz/shrink.h"
#include "sim/invariants/program_diagnostics.h"

namespace orrery::cli {
namespace {

using Clock = std::chrono::steady_clock;

// --time-limit is converted to steps at a rate that a slow machine reaches, so that the script does not depend on the
// machine or its load. Each step of an external node is a request to a process.
std::uint64_t shrink_budget(const FuzzCommand& command) {
  if (!command.go_raft.empty()) return command.time_limit * std::uint64_t{2'000};
  const std::uint64_t steps_per_second = command.options.program.empty() ? 100'000 : 10'000;
  return command.time_limit * steps_per_second;
}

constexpr std::chrono::milliseconds kBetweenSigns{500};

// Reports shrinking progress. On Ctrl+C, the shortest run so far is kept.
class Shortening {
 public:
  Shortening() = default;
  Shortening(const Shortening&) = delete;
  Shortening& operator=(const Shortening&) = delete;
  ~Shortening() {
    if (has_printed_) err("\n");
  }

  ProgressCallback progress_callback() {
    return {[this](std::uint64_t done, std::uint64_t all) { return lasts(done, all); }};
  }

 private:
  bool lasts(std::uint64_t done, std::uint64_t all) {
    const Clock::time_point now = Clock::now();
    if (shows_ && now - last_report_ >= kBetweenSigns && all > 0) {
      err(text("\rshrinking: {}% of --time-limit used; Ctrl+C keeps the shortest run so far   ",
               100 * done / all));
      last_report_ = now;
      has_printed_ = true;
    }
    return !platform::Interrupt::came();
  }

  Clock::time_point last_report_ = Clock::now();
  bool shows_ = platform::is_terminal(platform::StandardStream::Err);
  bool has_printed_ = false;
};

// The file's name without its ending. A student pastes a Go Raft's into a shell, so that has no blank.
std::string failure_stem(const FuzzCommand& command, const fuzz::FuzzFind& find,
                         std::uint64_t seed) {
  std::string name = find.violation.invariant;
  if (!command.go_raft.empty()) {
    const std::string kind = invariants::failure_kind(find.violation);
    if (!kind.empty()) name = kind;
    std::ranges::replace(name, ' ', '-');
  }
  return text("{}-seed{}", name, seed);
}

// Returns the path at which it has saved the file.
Result<std::string> save_find(const FuzzCommand& command, const std::string& name,
                              std::string_view bytes) {
  return platform::OutputFolder::named(command.save).and_then([&](const auto& found) {
    return found.add(name, bytes);
  });
}

Result<std::string> keep_run(const FuzzCommand& command, const fuzz::FuzzFind& find,
                             std::uint64_t seed, std::string_view ending = ".orrery") {
  if (command.save.empty()) return std::string();
  const std::string file = failure_stem(command, find, seed).append(ending);
  sim::Timeline run = fuzz::timeline_of(find);
  // Records the violation in the run, so that it is visible when the file is opened.
  invariants::record_failure(run, find.violation);
  return save_find(command, file, script::to_text(script::record(run)));
}

// How much shorter the run became.
struct Shrunk {
  std::uint64_t from = 0;  // units: steps
  std::uint64_t to = 0;
  std::uint64_t lines = 0;
  std::string script;
  std::string file;  // where it was saved; empty = not saved
  fuzz::FuzzFind find;
  std::string run = {};  // of an external program, the file with the shorter run
};

// The shorter run as a script: in a file beside the saved run, or to be printed.
Result<Shrunk> shrink_run(const FuzzCommand& command, const fuzz::FuzzFind& find,
                          std::uint64_t seed) {
  if (command.go_raft.empty()) {
    err(text(
        "seed {}, step {}: {}: {}\nsearching for a shorter run with the same violation; the search "
        "may use {} simulation steps\n",
        seed, find.steps, find.violation.invariant, find.violation.sentence,
        shrink_budget(command)));
  } else {
    err(text("{:<76}\n", text("Seed {} fails after {} steps. Shrinking it.", seed, find.steps)));
  }
  Shortening shortening;
  const fuzz::FuzzFind shorter =
      fuzz::shrink(find, shrink_budget(command), shortening.progress_callback());
  const fuzz::WrittenScript written = fuzz::write_script(shorter);
  Shrunk out{.from = find.steps,
             .to = written.steps,
             .lines = written.lines,
             .script = written.script,
             .file = {},
             .find = shorter};
  if (command.save.empty()) return out;
  // A script opens before its first step, and runs the program as it is after an edit. A saved run does neither.
  if (!command.options.program.empty()) {
    const auto run = keep_run(command, shorter, seed, "-shrunk.orrery");
    if (!run) return fail(run.error());
    out.run = *run;
  }
  const auto kept = save_find(command, failure_stem(command, find, seed) + ".crank", out.script);
  if (!kept) return fail(kept.error());
  out.file = *kept;
  return out;
}

std::string report_violation(const FuzzCommand& command, const fuzz::FuzzFind& find,
                             std::uint64_t seed, double took, const std::string& file,
                             const std::optional<Shrunk>& shrunk) {
  const Violation& broken = find.violation;
  if (command.json) {
    OrderedJson object = {{"seed", seed},
                          {"step", find.steps},
                          {"seconds", seconds_json(took)},
                          {"claim", broken.invariant},
                          {"sentence", broken.sentence},
                          {"saved", file}};
    if (shrunk) {
      object.update({{"shrunk", shrunk->to}, {"lines", shrunk->lines}, {"script", shrunk->script}});
    }
    return serialize(object) + "\n";
  }
  if (!command.go_raft.empty() && shrunk)
    return go_raft_failed(command, shrunk->find, seed, shrunk->run);
  std::string out =
      text("seed {}, step {}: {}: {}\n", seed, find.steps, broken.invariant, broken.sentence);
  if (!file.empty()) out += text("saved {}\n", file);
  if (shrunk && shrunk->file.empty()) return out + shrunk->script;
  if (shrunk) {
    out += text("shrunk from {} steps to {}: {}\n", shrunk->from, shrunk->to, shrunk->file);
  }
  if (command.options.program.empty() || file.empty()) return out;
  return out +
         text("To open it in the window: orrery-gui {}\n", shell_word(shrunk ? shrunk->run : file));
}

// Passes a search's progress on, and ends the search on Ctrl+C.
ProgressCallback watch_seed(const SeedProgress& progress) {
  return {[&progress, reported = std::uint64_t{0}](std::uint64_t steps,
                                                   std::uint64_t /*budget*/) mutable {
    constexpr std::uint64_t kStepsBetweenReports = 1'000;
    if (progress && steps >= reported + kStepsBetweenReports) {
      reported = steps;
      progress(steps);
    }
    return !platform::Interrupt::came();
  }};
}

}  // namespace

SeedReport fuzz_seed(const FuzzCommand& command, std::uint64_t seed, const SeedProgress& progress) {
  SeedReport out;
  const Clock::time_point began = Clock::now();
  fuzz::InvariantTally tally;
  fuzz::FuzzOptions options = command.options;
  options.invariants.tally = &tally;
  const auto result = fuzz::search_seed(options, seed, watch_seed(progress));
  out.tally = tally;
  if (!result) {
    out.error = result.error().detail;
    return out;
  }
  out.steps = result->steps;
  out.has_warning = result->has_warning;
  out.go_raft = result->go_raft;
  if (!result->find) return out;
  const fuzz::FuzzFind& find = *result->find;
  out.seconds = std::chrono::duration<double>(Clock::now() - began).count();
  const auto file = keep_run(command, find, seed);
  if (!file) out.error = file.error().detail;
  std::optional<Shrunk> shrunk;
  if (command.shrink) {
    auto shorter = shrink_run(command, find, seed);
    if (!shorter) out.error = shorter.error().detail;
    if (shorter) shrunk = *std::move(shorter);
  }
  out.text = report_violation(command, find, seed, *out.seconds, file.value_or(""), shrunk);
  return out;
}

Result<std::string> save_warning(const FuzzCommand& command, std::uint64_t seed) {
  fuzz::FuzzOptions options = command.options;
  options.invariants.alone = fuzz::kOnlyWarnings;
  const auto result = fuzz::search_seed(options, seed);
  if (!result) return fail(result.error());
  if (!result->find) return std::string();
  Shortening shortening;
  const fuzz::FuzzFind shorter =
      fuzz::shrink(*result->find, shrink_budget(command), shortening.progress_callback());
  return keep_run(command, shorter, seed, "-warning.orrery")
      .transform([&](const std::string& file) { return go_raft_warned(shorter, seed, file); });
}

std::string to_bytes(const SeedReport& report) {
  Json out{{"steps", report.steps},
           {"words", report.text},
           {"trouble", report.error},
           {"warning", report.has_warning}};
  out["applied"] = report.go_raft.has_applied;
  out["restarted"] = report.go_raft.has_restarted;
  out["snapshot"] = report.go_raft.has_snapshot;
  out["reads"] = report.go_raft.reads;
  out["evaluated"] = report.tally.evaluated_own;
  out["ignored"] = report.tally.ignored;
  out["idle"] = report.tally.was_idle;
  out["watch"] = report.tally.had_watch;
  if (report.seconds) out["seconds"] = *report.seconds;
  return json_text(out);
}

std::optional<SeedReport> report_from(std::string_view bytes) {
  const Json read = parse_json(bytes);
  if (!read.is_object() || !read.contains("steps")) return std::nullopt;
  SeedReport out{.steps = read.value("steps", std::uint64_t{0}),
                 .seconds = {},
                 .text = read.value("words", ""),
                 .error = read.value("trouble", ""),
                 .has_warning = read.value("warning", false)};
  out.go_raft = {.has_applied = read.value("applied", false),
                 .has_restarted = read.value("restarted", false),
                 .has_snapshot = read.value("snapshot", false),
                 .reads = read.value("reads", external_node::ExternalReads())};
  out.tally = {.evaluated_own = read.value("evaluated", std::set<std::size_t>()),
               .ignored = read.value("ignored", std::set<std::string>()),
               .was_idle = read.value("idle", false),
               .had_watch = read.value("watch", false)};
  if (read.contains("seconds")) out.seconds = read.value("seconds", 0.0);
  return out;
}

}  // namespace orrery::cli
