// Benchmarks Why?: the time to its first sentence, and the time until its causes and remedies are tested.
#include <fstream>
#include <sstream>
#include <string>

#include <benchmark/benchmark.h>

#include "base/text.h"
#include "script/console/debugger/question_reading.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"
#include "source_dir.h"
#include "why/why_job.h"

namespace orrery::explain {
namespace {

void play(script::Interpreter& console, const std::string& lines) {
  const auto read = script::read_script("", lines);
  for (const script::ScriptBlock& block : read.value().blocks) {
    for (const script::Command& command : block.commands) console.execute(command);
  }
}

std::string museum_script(const std::string& name) {
  std::stringstream out;
  out << std::ifstream(ORRERY_SOURCE_DIR "/labs/museum/" + name + ".crank").rdbuf();
  return out.str();
}

// About 50,000 steps with 18 harmless faults, and then the three with which etcd #13766 loses a write.
std::string long_script() {
  std::string out =
      "cluster 3 --bug ci_hook_uses_applying_entry --seed 2\nuntil leader != none within 5s\n";
  for (int round = 0; round < 9; ++round) {
    const std::string puts = text("repeat 40 put k{}-% v --endpoints=n1\n", round);
    out += text("crash n2\n{0}restart n2\nrun 1s\ncut n1->n2\nrun 300ms\nheal\n{0}run 1s\n", puts);
  }
  return out +
         "settle\nhold n3 commit\nput a 1\nsettle\nhold n3 apply\nput b 1\nrun 5ms\n"
         "perform run n3 apply\nrepeat 5 fire n3 commit\ncrash n3\n"
         "release\nrestart n3\nsettle\nput c 1\nsettle\n";
}

void measure_why(benchmark::State& state, const std::string& lines, bool tests_causes) {
  script::Interpreter console;
  play(console, lines);
  const sim::Timeline& run = console.timeline();
  // The window has checked the run for its banner before the user can ask about a violation.
  const script::Finding first = console.report(false).steps[0];
  WhyAnswer answer;
  for (auto _ : state) {
    WhyJob job(run, ask_about_known_violation(run, first.position, first.what));
    while (tests_causes && !job.is_done()) job.advance(2'000);
    answer = job.answer();
  }
  if (tests_causes && answer.bug.empty()) state.SkipWithError("the faulty line was not found");
  state.counters["steps"] = static_cast<double>(run.position());
  state.counters["replays"] = static_cast<double>(answer.replays);
}

void BM_WhyFirstSentence(benchmark::State& state, const std::string& lines) {
  measure_why(state, lines, false);
}
BENCHMARK_CAPTURE(BM_WhyFirstSentence, 19179, museum_script("A1-lost-delete"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(BM_WhyFirstSentence, long_run, long_script())->Unit(benchmark::kMillisecond);

void BM_WhyTestedCauses(benchmark::State& state, const std::string& lines) {
  measure_why(state, lines, true);
}
BENCHMARK_CAPTURE(BM_WhyTestedCauses, 19179, museum_script("A1-lost-delete"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(BM_WhyTestedCauses, 11651, museum_script("A2-three-years"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(BM_WhyTestedCauses, long_run, long_script())->Unit(benchmark::kMillisecond);

// Each has about 5,000 steps. Neither election timeout helps in the first, and both only postpone the second.
constexpr const char* kDeposedLeader =
    "cluster 3 --as v3.4\nsettle election\nrepeat 20 put k% v\npartition n2\nrun 26s\nheal\n"
    "until leader != none and leader.term > 2 within 10s\n";
constexpr const char* kFrozenLeader =
    "cluster 3 --as v3.4\nsettle election\nrun 25s\nfreeze n3\nrun 3s\n";
constexpr const char* kLostLease =
    "cluster 3\nsettle election\nlease grant 5\nlease keep-alive L1 --client=c2 &\nrun 8s\n"
    "partition c2\nrun 17s\nheal\nrun 1s\n";

void measure_remedies(benchmark::State& state, const char* lines, const char* words, bool replays) {
  script::Interpreter console;
  play(console, lines);
  const sim::Timeline& run = console.timeline();
  WhyAnswer answer;
  for (auto _ : state) {
    WhyJob job(run, ask_why(run, parse_topic(script::indexed_run(console), words).value()).value());
    while (replays && !job.is_done()) job.advance(2'000);
    answer = job.answer();
  }
  if (replays && answer.remedies.empty()) state.SkipWithError("no remedy was tried");
  state.counters["steps"] = static_cast<double>(run.position());
  state.counters["replays"] = static_cast<double>(answer.replays);
}

void BM_WhyBeforeRemedies(benchmark::State& state, const char* lines, const char* words) {
  measure_remedies(state, lines, words, false);
}
BENCHMARK_CAPTURE(BM_WhyBeforeRemedies, deposed_leader, kDeposedLeader, "leader")
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(BM_WhyBeforeRemedies, lost_lease, kLostLease, "L1")
    ->Unit(benchmark::kMillisecond);

void BM_WhyInWords(benchmark::State& state, const char* lines, const char* words) {
  script::Interpreter console;
  play(console, lines);
  for (auto _ : state) {
    const Readings readings = script::read_question(console, words).value();
    benchmark::DoNotOptimize(ask_why(console.timeline(), readings.all.at(0).topic));
  }
  state.counters["steps"] = static_cast<double>(console.timeline().position());
}
BENCHMARK_CAPTURE(BM_WhyInWords, deposed_leader, kDeposedLeader, "why did we lose the leader")
    ->Unit(benchmark::kMillisecond);

void BM_WhyRemedies(benchmark::State& state, const char* lines, const char* words) {
  measure_remedies(state, lines, words, true);
}
BENCHMARK_CAPTURE(BM_WhyRemedies, deposed_leader, kDeposedLeader, "leader")
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(BM_WhyRemedies, frozen_leader, kFrozenLeader, "leader")
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(BM_WhyRemedies, lost_lease, kLostLease, "L1")->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace orrery::explain
