// Plays a random run with faults for check.py, which compares the probes' recordings with gcov and gdb.
//
//   line_driver outline ROOT PATH...             prints the functions and statements of each file
//   line_driver record SEED LENGTH               prints the recording of each step with a new line, and of a few more
//   line_driver count SEED LENGTH FOLDER STEP... writes gcov's counters for each of these steps to FOLDER/STEP
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <map>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include "base/probes/recording.h"
#include "debugger/code_outline/outline.h"
#include "tests/sim/random_run.h"

#ifdef ORRERY_HAS_GCOV
extern "C" {
#include <gcov.h>
}
#else
#include "debugger/lines/line_variables.h"
#endif

namespace orrery::line_driver {
namespace {

// With guards, as the debugger performs a step.
Result<void> perform_with_guards(sim::World& world, const sim::Action& action) {
  std::vector<GuardRecord> guards;
  return world.perform_guarded(action, &guards, nullptr);
}

// The build with counters is spared the libraries above the simulator.
#ifndef ORRERY_HAS_GCOV
void print_outline(const std::string& root, const std::string& path) {
  std::ostringstream source;
  source << std::ifstream(root + "/" + path).rdbuf();
  const code_outline::Outline outline = code_outline::outline_of(path, source.str());
  for (const code_outline::FunctionOutline& one : outline.functions) {
    std::cout << "function " << path << ' ' << one.first_line << ' ' << one.brace_line << ' '
              << one.last_line << ' ' << one.is_lambda << ' ' << static_cast<int>(one.probes)
              << '\n';
  }
  for (const code_outline::StatementOutline& one : outline.statements) {
    std::cout << "statement " << path << ' ' << one.first_line << ' ' << one.head_line << ' '
              << one.scope_line << ' ' << static_cast<int>(one.kind) << '\n';
  }
}

// One number in the value, chosen by `draw`, as "shown raft.log.committed 5". gdb cannot follow the keys of a map.
std::string shown_line(const debugger::ShownValue& value, const std::string& path,
                       std::uint64_t draw) {
  using Shape = probes::ValueCopy::Shape;
  if (value.is_unknown()) return "shown " + path + " unknown\n";
  if (value.recorded->shape <= Shape::Enum)
    return "shown " + path + " " + std::to_string(value.recorded->number) + "\n";
  if (value.parts.empty() || value.has_keys) return {};
  const debugger::ShownValue& part = value.parts[draw % value.parts.size()];
  return shown_line(part, path + "." + part.name, mix(draw));
}

bool follows_call_or_loop(const debugger::LineTrace& trace, const debugger::TracedCall& call,
                          std::size_t i) {
  if (call.stops[i + 1] > call.stops[i] + 1) return true;
  return std::ranges::any_of(call.file->outline().statements,
                             [&](const code_outline::StatementOutline& one) {
                               const unsigned previous = trace.stops()[call.stops[i - 1]].line;
                               return one.kind == code_outline::StatementOutline::Kind::Loop &&
                                      one.first_line <= previous && previous <= one.last_line &&
                                      one.last_line < trace.stops()[call.stops[i]].line;
                             });
}

using SeenLines = std::set<std::pair<std::string_view, unsigned>>;
// By the number of statements that have begun before.
using ShownLines = std::map<std::ptrdiff_t, std::string>;

// What Variables shows after a few lines that are not in `seen` yet.
ShownLines shown_in_step(const sim::World& before, const sim::Action& action,
                         const sim::World& after, SeenLines& seen) {
  constexpr std::size_t kMaxStops = 8;
  const debugger::LineTrace trace(debugger::trace_step(before, action, debugger::kLinesAndValues),
                                  nullptr);
  if (trace.recording().calls_left_out > 0) return {};
  debugger::ValueNamer names(before, after, trace.step().member);
  debugger::LineVariables variables(before, action, trace, names);
  ShownLines out;
  for (const debugger::TracedCall& call : trace.calls()) {
    for (std::size_t i = 1; i + 1 < call.stops.size() && out.size() < kMaxStops; ++i) {
      const debugger::LineStop& stop = trace.stops()[call.stops[i]];
      if (!follows_call_or_loop(trace, call, i) ||
          !seen.emplace(call.file->path(), stop.line).second)
        continue;
      std::string& lines = out[std::ranges::count_if(
          std::span(trace.recording().events).first(stop.end), &probes::ProbeEvent::begins_line)];
      for (const debugger::ShownValue& one : variables.after(call.stops[i]))
        lines += shown_line(one, one.name, mix(stop.end + lines.size()));
    }
  }
  return out;
}

void print_recording(const probes::Recording& recording, ShownLines shown) {
  std::ptrdiff_t statements = 0;
  using Kind = probes::ProbeEvent::Kind;
  using Shape = probes::ValueCopy::Shape;
  for (const probes::ProbeEvent& event : recording.events) {
    if (event.begins_line()) std::cout << shown[statements++];
    if (event.kind == Kind::Enter) {
      std::cout << "enter " << recording.calls[event.call].file << ' ' << event.detail << '\n';
    } else if (event.begins_line()) {
      std::cout << (event.kind == Kind::Round ? "round " : "line ") << event.detail << '\n';
    } else if (event.kind == Kind::Leave) {
      std::cout << "leave\n";
    } else if (event.kind == Kind::Local || event.kind == Kind::Change) {
      const probes::ValueCopy& value = recording.values[event.detail];
      if (value.shape >= Shape::Bool && value.shape <= Shape::Enum)
        std::cout << "value " << value.name << ' ' << value.number << '\n';
    }
  }
}

void record(sim::testing::RandomRun& run, int length) {
  constexpr int kEvery = 100;
  SeenLines seen;
  SeenLines shown;
  int step = 0;
  run.set_performer([&](sim::World& world, const sim::Action& action) {
    const sim::World before = world;
    probes::Recording recording;
    Result<void> done = [&] {
      const probes::Recorder recorder(recording, {.has_values = true});
      return perform_with_guards(world, action);
    }();
    const std::size_t known = seen.size();
    for (const probes::ProbeEvent& event : recording.events) {
      if (event.begins_line()) seen.emplace(recording.calls[event.call].file, event.detail);
    }
    if (++step % kEvery == 0 || seen.size() > known) {
      std::cout << "step " << step << ' ' << sim::to_text(action) << '\n';
      print_recording(recording, shown_in_step(before, action, world, shown));
    }
    return done;
  });
  run.play(length);
}
#endif

// gdb stops in these two.
[[gnu::noinline]] void begin_counted_step([[maybe_unused]] int step) {
#ifdef ORRERY_HAS_GCOV
  __gcov_reset();
#endif
}

[[gnu::noinline]] void end_counted_step(const std::string& folder) {
  setenv("GCOV_PREFIX", folder.c_str(), 1);
#ifdef ORRERY_HAS_GCOV
  __gcov_dump();
#endif
}

void count(sim::testing::RandomRun& run, int length, const std::string& folder,
           std::set<int> steps) {
  int step = 0;
  run.set_performer([&](sim::World& world, const sim::Action& action) {
    if (steps.erase(++step) == 0) return perform_with_guards(world, action);
    begin_counted_step(step);
    Result<void> done = perform_with_guards(world, action);
    end_counted_step(folder + "/" + std::to_string(step));
    if (steps.empty()) std::_Exit(0);
    return done;
  });
  run.play(length);
}

int run_command(const std::vector<std::string>& words) {
  if (words.size() < 3) return 2;
#ifndef ORRERY_HAS_GCOV
  if (words[0] == "outline") {
    for (const std::string& path : std::span(words).subspan(2)) print_outline(words[1], path);
    return 0;
  }
  if (words[0] == "record") {
    sim::testing::RandomRun run(std::stoull(words[1]));
    record(run, std::stoi(words[2]));
    return 0;
  }
#endif
  if (words[0] != "count" || words.size() < 5) return 2;
  std::set<int> steps;
  for (const std::string& step : std::span(words).subspan(4)) steps.insert(std::stoi(step));
  sim::testing::RandomRun run(std::stoull(words[1]));
  count(run, std::stoi(words[2]), words[3], std::move(steps));
  return 1;  // the run ended before the last step
}

}  // namespace
}  // namespace orrery::line_driver

int main(int count, char** words) {
  return orrery::line_driver::run_command({words + 1, words + count});
}
