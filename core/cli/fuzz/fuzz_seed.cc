#include "cli/fuzz/fuzz_seed.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"
#include "cli/print.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/terminal.h"
#include "platform/user_directories.h"
#include "script/console/runs/run_file.h"
#include "script/console/runs/saved_run.h"
#include "tools/fuzz/script_writer.h"
#include "tools/fuzz/shrink.h"

namespace orrery::cli {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint64_t kStretch = 1'000;           // steps between progress updates
constexpr std::uint64_t kShrinkBudget = 3'000'000;  // units: steps
constexpr std::uint64_t kScriptWriterBudget = 1'000'000;
// The part of the time limit spent on shrinking. The rest goes into writing the script.
constexpr std::chrono::milliseconds shrinking(const FuzzCommand& command) {
  return std::chrono::seconds(command.time_limit) * 2 / 3;
}
constexpr std::chrono::milliseconds kBetweenSigns{500};

// Reports shrinking progress. On Ctrl+C or timeout, the shortest run so far is kept.
class Shortening {
 public:
  Shortening(std::string_view what, std::chrono::milliseconds time)
      : what_(what), until_(Clock::now() + time) {}
  Shortening(const Shortening&) = delete;
  Shortening& operator=(const Shortening&) = delete;
  ~Shortening() {
    if (is_said_) err("\n");
  }

  ProgressCallback progress_callback() {
    return {
        .go_on = [](void* self, std::uint64_t done,
                    std::uint64_t all) { return static_cast<Shortening*>(self)->lasts(done, all); },
        .whose = this};
  }

 private:
  bool lasts(std::uint64_t done, std::uint64_t all) {
    const Clock::time_point now = Clock::now();
    if (shows_ && now - said_ >= kBetweenSigns && all > 0) {
      err(text("\r{}: {}% of the limit used; Ctrl+C keeps the shortest run so far   ", what_,
               100 * done / all));
      said_ = now;
      is_said_ = true;
    }
    return now < until_ && !platform::Interrupt::came();
  }

  std::string_view what_;
  Clock::time_point until_;
  Clock::time_point said_ = Clock::now();
  bool shows_ = platform::is_terminal(platform::StandardStream::Err);
  bool is_said_ = false;
};

Result<std::string> keep_run(const FuzzCommand& command, const fuzz::Fuzzer& fuzzer,
                             std::uint64_t seed) {
  if (command.save.empty()) return std::string();
  (void)platform::make_folder(command.save);
  const std::string file =
      text("{}/{}-seed{}.orrery", command.save, fuzzer.found()->invariant, seed);
  sim::Timeline run = fuzzer.timeline();
  // Records the violation in the run, so that it is visible when the file is opened.
  run.mark_last(text("# {}: {}", fuzzer.found()->invariant, fuzzer.found()->sentence));
  const auto written = platform::write_file(file, lang::to_text(lang::record(run)));
  if (!written) return fail(written.error());
  return file;
}

// How much shorter the run became.
struct Shrunk {
  std::uint64_t from = 0;  // units: steps
  std::uint64_t to = 0;
  std::uint64_t lines = 0;
  std::string script;
  std::string file;  // where it was saved; empty = not saved
};

// The shorter run as a script: in a file beside the saved run, or to be printed.
Result<Shrunk> shrink_run(const FuzzCommand& command, const fuzz::Fuzzer& fuzzer,
                          std::uint64_t seed) {
  const fuzz::FuzzScenario whole = fuzz::story_of(fuzzer.trial());
  err(text("seed {}, step {}: {}: {}\nlooking for a shorter run, {} s at most\n", seed,
           fuzzer.steps(), fuzzer.found()->invariant, fuzzer.found()->sentence,
           command.time_limit));
  const auto shorter = [&] {
    Shortening shortening("removing steps", shrinking(command));
    return fuzz::shrink(whole, kShrinkBudget, shortening.progress_callback());
  };
  const fuzz::FuzzScenario story = shorter();
  Shortening saying("simplifying the script",
                    std::chrono::seconds(command.time_limit) - shrinking(command));
  const fuzz::WrittenScript written =
      fuzz::write_script(story, fuzz::cluster_line(command.options, story.config),
                         kScriptWriterBudget, saying.progress_callback());
  Shrunk out{.from = fuzz::length_of(whole),
             .to = written.steps,
             .lines = written.lines,
             .script = written.script,
             .file = {}};
  if (command.save.empty()) return out;
  out.file = text("{}/{}-seed{}.crank", command.save, story.found.invariant, seed);
  const auto kept = platform::write_file(out.file, out.script);
  if (!kept) return fail(kept.error());
  return out;
}

std::string tell_violation(const FuzzCommand& command, const fuzz::Fuzzer& fuzzer,
                           std::uint64_t seed, double took, const std::string& file,
                           const std::optional<Shrunk>& shrunk) {
  const Violation& broken = *fuzzer.found();
  if (command.json) {
    const std::string shorter = shrunk ? text(R"(,"shrunk":{},"lines":{},"script":{})", shrunk->to,
                                              shrunk->lines, json_string(shrunk->script))
                                       : "";
    return text(R"({{"seed":{},"step":{},"seconds":{:.3f},"claim":{},"sentence":{},"saved":{}{}}})",
                seed, fuzzer.steps(), took, json_string(broken.invariant),
                json_string(broken.sentence), json_string(file), shorter) +
           "\n";
  }
  std::string out =
      text("seed {}, step {}: {}: {}\n", seed, fuzzer.steps(), broken.invariant, broken.sentence);
  if (!file.empty()) out += text("saved {}\n", file);
  if (!shrunk) return out;
  if (shrunk->file.empty()) return out + shrunk->script;
  return out + text("shrunk from {} steps to {}: {}\n", shrunk->from, shrunk->to, shrunk->file);
}

}  // namespace

SeedReport fuzz_seed(const FuzzCommand& command, std::uint64_t seed, SeedProgress progress,
                     void* whose) {
  SeedReport out;
  const Clock::time_point began = Clock::now();
  const auto config = fuzz::config_of(command.options, seed);
  if (!config) {
    out.trouble = config.error().detail;
    return out;
  }
  fuzz::Fuzzer fuzzer(*config, seed, command.options);
  while (!fuzzer.found() && fuzzer.steps() < command.options.budget &&
         !platform::Interrupt::came()) {
    fuzzer.play(std::min<std::uint64_t>(kStretch, command.options.budget - fuzzer.steps()));
    if (progress != nullptr) progress(whose, fuzzer.steps());
  }
  fuzzer.finish();
  out.steps = fuzzer.steps();
  if (!fuzzer.found()) return out;
  out.seconds = std::chrono::duration<double>(Clock::now() - began).count();
  const auto file = keep_run(command, fuzzer, seed);
  if (!file) out.trouble = file.error().detail;
  std::optional<Shrunk> shrunk;
  if (command.shrink) {
    auto shorter = shrink_run(command, fuzzer, seed);
    if (!shorter) out.trouble = shorter.error().detail;
    if (shorter) shrunk = *std::move(shorter);
  }
  out.words = tell_violation(command, fuzzer, seed, *out.seconds, file.value_or(""), shrunk);
  return out;
}

std::string to_bytes(const SeedReport& report) {
  Json out{{"steps", report.steps}, {"words", report.words}, {"trouble", report.trouble}};
  if (report.seconds) out["seconds"] = *report.seconds;
  return json_text(out);
}

std::optional<SeedReport> report_from(std::string_view bytes) {
  const Json read = parse_json(bytes);
  if (!read.is_object() || !read.contains("steps")) return std::nullopt;
  SeedReport out{.steps = read.value("steps", std::uint64_t{0}),
                 .seconds = {},
                 .words = read.value("words", ""),
                 .trouble = read.value("trouble", "")};
  if (read.contains("seconds")) out.seconds = read.value("seconds", 0.0);
  return out;
}

}  // namespace orrery::cli
