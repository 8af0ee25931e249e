#include "course/gradebook/reference_solution.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <vector>

#include "base/digest.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/unmodified_starter.h"
#include "course/gradebook/folder_layout.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

using CodeLines = std::set<std::string>;

// Short lines such as "}" and "else:" occur in every program.
void add_code_lines(std::string_view source, CodeLines& out) {
  constexpr std::size_t kShortestLine = 8;
  for (const std::string_view line : lines_in(source)) {
    std::string code(line.substr(0, std::min(line.find('#'), line.find("//"))));
    std::erase_if(code, [](char c) { return c == ' ' || c == '\t' || c == '\r'; });
    if (code.size() >= kShortestLine) out.insert(std::move(code));
  }
}

// Links are not followed, because a submission's may point anywhere.
CodeLines code_lines_in(const std::string& folder) {
  namespace fs = std::filesystem;
  constexpr std::uint64_t kLargestSource = 1'000'000;
  CodeLines out;
  std::error_code error;
  for (fs::recursive_directory_iterator one(folder, error), end; !error && one != end;
       one.increment(error)) {
    const std::string path = one->path();
    const bool is_source =
        is_one_of(ending_of(path), {"py", "cc", "cpp", "h", "go", "rs", "java", "js"});
    if (!is_source || !fs::is_regular_file(one->symlink_status(error))) continue;
    add_code_lines(platform::read_file(path, kLargestSource).value_or(""), out);
  }
  return out;
}

std::string fingerprint_of(const CodeLines& lines) {
  Digest out = 0;
  for (const std::string& line : lines) out = combine(out, digest_bytes(line));
  return lines.empty() ? "" : text("{:016x}", out);
}

// The published solution, and the one that a teacher keeps in ORRERY_KEYS.
std::vector<std::string> solutions_of(const std::string& lab_folder, const std::string& name) {
  std::vector<std::string> files{text("{}/key/{}", lab_folder, name)};
  if (const std::string keys = platform::keys_folder(); !keys.empty()) {
    files.push_back(text("{}/{}/{}", keys, lab_folder.substr(lab_folder.rfind('/') + 1), name));
  }
  std::vector<std::string> out;
  for (const std::string& file : files) {
    if (auto source = platform::read_file(file)) out.push_back(std::move(*source));
  }
  return out;
}

// Orrery's own version of the function in this exercise file.
std::string core_definition(const std::string& name) {
  const function_grader::Task* task = function_grader::task_of_source(name, "");
  if (task == nullptr) return {};
  const auto file =
      platform::read_file(text("{}/core/{}", platform::share_folder(), task->core_file));
  return std::string(function_grader::definition_in(file.value_or(""), *task));
}

CodeLines lines_added_by(const std::string& solution, const CodeLines& starter) {
  CodeLines own;
  add_code_lines(solution, own);
  std::erase_if(own, [&](const std::string& line) { return starter.contains(line); });
  return own;
}

// The percentage of the solution's own lines that the submission has too.
std::size_t percent_shared(const std::string& solution, const CodeLines& starter,
                           const CodeLines& submitted) {
  const CodeLines own = lines_added_by(solution, starter);
  const auto shared =
      std::ranges::count_if(own, [&](const std::string& line) { return submitted.contains(line); });
  return own.empty() ? 0 : 100 * static_cast<std::size_t>(shared) / own.size();
}

}  // namespace

CodeOrigin origin_of_function(const Lab& lab, const std::string& name, const SubmittedFile& file) {
  constexpr std::size_t kLongestObviousFix = 3;  // units: lines
  const std::string starter =
      platform::read_file(text("{}/hand-out/{}", lab.folder, name)).value_or("");
  CodeLines given;
  add_code_lines(starter, given);
  CodeLines lines;
  add_code_lines(file.bytes, lines);
  if (percent_shared(core_definition(name), given, lines) == 100) {
    return {.remark = text("{} contains Orrery's own function, which `source` prints.", file.path)};
  }
  // A function is so short that anything less than equality can be a coincidence.
  for (const std::string& solution : solutions_of(lab.folder, name)) {
    // Students who work alone arrive at the same few lines, so those say nothing about their origin.
    if (lines_added_by(solution, given).size() <= kLongestObviousFix) return {};
    if (!function_grader::is_untouched(file.bytes, solution)) continue;
    return {.remark = text("{} is the reference solution, apart from comments and whitespace.",
                           file.path)};
  }
  if (function_grader::is_untouched(file.bytes, starter)) return {};
  return {.fingerprint = fingerprint_of(lines)};
}

CodeOrigin origin_of_program(const SubmittedProgram& program) {
  constexpr std::size_t kCopiedPercent = 60;
  const std::string labs = platform::share_folder() + "/labs";
  const CodeLines starter = code_lines_in(labs + "/21-it-answers/hand-out");
  CodeLines lines = code_lines_in(program.folder);
  for (const char* name : {"node.py", "node.cc"}) {
    for (const std::string& solution : solutions_of(labs + "/28-short-logs", name)) {
      const std::size_t percent = percent_shared(solution, starter, lines);
      if (percent < kCopiedPercent) continue;
      return {.remark = text("The program contains {}% of the lines of the reference solution {}.",
                             percent, name)};
    }
  }
  std::erase_if(lines, [&](const std::string& line) { return starter.contains(line); });
  return {.fingerprint = fingerprint_of(lines)};
}

}  // namespace orrery::course
