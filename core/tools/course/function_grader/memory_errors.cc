#include "course/function_grader/memory_errors.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/sandbox/sandbox.h"
#include "platform/temp_directory.h"

namespace orrery::course::function_grader {

namespace {

constexpr std::string_view kSanitizerError = "ERROR: AddressSanitizer: ";

// By the sanitizer's name for the error.
constexpr auto kMemoryErrors = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"heap-use-after-free", "uses memory that was freed"},
    {"stack-use-after", "uses a variable that no longer exists"},
    {"heap-buffer-overflow", "reaches outside a container"},
    {"stack-buffer-overflow", "reaches outside an array"},
    {"stack-overflow", "recurses without end"},
    {"SEGV", "follows a null or invalid pointer"},
});

// "line 12: `code`", for the innermost frame in the student's file. Empty if the first stack has none.
std::string students_frame(std::string_view stack, std::string_view name, std::string_view source) {
  stack = stack.substr(0, stack.find("\n\n"));
  const std::string place = text("/{}:", name);
  const std::size_t at = stack.find(place);
  if (at == std::string_view::npos) return {};
  const auto number = leading_number<std::size_t>(stack.substr(at + place.size()));
  const auto lines = lines_in(source);
  if (number == 0 || number > lines.size()) return {};
  return text("line {}: `{}`", number, trimmed(lines[number - 1]));
}

}  // namespace

std::string describe_memory_error(std::string_view report, std::string_view name,
                                  std::string_view source) {
  const std::size_t at = report.find(kSanitizerError);
  if (at == std::string_view::npos) return {};
  report.remove_prefix(at + kSanitizerError.size());
  const auto known = std::ranges::find_if(
      kMemoryErrors, [&](const auto& one) { return report.starts_with(one.first); });
  const std::string used = students_frame(report, name, source);
  std::string out = text("AddressSanitizer found that your function {}{}{}.",
                         known == kMemoryErrors.end() ? "misuses memory" : known->second,
                         used.empty() ? "" : ", in ", used);
  const std::size_t freed = std::min(report.find("\nfreed by "), report.size());
  const std::string freer = students_frame(report.substr(freed), name, source);
  if (freer.empty()) return out;
  return out + text(
                   " It was freed in {}. Any change to a container invalidates the references "
                   "into it, so make a copy first.",
                   freer);
}

Result<std::string> find_memory_error(const Task& task, const std::string& file,
                                      const std::string& source, SubmissionOptions options,
                                      std::optional<std::size_t> point) {
  const platform::TempDirectory scratch;
  options.is_sanitized = true;
  const auto program = Executable::make(task, file, source, scratch.folder(), options);
  if (!program) return fail(program.error());
  if (program->path().empty()) return std::string();
  platform::SandboxPaths paths{.own = {}, .runnable = platform::system_folders()};
  paths.runnable.push_back(program->path());
  const auto ended = platform::run_sandboxed(
      {program->path(), "sanitize", std::string(task.name),
       std::to_string(point.value_or(task.points.size()))},
      {.cpu_ms = 20'000, .counts_resident_memory = true, .printed = 1U << 20U}, paths);
  if (!ended) return fail(ended.error());
  return describe_memory_error(ended->printed, task.file(), source);
}

}  // namespace orrery::course::function_grader
