#include "debugger/lines/code_access.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace orrery::debugger {

StepTrace without_lines(StepTrace trace) {
  using EventKind = probes::ProbeEvent::Kind;
  std::erase_if(trace.recording.events, [&](const probes::ProbeEvent& event) {
    if (event.kind == EventKind::Guard) return trace.guards[event.detail].ignored;
    return event.kind != EventKind::Enter && event.kind != EventKind::Leave;
  });
  for (GuardRecord& guard : trace.guards) {
    if (guard.ignored) guard = {};
  }
  trace.hides_lines = true;
  return trace;
}

LineTrace shown_trace(StepTrace step, const CodeAccess& access) {
  const SourceFile* exercise = access.exercise.get();
  LineTrace trace(access.hides_rules ? without_lines(std::move(step)) : std::move(step), exercise);
  for (std::uint32_t call = 0; exercise != nullptr && call < trace.calls().size(); ++call) {
    const SourceFile* file = trace.calls()[call].file;
    if (file != nullptr && replaces(*exercise, *file, trace.recording().calls[call].line))
      trace.hide_text(call);
  }
  return trace;
}

unsigned line_defining(const SourceFile& file, std::string_view function) {
  const std::string heading = text("{}(", function);
  for (unsigned number = 1; number <= file.line_count(); ++number) {
    const std::string_view code = file.line(number).substr(0, file.line(number).find("//"));
    if (code.contains(heading)) return number;
  }
  return 0;
}

bool replaces(const SourceFile& exercise, const SourceFile& core, unsigned line) {
  const std::string_view student_file =
      std::string_view(exercise.path()).substr(exercise.path().rfind('/') + 1);
  return std::ranges::any_of(exercise_functions(), [&](const ExerciseFunction& one) {
    if (one.student_file != student_file || one.path != core.path()) return false;
    const SourceFunction* function = core.function_at(line);
    return function != nullptr && function->name == one.name;
  });
}

std::vector<std::string_view> lines_without_solution(const SourceFile& file,
                                                     const SourceFile* exercise) {
  std::vector<std::string_view> lines(file.lines().begin(), file.lines().end());
  for (const code_outline::FunctionOutline& one : file.outline().functions) {
    if (exercise == nullptr || one.is_lambda || !replaces(*exercise, file, one.first_line))
      continue;
    for (unsigned line = one.brace_line + 1; line < one.last_line; ++line) {
      lines[line - 1] =
          line == one.brace_line + 1 ? "  // You write this function in the lab's exercise." : "";
    }
  }
  return lines;
}

}  // namespace orrery::debugger
