#include "debugger/lines/line_counts.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/strings/split.h"
#include "debugger/lines/step_trace.h"

namespace orrery::debugger {
namespace {

void add_executions(Executions& sum, const Executions& more) {
  sum.count += more.count;
  sum.false_count += more.false_count;
  sum.ignored_count += more.ignored_count;
  sum.first = sum.first == 0 ? more.first : std::min(sum.first, more.first);
  sum.last = std::max(sum.last, more.last);
}

}  // namespace

// The step is traced in place, because a copy of the world for each step would cost more than the step.
Result<void> LineCounts::perform(sim::World& world, const sim::Action& action,
                                 std::size_t position) {
  std::vector<GuardRecord> conditions;
  const sim::CallRecorder student(world);
  recording_.calls.clear();
  recording_.events.clear();
  recording_.spliced.clear();
  recording_.owners.clear();
  std::optional<probes::Recorder> recorder;
  if (scope_ == Scope::AllLines) recorder.emplace(recording_, probes::RecorderOptions());
  auto done = world.perform_guarded(action, &conditions, nullptr);
  recorder.reset();
  const std::uint32_t member = acting_member(action);
  for (const GuardRecord& one : conditions) {
    FileCounts& file = counts_in(guards_, one.file);
    count(file, one.line, member, !one.held, position);
    if (one.ignored) ++file[one.line][member].ignored_count;
  }
  count_lines(member, position);
  if (!student.calls_in(action, world).empty())
    count_unprobed_call(*world.config().function, member, position);
  return done;
}

// Without probes, a step counts as one execution of the function, and so of any line of its file.
void LineCounts::count_unprobed_call(const sim::StudentFunction& function, std::uint32_t member,
                                     std::size_t position) {
  const auto is_function = [&](const probes::RecordedCall& call) {
    return call.line == function.line && call.file == function.file;
  };
  if (std::ranges::any_of(recording_.calls, is_function)) return;
  FileCounts& file = counts_in(statements_, function.file);
  if (!recording_.spliced.empty()) return count(file, function.line, member, false, position);
  const std::size_t lines = lines_in(function.source).size();
  for (unsigned line = 1; line <= lines; ++line) count(file, line, member, false, position);
}

void LineCounts::count_lines(std::uint32_t member, std::size_t position) {
  using EventKind = probes::ProbeEvent::Kind;
  struct OpenCall {
    FileCounts* file = nullptr;
    unsigned line = 0;  // the last one that was counted
  };
  std::vector<OpenCall> calls(recording_.calls.size());
  for (std::size_t at = 0; at < recording_.events.size(); ++at) {
    const probes::ProbeEvent& event = recording_.events[at];
    if (!event.begins_line()) continue;
    OpenCall& call = calls[event.call];
    if (call.file == nullptr)
      call.file = &counts_in(statements_, recording_.calls[event.call].file);
    // The two statements of `if (a) return b;` are one execution of their line.
    if (std::exchange(call.line, event.detail) == event.detail) continue;
    count(*call.file, event.detail, member,
          event.kind == EventKind::If && !is_taken(recording_, at), position);
  }
}

void LineCounts::count_blocked(const sim::World& world, std::size_t position) {
  for (const sim::BlockedAction& blocked : world.blocked()) {
    for (const GuardRecord& one : blocked.reasons)
      count(counts_in(guards_, one.file), one.line, 0, !one.held, position);
  }
}

LineCounts::FileCounts& LineCounts::counts_in(Files& files, std::string_view file) {
  const auto found = files.find(file);
  return found == files.end() ? files[std::string(file)] : found->second;
}

void LineCounts::count(FileCounts& file, unsigned line, std::uint32_t member, bool is_false,
                       std::size_t position) {
  if (file.size() <= line) file.resize(line + 1);
  if (file[line].size() <= member) file[line].resize(member + 1);
  add_executions(file[line][member], {1, is_false ? 1U : 0U, position, position});
}

Executions LineCounts::of(const SourceSite& site, std::uint32_t member) const {
  Executions sum;
  const Files& files = site.is_guard ? guards_ : statements_;
  const auto file = files.find(site.file);
  if (file == files.end()) return sum;
  const unsigned last = site.is_guard ? site.last_line : site.first_line;
  for (unsigned line = site.first_line; line <= last && line < file->second.size(); ++line) {
    const std::vector<Executions>& members = file->second[line];
    for (std::uint32_t no = 0; no < members.size(); ++no) {
      if (members[no].count > 0 && (member == 0 || no == member)) add_executions(sum, members[no]);
    }
  }
  return sum;
}

}  // namespace orrery::debugger
