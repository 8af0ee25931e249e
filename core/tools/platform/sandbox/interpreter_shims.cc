#include "platform/sandbox/interpreter_shims.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <unistd.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/sandbox/sandbox.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"

namespace orrery::platform {
namespace {

// How to ask a language's interpreter for its location.
struct Question {
  std::string_view name;
  std::string_view flag;
  std::string_view argument;
  std::string_view below;  // the program's path below the reported location
};

constexpr std::array<Question, 4> kQuestions{
    {{"python", "-c", "import sys; print(sys.executable)", ""},
     {"node", "-p", "process.execPath", ""},
     {"ruby", "-e", "puts RbConfig.ruby", ""},
     {"rustc", "--print", "sysroot", "/bin/rustc"}}};

// Reports whether the file is a version manager's wrapper instead of the real interpreter.
// The name alone proves nothing, because a submission can contain shims/python3.
bool is_shim(std::string_view file) {
  const std::string_view folder = file.substr(0, file.rfind('/'));
  const std::string path = variable("PATH");
  const auto folders = split_fields(path, ":");
  const bool is_installed =
      file.starts_with('/') && std::ranges::find(folders, folder) != folders.end();
  return is_installed && (file.contains("/shims/") || file.contains("/.cargo/bin/"));
}

// The interpreter is a trusted system program, and may be slow on a busy machine.
constexpr Limits kShimLimits{.cpu_ms = 20'000, .idle_ms = 60'000, .variables = Inherited::All};

Result<Ended> ask_shim(const std::string& file, const Question& question,
                       const std::string& directory) {
  const TempDirectory scratch;
  // The shim is the user's own program, so a kernel without Landlock is no reason to refuse it.
  const SandboxPaths paths = landlock_abi() == 0
                                 ? SandboxPaths()
                                 : SandboxPaths{.own = scratch.folder(), .runnable = {"/"}};
  return run_limited({"/bin/sh", "-c", R"(cd -- "$0" && exec /usr/bin/env "$@")", directory,
                      "TMPDIR=" + scratch.folder(), file, std::string(question.flag),
                      std::string(question.argument)},
                     kShimLimits, paths);
}

// The Python of a virtual environment must read pyvenv.cfg, which lies outside its installation and so outside the
// sandbox. The interpreter that it links to needs no such file.
std::string outside_virtual_environment(const std::string& file) {
  const std::filesystem::path path(file);
  std::error_code error;
  if (!std::filesystem::exists(path.parent_path().parent_path() / "pyvenv.cfg", error)) return file;
  const std::filesystem::path target = std::filesystem::canonical(path, error);
  return error ? file : target.string();
}

}  // namespace

std::string in_path(const std::string& word) {
  if (word.contains('/')) return word;
  const std::string path = variable("PATH");
  for (const std::string_view folder : split_fields(path, ":")) {
    const std::string file = text("{}/{}", folder, word);
    if (::access(file.c_str(), X_OK) == 0) return file;
  }
  return word;
}

std::string behind_shim(const std::string& word, const std::string& directory) {
  const std::string file = in_path(word);
  if (!is_shim(file)) return file == word ? file : outside_virtual_environment(file);
  const std::string name = file.substr(file.rfind('/') + 1);
  for (const Question& one : kQuestions) {
    if (!name.starts_with(one.name)) continue;
    const auto shim_result = ask_shim(file, one, directory);
    if (!shim_result || shim_result->how != ProcessEnd::Exited || shim_result->status != 0)
      return word;
    const std::string found =
        shim_result->printed.substr(0, shim_result->printed.find('\n')) + std::string(one.below);
    return ::access(found.c_str(), X_OK) == 0 ? found : word;
  }
  return word;
}

}  // namespace orrery::platform
