// docs/figures/runs.tsv says which shipped script runs each function, for "See it run" on the site's source pages. Its
// columns are a script, a source file and functions. ORRERY_REWRITE=1 searches the scripts and writes it again.
#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <regex>
#include <set>

#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/lines/step_trace.h"
#include "debugger/source/source_lookup.h"
#include "gui/session/figure/figure.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::gui {
namespace {

using FunctionName = std::pair<std::string, std::string>;  // a file and a function
using FunctionSet = std::set<FunctionName>;

constexpr const char* kRunsFile = ORRERY_SOURCE_DIR "/docs/figures/runs.tsv";
constexpr std::size_t kLongestShippedRun = 6'000;  // steps

FunctionSet functions_with_probes() {
  FunctionSet out;
  for (const debugger::EmbeddedSource& source : debugger::embedded_sources()) {
    if (!source.has_probes) continue;
    const debugger::SourceFile& file = *debugger::source_file(source.path);
    for (const debugger::SourceFunction& function : file.functions()) {
      if (file.site_at(function.first_line)) out.emplace(file.path(), function.name);
    }
  }
  return out;
}

FunctionSet functions_run_by(const std::string& script) {
  FigureRun run;
  if (!run.execute({"runs.figure", 1, text("include {}/{}", ORRERY_SOURCE_DIR, script)})) return {};
  const sim::Timeline& timeline = run.timeline();
  if (timeline.position() > kLongestShippedRun) return {};
  std::set<std::pair<const char*, unsigned>> headings;
  sim::World world = sim::Timeline(timeline).world_at(0);
  for (std::size_t at = 1; at <= timeline.position(); ++at) {
    probes::Recording recording;
    const probes::Recorder recorder(recording, debugger::kLinesOnly);
    if (!world.perform(timeline.action_before(at))) break;
    for (const probes::RecordedCall& call : recording.calls) headings.emplace(call.file, call.line);
  }
  FunctionSet out;
  for (const auto& [path, line] : headings) {
    const debugger::SourceFile* file = debugger::source_file(path);
    if (const auto* function = file == nullptr ? nullptr : file->function_at(line))
      out.emplace(path, function->name);
  }
  return out;
}

// A browser cannot play a script that uses files or programs, and a search takes too long.
std::map<std::string, FunctionSet> candidate_runs() {
  const std::regex unfit(
      R"((^|\n)(quietly )?(load|open|save|eject|listen|include|find|futures|why|without|)"
      R"(workload|task|snapshot (status|restore))\b|--program|--go-raft)");
  std::map<std::string, FunctionSet> out;
  for (const char* folder : {"core/debugger/script/rule_catalog/counterexamples", "labs/museum",
                             "labs/questions", "tests/golden"}) {
    for (const std::string& name : platform::names_in(text("{}/{}", ORRERY_SOURCE_DIR, folder))) {
      const std::string script = text("{}/{}", folder, name);
      if (!name.ends_with(".crank")) continue;
      if (!std::regex_search(*platform::read_file(ORRERY_SOURCE_DIR "/" + script), unfit))
        out[script] = functions_run_by(script);
    }
  }
  return out;
}

// Takes the script that adds the most functions, until none adds any.
std::string table_of_runs() {
  std::map<std::string, FunctionSet> runs = candidate_runs();
  std::string out;
  while (true) {
    const auto best =
        std::ranges::max_element(runs, {}, [](const auto& one) { return one.second.size(); });
    if (best->second.empty()) return out;
    const FunctionSet taken = best->second;
    std::map<std::string, std::string> by_file;
    for (const auto& [file, function] : taken) by_file[file] += "\t" + function;
    for (const auto& [file, functions] : by_file)
      out += text("{}\t{}{}\n", best->first, file, functions);
    for (auto& [script, functions] : runs)
      std::erase_if(functions, [&](const FunctionName& one) { return taken.contains(one); });
  }
}

TEST(ShippedRuns, ShowMostFunctionsRunning) {
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    ASSERT_TRUE(platform::write_file(kRunsFile, table_of_runs()));
  }
  const FunctionSet all = functions_with_probes();
  const std::string table = platform::read_file(kRunsFile).value_or("");
  std::map<std::string_view, FunctionSet> played;
  std::size_t shown = 0;
  for (const std::string_view line : lines_in(table)) {
    const std::vector<std::string_view> fields = split_fields(line, "\t");
    if (fields.empty()) continue;
    if (!played.contains(fields[0])) played[fields[0]] = functions_run_by(std::string(fields[0]));
    for (const std::string_view function : std::span(fields).subspan(2)) {
      const FunctionName name(fields[1], function);
      if (all.contains(name) && played[fields[0]].contains(name)) ++shown;
    }
  }
  std::cout << shown << " of " << all.size() << " functions, in " << played.size() << " runs\n";
  EXPECT_GE(shown * 100, all.size() * 80) << "ORRERY_REWRITE=1 searches the scripts again";
}

}  // namespace
}  // namespace orrery::gui
