#include "course/function_grader/exercise_source.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/strings/search_terms.h"
#include "base/strings/split.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course::function_grader {

bool is_cpp_source(std::string_view file, std::string_view source) {
  const std::size_t dot = file.rfind('.');
  const std::vector<std::string> ending =
      lower_case_words(dot == std::string_view::npos ? "" : file.substr(dot));
  if (ending.size() == 1 && is_one_of(ending.front(), {"cc", "cpp", "cxx", "h"})) return true;
  return std::ranges::any_of(lines_in(source), [](std::string_view line) {
    return trimmed(line).starts_with("#include");
  });
}

std::string_view definition_in(std::string_view source, const Task& task) {
  for (const std::string_view line : lines_in(source)) {
    const std::size_t name = line.find(std::string(task.function) + "(");
    if (name == std::string_view::npos || line.find("//") < name) continue;
    const std::string_view rest =
        source.substr(static_cast<std::size_t>(line.data() - source.data()));
    // A call or a declaration ends before any body begins.
    if (rest.find(';') < rest.find('{')) continue;
    const std::size_t end = rest.find("\n}");
    return end == std::string_view::npos ? rest : rest.substr(0, end + 2);
  }
  return {};
}

const Task* task_of_source(std::string_view file, std::string_view source) {
  const Task* out = nullptr;
  for (const Task& task : all_tasks()) {
    if (file.substr(file.rfind('/') + 1) == task.file()) out = &task;
  }
  if (out != nullptr && !definition_in(source, *out).empty()) return out;
  for (const Task& task : all_tasks()) {
    if (!definition_in(source, task).empty()) return &task;
  }
  return out;
}

std::string with_statement(std::string_view starter, const Task& task, std::string_view statement) {
  const std::string_view definition = definition_in(starter, task);
  if (definition.empty()) return std::string(starter);
  std::size_t at = definition.find("// Your code");
  if (at == std::string_view::npos) at = definition.find('{') + 1;
  at += static_cast<std::size_t>(definition.data() - starter.data());
  return std::string(starter).insert(at, statement);
}

}  // namespace orrery::course::function_grader
