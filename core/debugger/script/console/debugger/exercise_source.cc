#include "script/console/debugger/exercise_source.h"

#include <algorithm>
#include <span>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/lines/code_access.h"
#include "script/console/interpreter.h"

namespace orrery::script {
namespace {

std::string_view after_last(std::string_view name, char separator) {
  return name.substr(name.rfind(separator) + 1);
}

unsigned matching_line(const debugger::SourceFile& exercise, const debugger::SourceFile& core,
                       unsigned line) {
  const debugger::SourceFunction* function = core.function_at(line);
  if (function == nullptr) return 1;
  const unsigned first = std::max(line_defining(exercise, function->name), 1U);
  for (unsigned number = first; number <= exercise.line_count(); ++number) {
    if (trimmed(exercise.line(number)) == trimmed(core.line(line))) return number;
  }
  return first;
}

Result<debugger::SourcePlace> line_in(const debugger::SourceFile& file, std::string_view number) {
  const unsigned line = whole_number<unsigned>(number).value_or(0);
  if (line >= 1 && line <= file.line_count()) return debugger::SourcePlace{&file, line};
  return fail(Errc::NotFound, text("{} has no line {}; expected a number from 1 to {}", file.path(),
                                   excerpt(number), file.line_count()));
}

}  // namespace

debugger::SourcePlace shown_place(const Interpreter& run, std::string_view path, unsigned line) {
  const debugger::SourceFile* exercise = run.exercise_file().get();
  if (exercise != nullptr && path == exercise->path()) return {exercise, line};
  const debugger::SourceFile* core = debugger::source_file(path);
  if (exercise == nullptr || core == nullptr || !replaces(*exercise, *core, line))
    return {core, line};
  return {exercise, matching_line(*exercise, *core, std::clamp(line, 1U, core->line_count()))};
}

Result<debugger::SourcePlace> find_shown_place(const Interpreter& run, std::string_view name) {
  const debugger::SourceFile* exercise = run.exercise_file().get();
  if (exercise == nullptr) return debugger::find_place(name);
  const std::string_view file = name.substr(0, name.find(':'));
  if (file == exercise->path() || file == after_last(exercise->path(), '/'))
    return line_in(*exercise, file == name ? "1" : name.substr(file.size() + 1));
  const auto place = debugger::find_place(name);
  if (place) return shown_place(run, place->file->path(), place->line);
  const bool is_name = !name.contains('.');
  const unsigned own = is_name ? line_defining(*exercise, name) : 0;
  return own == 0 ? place : debugger::SourcePlace{exercise, own};
}

std::string call_lines(const sim::StudentFunction& function, const sim::FunctionCall& call) {
  std::string out = sim::describe_call(function, call) + "\n";
  const auto add = [&](std::string_view heading, const std::vector<sim::NamedValue>& values) {
    for (const sim::NamedValue& one : values)
      out += text("  {:<11}{} = {}\n", std::exchange(heading, {}), one.name, one.value);
  };
  add("arguments", call.arguments);
  add("result", call.result);
  add("expected", call.expected);
  std::string_view heading = "printed";
  for (const std::string_view line : lines_in(call.printed))
    out += text("  {:<11}{}\n", std::exchange(heading, {}), line);
  return out;
}

}  // namespace orrery::script
