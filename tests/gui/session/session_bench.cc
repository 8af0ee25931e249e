// Measures how long the controller takes to save and to open a run with 20 branches and 100,000 steps, and to map the
// outcomes of a scenario.
#include <deque>
#include <functional>
#include <string>

#include <benchmark/benchmark.h>

#include "base/allocator.h"
#include "base/assert.h"
#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/scenario_panels.h"
#include "platform/temp_directory.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kBenchBranches = 20;
constexpr std::size_t kBenchSteps = 100'000;

class BenchController : public Controller {
 public:
  BenchController() : Controller({}) {}

  void must(const std::string& line) { check(execute(line), "the benchmark's command succeeds"); }
  // A front end does this work in slices, after it has shown the run.
  void run_deferred() {
    for (; !deferred_.empty(); deferred_.pop_front()) deferred_.front()();
  }

 private:
  void print(LineKind /*kind*/, const std::string& /*words*/) override {}
  void notify(Change /*change*/) override {}
  void defer(std::function<void()> task) override { deferred_.push_back(std::move(task)); }
  void report_progress(std::uint64_t /*done*/, std::uint64_t /*all*/) override {}
  Result<std::string> listen(const script::Listen& /*command*/,
                             script::Interpreter& /*run*/) override {
    return fail(Errc::Unsupported, "the benchmark does not listen");
  }

  std::deque<std::function<void()>> deferred_;
};

// Each branch forks from the end of the one before, so the last has nearly every step. That is the slowest shape,
// because opening checks the invariants along the current branch.
void grow_branches(BenchController& on) {
  on.files().explore();
  for (std::size_t branch = 1; branch <= kBenchBranches; ++branch) {
    if (branch > 1) on.must("back 300");
    while (script::total_steps(on.timeline()) < branch * kBenchSteps / kBenchBranches) {
      on.must(text("repeat 5 put /registry/pods/default/web-{}-% {}", branch, on.position()));
    }
    on.must(text("mark m{}", branch));
  }
  on.must("pin n1.commit");
  on.must("break n1.term > 5");
}

void count_run(benchmark::State& state, const Controller& on) {
  state.counters["branches"] = static_cast<double>(on.branches().size());
  state.counters["steps"] = static_cast<double>(script::total_steps(on.timeline()));
  state.counters["position"] = static_cast<double>(on.position());
}

void save_run(benchmark::State& state) {
  const platform::TempDirectory scratch;
  BenchController on;
  grow_branches(on);
  for ([[maybe_unused]] auto turn : state) on.must("save " + scratch.folder() + "/a.orrery");
  count_run(state, on);
}

// The run is usable once it is open. With `summarizes`, this also waits for all of the timeline's markers.
void open_run(benchmark::State& state, bool summarizes) {
  const platform::TempDirectory scratch;
  const std::string file = scratch.folder() + "/a.orrery";
  BenchController saved;
  grow_branches(saved);
  saved.must("save " + file);
  for ([[maybe_unused]] auto turn : state) {
    BenchController on;
    check(on.files().open({file}).has_value(), "the saved run opens");
    benchmark::DoNotOptimize(on.checks().size());
    if (summarizes) on.run_deferred();
    if (summarizes) on.advance_checks(SIZE_MAX);
    check(on.world().digest() == saved.world().digest(), "it opens at the saved step");
    count_run(state, on);
  }
}

void finish_panels(BenchController& on) {
  while (on.scenario_panels().has_work()) on.scenario_panels().advance();
}

// For its memory: run it alone, under `/usr/bin/time -v`.
void map_long_scenario(benchmark::State& state) {
  BenchController on;
  on.must("settle");
  for (int line = 2; line < 200; ++line)
    on.must(line % 2 == 0 ? text("put k{} v", line) : "run 100ms");
  for (const auto& iteration : state) {
    benchmark::DoNotOptimize(&iteration);
    on.scenario_panels().apply("outcomes open");
    finish_panels(on);
  }
}

enum class MapWork : std::uint8_t { FirstBands, WholeSheet, DragMove };

void map_put(benchmark::State& state, MapWork work) {
  for (const auto& iteration : state) {
    benchmark::DoNotOptimize(&iteration);
    state.PauseTiming();
    BenchController on;
    for (const char* line : {"settle", "put a 1", "run 3s", "get a"}) on.must(line);
    ScenarioPanels& panels = on.scenario_panels();
    panels.apply("scenario line 3");
    if (work != MapWork::DragMove) state.ResumeTiming();
    panels.apply("outcomes open");
    panels.advance();
    while (work == MapWork::WholeSheet &&
           panels.map_model().coverage.find(" of ") != std::string::npos)
      panels.advance();
    if (work != MapWork::DragMove) continue;
    panels.apply("outcomes try 0 10");
    state.ResumeTiming();
    panels.apply("outcomes later");
  }
}

// Whether no row has an untried stretch of more than an eighth of its width.
bool is_filled_coarsely(const ScenarioPanels& panels) {
  const auto is_wide_gap = [&](const outcomes::Band& band) {
    return band.outcome.verdict == outcomes::CellVerdict::Untried &&
           (band.last - band.first + 1) * 8 > panels.map_model().moments.size();
  };
  return std::ranges::none_of(panels.map_model().rows, [&](const outcomes::MapRow& row) {
    return std::ranges::any_of(row.bands, is_wide_gap);
  });
}

// The arguments are the numbers of members and of keep-alives.
void map_coarsely(benchmark::State& state) {
  BenchController on;
  on.must(text("cluster {}", state.range(0)));
  on.must("settle");
  for (std::int64_t no = 1; no <= state.range(1); ++no) {
    on.must("lease grant 6");
    on.must(text("lease keep-alive L{} &", no));
  }
  on.must("put a 1");
  ScenarioPanels& panels = on.scenario_panels();
  for ([[maybe_unused]] auto turn : state) {
    panels.apply("outcomes open");
    panels.advance();
    while (!is_filled_coarsely(panels)) panels.advance();
  }
  check(!panels.map_model().rows.empty(), "the map has rows");
  state.SetLabel(panels.map_model().subject + ": " + panels.map_model().coverage);
}

BENCHMARK(map_coarsely)
    ->Args({3, 0})
    ->Args({9, 0})
    ->Args({3, 20})
    ->Unit(benchmark::kMillisecond)
    ->Iterations(1);
BENCHMARK_CAPTURE(map_put, first_bands, MapWork::FirstBands)
    ->Unit(benchmark::kMillisecond)
    ->Iterations(3);
BENCHMARK_CAPTURE(map_put, whole_sheet, MapWork::WholeSheet)
    ->Unit(benchmark::kMillisecond)
    ->Iterations(3);
BENCHMARK_CAPTURE(map_put, drag_move, MapWork::DragMove)
    ->Unit(benchmark::kMillisecond)
    ->Iterations(3);
BENCHMARK(map_long_scenario)->Unit(benchmark::kMillisecond)->Iterations(1);
BENCHMARK(save_run)->Unit(benchmark::kMillisecond)->Iterations(1);
BENCHMARK_CAPTURE(open_run, until_usable, false)->Unit(benchmark::kMillisecond)->Iterations(1);
BENCHMARK_CAPTURE(open_run, with_all_markers, true)->Unit(benchmark::kMillisecond)->Iterations(1);

}  // namespace
}  // namespace orrery::gui

int main(int argc, char** argv) {
  orrery::ask_for_large_pages();
  benchmark::Initialize(&argc, argv);
  if (benchmark::ReportUnrecognizedArguments(argc, argv)) return 2;
  benchmark::RunSpecifiedBenchmarks();
  benchmark::Shutdown();
  return 0;
}
