// Benchmarks the Source layout: opening a step, a line step, a huge step, and Continue with a line breakpoint.
#include <algorithm>
#include <ctime>
#include <string>
#include <vector>

#include <benchmark/benchmark.h>

#include "base/text.h"
#include "debugger/source/source_lookup.h"
#include "gui/scene/source/source_workspace.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"

namespace orrery::scene {
namespace {

void play(script::Interpreter& console, const std::string& lines) {
  const auto read = script::read_script("", lines);
  for (const script::ScriptBlock& block : read.value().blocks) {
    for (const script::Command& command : block.commands) console.execute(command);
  }
}

void draw_panels(SourceWorkspace& source, const script::Interpreter& run) {
  for (const char* panel : {"stack", "source", "variables", "goroutines"}) {
    benchmark::DoNotOptimize(source.draw(
        panel, run, 0,
        {.now = run.world(),
         .before = run.world(),
         .viewport_size = {850, panel == std::string_view("goroutines") ? 80.0 : 600.0}}));
  }
}

template <class Work>
double cpu_millis(const Work& work) {
  const std::clock_t start = std::clock();
  work();
  return 1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
}

double percentile_95(std::vector<double> times) {
  std::ranges::sort(times);
  return times[times.size() * 95 / 100];
}

// Each of 300 steps of some writes is opened, and then entered for five lines.
void BM_SourceSteps(benchmark::State& state, const char* load) {
  script::Interpreter console;
  play(console, text("cluster 3\nsettle\n{}\nsettle\n", load));
  SourceWorkspace source;
  for (draw_panels(source, console); source.is_counting();) draw_panels(source, console);
  std::vector<double> opens;
  std::vector<double> lines;
  while (state.KeepRunning()) {
    for (int step = 0; step < 300; ++step) {
      play(console, step % 60 == 0 ? "put /registry/pods/web-0 v &" : "step");
      opens.push_back(cpu_millis([&] { draw_panels(source, console); }));
      for (int line = 0; line < 5; ++line) {
        lines.push_back(cpu_millis([&] {
          play(console, source.apply("source", "line into", console, 0));
          draw_panels(source, console);
        }));
      }
    }
  }
  state.counters["open_p95_ms"] = percentile_95(opens);
  state.counters["line_p95_ms"] = percentile_95(lines);
}
BENCHMARK_CAPTURE(BM_SourceSteps, small, "put a 1")->Iterations(1);
BENCHMARK_CAPTURE(BM_SourceSteps, large, "workload --keys 2000 --watchers 300")->Iterations(1);

// Follows puts, with three line steps at each stop. Then a handler waits while 10,000 other steps run.
void BM_SourceFollow(benchmark::State& state, const char* load) {
  script::Interpreter console;
  play(console, text("cluster 3\nsettle\n{}\nsettle\n", load));
  SourceWorkspace source;
  const auto catch_up = [&] {
    for (draw_panels(source, console); source.is_counting();) draw_panels(source, console);
  };
  const auto press = [&](const char* action) {
    return cpu_millis([&] {
      play(console, source.apply("source", action, console, 0));
      draw_panels(source, console);
    });
  };
  std::vector<double> presses;
  while (state.KeepRunning()) {
    for (int put = 0; put < 5; ++put) {
      play(console, "continue within 1ms\nput /registry/pods/web-0 v &");
      catch_up();
      for (int stop = 0; stop < 17; ++stop) {
        for (const char* action : {"line follow", "line out", "line into", "line over"})
          presses.push_back(press(action));
      }
    }
    play(console, "continue within 1s\nhold n1 apply\nput a 1 --endpoints n1 &\nrun 10ms");
    const std::size_t start = console.timeline().position();
    while (console.timeline().position() < start + 10'000)
      play(console, "put /registry/pods/web-0 v --endpoints n2");
    play(console, text("release n1 apply\nsettle\njump {}", start));
    catch_up();
    press(text("goroutine 1 {} 0", static_cast<int>(server::LaneKind::Apply)).c_str());
    state.counters["hop_ms"] = press("line over");
    state.counters["hop_steps"] = static_cast<double>(console.timeline().position() - start);
  }
  state.counters["press_p95_ms"] = percentile_95(presses);
}
BENCHMARK_CAPTURE(BM_SourceFollow, small, "put a 1")->Iterations(1);
BENCHMARK_CAPTURE(BM_SourceFollow, large, "workload --keys 2000 --watchers 300")->Iterations(1);

void BM_SourceHugeStep(benchmark::State& state) {
  script::Interpreter console;
  play(console, "cluster 1\nsettle\nrepeat 100000 put k% v\nsettle\ncrash n1\nrestart n1\n");
  while (state.KeepRunning()) {
    SourceWorkspace source;
    state.counters["open_ms"] = cpu_millis([&] { draw_panels(source, console); });
  }
  state.counters["revision"] =
      static_cast<double>(console.world().member(1).running().store.current_revision());
}
BENCHMARK(BM_SourceHugeStep)->Iterations(1);

// The breakpoint is on a line of a busy file that these steps do not reach.
void BM_SourceContinue(benchmark::State& state) {
  const auto time_of = [](const char* breakpoint) {
    script::Interpreter console;
    play(console, text("cluster 3\nsettle\nworkload --keys 200 --watchers 50\n{}\n", breakpoint));
    const std::size_t start = console.timeline().position();
    const double millis = cpu_millis([&] { play(console, "continue within 100s"); });
    return static_cast<double>(console.timeline().position() - start) / millis * 1000;
  };
  const unsigned line = debugger::find_place("ask_for_merge").value().line;
  while (state.KeepRunning()) {
    state.counters["steps_per_s"] = time_of("");
    state.counters["with_breakpoint"] = time_of(text("break raft_lane.cc:{}", line).c_str());
  }
}
BENCHMARK(BM_SourceContinue)->Iterations(1);

}  // namespace
}  // namespace orrery::scene
