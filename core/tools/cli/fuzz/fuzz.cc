#include "cli/fuzz/fuzz.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/invariant_catalog.h"
#include "base/orrery_version.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/fuzz/fuzz_client.h"
#include "cli/fuzz/fuzz_premises.h"
#include "cli/fuzz/fuzz_script.h"
#include "cli/fuzz/go_raft_campaign.h"
#include "cli/fuzz/merge_fuzz_reports.h"
#include "cli/fuzz/seed_batch.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/unoptimized_notice.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "platform/destination.h"
#include "platform/interrupt.h"
#include "platform/terminal.h"
#include "platform/usable_cores.h"
#include "platform/worker_pool.h"
#include "session/program_gate.h"

namespace orrery::cli {
namespace {

using Clock = std::chrono::steady_clock;

constexpr int kSignOfLife = 500;  // milliseconds between progress updates
constexpr std::uint64_t kStepsPerBatch = 20'000;
// Limits the reports that wait in memory while an earlier seed is still running.
constexpr std::size_t kMaxBatchesAhead = 1'024;

// Every `stride`th from the first on.
struct Seeds {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::uint64_t stride = 1;

  std::uint64_t size() const { return first > last ? 0 : (last - first) / stride + 1; }
  std::uint64_t operator[](std::uint64_t place) const { return first + place * stride; }
};

Result<Seeds> seeds_of(std::string_view input) {
  const std::size_t dots = input.find("..");
  const auto first = whole_number(input.substr(0, dots));
  const auto last = dots == input.npos ? first : whole_number(input.substr(dots + 2));
  // The size of the whole 64-bit range does not fit in 64 bits.
  if (first && last && *first <= *last && *last - *first < UINT64_MAX) return Seeds{*first, *last};
  return fail(Errc::InvalidArgument, text("--seeds {}: expected A..B, such as 1..200", input));
}

double at_share(std::vector<double> times, double share) {
  std::ranges::sort(times);
  const auto last = static_cast<double>(times.size() - 1);
  return times[static_cast<std::size_t>(std::lround(last * share))];
}

// The campaign's configuration, as command-line options.
std::string world_of(const FuzzCommand& command) {
  const fuzz::FuzzOptions& options = command.options;
  std::string out;
  const auto say = [&](const char* name, const std::string& value) {
    if (!value.empty()) out += text("{}--{} {}", out.empty() ? "" : " ", name, value);
  };
  say("program", command.go_raft.empty() ? options.program : "");
  say("go-raft", command.go_raft), say("part", command.part), say("as", options.release),
      say("preset", options.preset), say("bug", options.bugs), say("without", options.without);
  say("members", options.members == 0 ? "" : std::to_string(options.members));
  say("only", command.only), say("invariant", joined(command.invariants, " --invariant ")),
      say("violates", options.invariants.alone);
  say("budget", std::to_string(options.budget));
  return out;
}

// Tracks the results and progress of a fuzzing campaign.
//   invariant: seeds are reported in order, and none after the first find unless --all is given. The output therefore
//              does not depend on the number of workers or on which of them is faster.
class Fuzz {
 public:
  Fuzz(const FuzzCommand& command, const Seeds& seeds) : command_(command), seeds_(seeds) {
    if (command.coverage) coverage_ = coverage_of({});
  }

  void run() {
    const std::uint64_t workers = std::min<std::uint64_t>(
        command_.workers.value_or(std::min(platform::usable_cores(), kMaxWorkers)), seeds_.size());
    workers <= 1 ? alone() : with_workers(workers);
    if (!first_find_) return warn();
    if (shows_) err("\r");
    // A find is saved and shrunk even if Ctrl+C ended the seeds before it.
    const platform::Interrupt next_interrupt;
    print(finish_find(command_, first_find_->first, first_find_->second));
  }

  // The exit status.
  int end() const {
    if (shows_) err("\r");
    if (!error_.empty()) return stopped({Errc::Io, error_});
    sum_up();
    if (!times_.empty() || lost_ > 0) return kDoesNotHold;
    if (!tally_.ignored.empty()) {
      err(text("--violates ignored violations of {}.\n",
               joined({tally_.ignored.begin(), tally_.ignored.end()}, ", ")));
    }
    if (platform::Interrupt::came()) {
      err(text("Interrupted before all {} seeds were checked.\n", seeds_.size()));
      return kInconclusive;
    }
    if (seeds_.size() == 0) {
      err(text("Nothing was checked: shard {} of the seeds {} is empty.\n", command_.shard,
               command_.seeds));
      return kInconclusive;
    }
    for (const UnevaluatedInvariant& one : unevaluated())
      err(text("Not checked: {}.\n", one.sentence));
    return unevaluated().empty() ? kHolds : kInconclusive;
  }

 private:
  // A batch with neither outcomes nor trouble is still running.
  struct Batch {
    std::vector<std::uint64_t> seeds;
    std::vector<SeedOutcome> outcomes;
    std::string error;  // how its process failed
  };

  bool wants_more() const { return error_.empty() && (times_.empty() || command_.all); }
  bool goes_on() const { return wants_more() && !platform::Interrupt::came(); }

  std::vector<UnevaluatedInvariant> unevaluated() const {
    return unevaluated_invariants(command_, tally_);
  }

  OrderedJson summary_json() const {
    OrderedJson summary = {
        {"seeds", done_},          {"violations", times_.size()},
        {"steps", steps_},         {"seconds", seconds_json(took())},
        {"release", release()},    {"world", world_of(command_)},
        {"range", command_.seeds}, {"shard", command_.shard.empty() ? "1/1" : command_.shard}};
    // Either of these two makes a merged report incomplete.
    for (const UnevaluatedInvariant& one : unevaluated()) {
      if (done_ == 0) break;
      summary["unevaluated"].push_back(one.sentence);
      summary["unevaluated_names"].push_back(one.name);
    }
    if (platform::Interrupt::came()) summary["interrupted"] = true;
    if (!command_.go_raft.empty()) summary.update(go_raft_json(command_, go_raft_));
    if (!coverage_.empty()) summary["coverage"] = coverage_json(coverage_);
    return summary;
  }

  void alone() {
    for (; at_ < seeds_.size() && goes_on(); ++at_) {
      take(seeds_[at_],
           search_one_seed(command_, seeds_[at_], [this](std::uint64_t steps) { show(steps); }));
    }
  }

  // A process for each batch of seeds, several at a time.
  void with_workers(std::uint64_t workers) {
    platform::WorkerPool worker_pool;
    while (wants_batch() || worker_pool.size() > 0) {
      while (wants_batch() && worker_pool.size() < workers) {
        begin_batch(worker_pool, batch_size(workers));
      }
      // Workers are interrupted and not killed, so that they end their external nodes, and one that is shrinking
      // returns its shortest run so far.
      if (!goes_on()) worker_pool.interrupt();
      if (worker_pool.size() > 0) {
        if (const auto done = worker_pool.wait(kSignOfLife)) receive(*done);
      }
      take_finished_batches();
      if (wants_more()) show(0);
    }
  }

  // A Go Raft's seeds are slow, so its first batches are small and report soon. Each batch restarts the members.
  std::uint64_t batch_size(std::uint64_t workers) const {
    constexpr std::uint64_t kMaxGoRaftBatch = 24;
    const std::uint64_t preferred_size = command_.go_raft.empty()
                                             ? kStepsPerBatch / command_.options.budget
                                             : std::min(4 + at_ / workers, kMaxGoRaftBatch);
    return std::clamp<std::uint64_t>(preferred_size, 1, seeds_.size() / workers);
  }

  bool wants_batch() const {
    return at_ < seeds_.size() && goes_on() && !has_find_ahead_ &&
           batches_.size() < kMaxBatchesAhead;
  }

  void begin_batch(platform::WorkerPool& worker_pool, std::uint64_t size) {
    const std::size_t job = at_;
    Batch& batch = batches_[job];
    while (batch.seeds.size() < size && at_ < seeds_.size()) batch.seeds.push_back(seeds_[at_++]);
    if (!worker_pool.begin(job, [&] { return search_batch(command_, batch.seeds); })) {
      batch.error = "could not be started";
    }
  }

  void receive(const platform::WorkerPool::Done& done) {
    Batch& batch = batches_.at(done.job);
    auto outcomes = done.error.empty() ? outcomes_from(done.bytes) : std::nullopt;
    if (!outcomes) {
      batch.error = done.error.empty() ? "wrote an incomplete report" : done.error;
      return;
    }
    batch.outcomes = *std::move(outcomes);
    if (batch.outcomes.back().report.seconds && !command_.all) has_find_ahead_ = true;
  }

  void take_finished_batches() {
    for (; !batches_.empty(); batches_.erase(batches_.begin())) {
      const Batch& batch = batches_.begin()->second;
      if (batch.outcomes.empty() && batch.error.empty()) return;
      if (!batch.error.empty() && wants_more()) lose(batch);
      for (std::size_t i = 0; i < batch.outcomes.size() && wants_more(); ++i) {
        take(batch.seeds[i], batch.outcomes[i]);
      }
    }
  }

  void take(std::uint64_t seed, const SeedOutcome& outcome) {
    const SeedReport& report = outcome.report;
    ++done_;
    steps_ += report.steps;
    tally_.evaluated_own.insert(report.tally.evaluated_own.begin(),
                                report.tally.evaluated_own.end());
    tally_.ignored.insert(report.tally.ignored.begin(), report.tally.ignored.end());
    tally_.was_idle = tally_.was_idle || report.tally.was_idle;
    tally_.had_watch = tally_.had_watch || report.tally.had_watch;
    check(add_coverage(coverage_, outcome.coverage), "every seed counts the same conditions");
    go_raft_.add(report.go_raft);
    if (report.has_warning && !report.seconds && !warned_seed_) warned_seed_ = seed;
    if (report.seconds) times_.push_back(*report.seconds);
    if (report.seconds && !command_.all) {
      first_find_ = {seed, report};
    } else {
      print(report);
    }
  }

  // Further warnings mostly repeat the first.
  void warn() {
    if (!warned_seed_ || !error_.empty()) return;
    const auto warning = save_warning(command_, *warned_seed_);
    if (warning) {
      err(*warning);
    } else {
      error_ = warning.error().detail;
    }
  }

  void print(const SeedReport& report) {
    if (shows_) err("\r");
    out(report.text);
    error_ = report.error;
  }

  // The other workers' findings still count.
  void lose(const Batch& batch) {
    for (const std::uint64_t seed : batch.seeds) {
      ++lost_;
      err(
          text("{}seed {} gave no result: its worker process {}. To run only this seed: orrery "
               "fuzz --seeds {}\n",
               shows_ ? "\r" : "", seed, batch.error, seed));
    }
  }

  double took() const { return std::chrono::duration<double>(Clock::now() - began_).count(); }

  // The time left is a guess from the seeds so far.
  std::string time_left() const {
    if (done_ == 0 || done_ >= seeds_.size()) return "";
    const double each = took() / static_cast<double>(done_);
    const auto left = static_cast<std::int64_t>(each * static_cast<double>(seeds_.size() - done_));
    return left < 60 ? text(", {} s left", left + 1) : text(", {} min left", left / 60 + 1);
  }

  void show(std::uint64_t steps) const {
    if (!shows_) return;
    const double rate = static_cast<double>(steps_ + steps) / took();
    err(text("\r{} of {} seeds, {} violations, {:.0f} steps per second{}   ", done_, seeds_.size(),
             has_find_ahead_ ? 1 : times_.size(), rate, time_left()));
  }

  void sum_up() const {
    if (command_.json) return print_json(summary_json());
    const double seconds = took();
    if (command_.coverage) out(coverage_text(coverage_));
    std::string line =
        text("{} seeds, {} violations, {} steps in {:.1f} s, {:.0f} steps per second", done_,
             times_.size(), steps_, seconds, static_cast<double>(steps_) / std::max(seconds, 1e-9));
    if (!times_.empty()) {
      line += text("; time to find a violation: median {:.2f} s, 90th percentile {:.2f} s",
                   at_share(times_, 0.5), at_share(times_, 0.9));
    }
    out(line + "\n" + go_raft_reads(go_raft_));
    if (!command_.go_raft.empty() && times_.empty() && done_ > 0) {
      out(go_raft_passed(command_, go_raft_, seeds_[done_ - 1]));
    }
  }

  const FuzzCommand& command_;
  Seeds seeds_;
  std::uint64_t at_ = 0;  // the next one
  Clock::time_point began_ = Clock::now();
  bool shows_ = platform::is_terminal(platform::StandardStream::Err);
  std::uint64_t done_ = 0;
  std::uint64_t lost_ = 0;
  std::uint64_t steps_ = 0;
  std::vector<double> times_;  // to each violation. units: seconds
  std::string error_;
  std::optional<std::uint64_t> warned_seed_;
  fuzz::GoRaftTally go_raft_;
  CoverageReport coverage_;
  fuzz::InvariantTally tally_;
  std::map<std::size_t, Batch> batches_;  // not yet reported, by the place of their first seed
  bool has_find_ahead_ = false;           // in one of them, so that later seeds are not needed
  std::optional<std::pair<std::uint64_t, SeedReport>> first_find_;  // with its seed; without --all
};

int merge(const FuzzCommand& command) {
  const auto merged = merge_fuzz_reports(command.merge);
  if (!merged) return stopped(merged.error());
  if (command.coverage && merged->coverage.empty()) {
    return stopped(
        {Errc::InvalidArgument,
         "--coverage: the reports have no coverage data; run each shard with --coverage --json"});
  }
  for (const ReportedFind& find : merged->violations) out(find.line + "\n");
  for (const std::string& remark : merged->remarks) err(remark + "\n");
  const std::vector<FindGroup> groups = group_finds(merged->violations);
  if (command.json) {
    OrderedJson summary = {{"seeds", merged->seeds},
                           {"violations", merged->violations.size()},
                           {"steps", merged->steps},
                           {"seconds", seconds_json(merged->seconds)},
                           {"groups", groups_json(groups)}};
    if (!merged->coverage.empty()) summary["coverage"] = coverage_json(merged->coverage);
    print_json(summary);
  } else {
    out(groups_text(groups));
    if (!merged->coverage.empty()) out(coverage_text(merged->coverage));
    out(text("{} seeds, {} violations, {} steps, {:.1f} s summed over all reports\n", merged->seeds,
             merged->violations.size(), merged->steps, merged->seconds));
  }
  if (!merged->violations.empty()) return kDoesNotHold;
  return merged->remarks.empty() ? kHolds : kInconclusive;
}

// Validates and interprets the command's options.
Result<void> validate_options(FuzzCommand& command) {
  // Long runs find little in student programs, whose bugs show up around elections.
  constexpr std::uint64_t kOfPrograms = 600;
  const bool is_default_budget = command.options.budget == fuzz::FuzzOptions().budget;
  if (!command.options.program.empty() && is_default_budget) {
    command.options.budget = command.go_raft.empty() ? kOfPrograms : 1;  // 1 is one scenario
  }
  if (command.options.budget == 0) {
    return fail(Errc::InvalidArgument, "--budget 0: expected at least 1 step per seed");
  }
  if (command.workers && (*command.workers == 0 || *command.workers > kMaxWorkers)) {
    return fail(Errc::InvalidArgument, text("--workers {}: expected a number from 1 to {}",
                                            *command.workers, kMaxWorkers));
  }
  if (!command.only.empty()) {
    const auto only = fuzz::parse_features(command.only);
    if (!only) return fail(only.error());
    command.options.only = *only;
  }
  for (const std::string& invariant_text : command.invariants) {
    auto invariant = script::parse_invariant(invariant_text);
    if (!invariant)
      return fail(Errc::InvalidArgument, text("--invariant: {}", invariant.error().detail));
    command.options.invariants.own.push_back(*std::move(invariant));
  }
  const std::string& alone = command.options.invariants.alone;
  if (!alone.empty() && find_invariant(alone) == nullptr) {
    return fail(Errc::InvalidArgument, text("--violates {}: expected the name of an invariant from "
                                            "docs/reference/invariants.md, such as StateEq",
                                            alone));
  }
  const auto config = fuzz::config_of(command.options, 1);
  return config ? Result<void>() : fail(config.error());
}

}  // namespace

int fuzz_seeds(const FuzzCommand& requested) {
  FuzzCommand command = requested;
  if (!command.merge.empty()) return merge(command);
  if (!command.script.empty()) return fuzz_script(command);
  for (const char* name : {"--goal", "--faults", "--expected", "--finds"}) {
    if (std::ranges::count(command.given, name) == 0) continue;
    return stopped(
        {Errc::InvalidArgument,
         text("{} needs a script, as in `orrery fuzz my.crank --goal stale-read`", name)});
  }
  notice_if_unoptimized();
  if (const auto chosen = choose_go_raft(command); !chosen) return stopped(chosen.error());
  if (const auto writable = platform::check_output_folder(command.save); !writable)
    return stopped(writable.error());
  if (command.coverage && !(command.client.empty() && command.options.program.empty())) {
    return stopped({Errc::InvalidArgument,
                    "--coverage measures branch coverage of Orrery's own etcd implementation "
                    "during ordinary fuzzing, so it cannot be used with --program or --client"});
  }
  if (!command.client.empty()) return with_ignored_options(command, fuzz_with_client(command));
  command.nodes = {};
  command.options.invariants.programs = command.nodes.programs();
  auto seeds = seeds_of(command.seeds);
  if (!seeds) return stopped(seeds.error());
  const auto shard = parse_shard(command.shard.empty() ? "1/1" : command.shard);
  if (!shard) return stopped(shard.error());
  const auto read = validate_options(command);
  if (!read) return stopped(read.error());
  if (shard->no > seeds->size()) {
    *seeds = {.first = 1, .last = 0};
  } else {
    seeds->first += shard->no - 1;
  }
  seeds->stride = shard->of;
  if (const auto built = build_go_raft(command); !built) return stopped(built.error());
  course::remember_own_program(command.options.program);
  // Ctrl+C or SIGTERM ends the campaign, and the findings so far are reported.
  const platform::DeferredHangup hangup(platform::DeferredHangup::SecondSignal::IsIgnored);
  const platform::Interrupt interrupt;
  Fuzz fuzz(command, *seeds);
  fuzz.run();
  return with_ignored_options(command, fuzz.end());
}

}  // namespace orrery::cli
