#include "cli/course/raft_submission.h"

#include <cstdlib>
#include <filesystem>
#include <sys/resource.h>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/real_path.h"
#include "platform/sandbox/interpreter_shims.h"
#include "platform/sandbox/resource_limits.h"
#include "platform/sandbox/sandbox.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"

namespace orrery::cli {

namespace {

namespace fs = std::filesystem;

// Returns the lines that are neither blank nor comments.
std::vector<std::string> command_lines_in(const std::string& bytes) {
  std::vector<std::string> out;
  for (std::string_view line : lines_in(bytes)) {
    while (line.ends_with('\r') || line.ends_with(' ')) line.remove_suffix(1);
    if (!line.empty() && !line.starts_with('#')) out.emplace_back(line);
  }
  return out;
}

// Returns the folder in which a compiler or interpreter is installed: "/opt/go" for "/opt/go/bin/go". If that folder
// also contains the user's data, as ~/.local does, returns only the executable, so that the sandbox exposes no more.
std::string installation_of(const std::string& executable) {
  const fs::path home = fs::path(executable).parent_path().parent_path();
  const std::string below = home == "/" ? "/" : home.string() + "/";
  return (platform::data_home() + "/").starts_with(below) ? executable : home.string();
}

// Resolves compilers and interpreters to their real paths, because the shims of pyenv and rustup go through files
// that a student's program must not read.
class LanguageRuntimes {
 public:
  // Lets the sandbox run the command's compiler or interpreter, and puts its folder first in PATH.
  void allow_command(const std::string& line) {
    const std::vector<std::string> argv = node_runner::split_command(line);
    // A program given with a path is the student's own, or is outside the student's control.
    if (argv.empty() || argv.front().contains('/')) return;
    const std::string found = platform::behind_shim(argv.front(), "/");
    if (!found.starts_with('/')) return;
    runnable_.push_back(installation_of(found));
    const std::string first = fs::path(found).parent_path();
    ::setenv("PATH", text("{}:{}", first, platform::variable("PATH")).c_str(), 1);
  }

  std::vector<std::string> runnable() const { return runnable_; }

 private:
  std::vector<std::string> runnable_{"/usr", "/bin", "/lib", "/lib64"};
};

// What compilers and runtimes read besides their installation. The rest of /etc is left out, because it holds keys and
// password hashes that a teacher who is root can read.
std::vector<std::string> system_files() {
  std::vector<std::string> out = platform::system_folders();
  out.insert(out.end(), {"/dev/null", "/dev/urandom", "/etc/ssl/openssl.cnf", "/etc/ssl/certs",
                         "/etc/ld.so.conf", "/etc/ld.so.conf.d", "/etc/passwd", "/etc/group"});
  for (const std::string& name : platform::names_in("/etc")) {
    if (name.starts_with("java") || name.starts_with("python")) out.push_back("/etc/" + name);
  }
  return out;
}

// Returns the compiler's errors or the reason why it was stopped, or an empty string on success.
std::string run_build_command(const std::string& line, const std::string& folder,
                              const LanguageRuntimes& runtimes) {
  constexpr platform::Limits kLimits{
      .cpu_ms = 60'000, .idle_ms = 30'000, .memory = std::uint64_t{8} << 30U};
  const platform::SandboxPaths paths{
      .own = folder, .readable = system_files(), .runnable = runtimes.runnable()};
  const auto ended = platform::run_limited(node_runner::split_command(line), kLimits, paths);
  if (!ended) return text("{}: {}\n", line, ended.error().detail);
  if (ended->how == platform::ProcessEnd::Exited && ended->status == 0) return "";
  if (ended->how == platform::ProcessEnd::OutOfTime) {
    return text("{} was stopped after {} s of CPU time\n", line, kLimits.cpu_ms / 1000);
  }
  if (ended->how == platform::ProcessEnd::Waited) {
    return text("{} was stopped after waiting for {} s\n", line, kLimits.idle_ms / 1000);
  }
  if (ended->how == platform::ProcessEnd::Overstepped && !ended->report.empty())
    return text("{} was stopped, because it tried to {}\n", line, ended->report.substr(0, 200));
  return text("{} failed: {}\n", line, ended->printed.substr(0, 2'000));
}

// What a running node may read and execute. These paths contain no personal files and no other student's work.
platform::SandboxPaths node_sandbox_paths(const std::string& folder,
                                          const LanguageRuntimes& runtimes) {
  platform::SandboxPaths out{
      .own = {}, .readable = system_files(), .runnable = runtimes.runnable()};
  out.runnable.push_back(folder);
  return out;
}

Result<course::function_grader::CodeGrade> build_and_grade(const course::raft_grader::Stage& stage,
                                                           const std::string& folder) {
  // Compilers need a writable location, such as Go's build cache.
  ::setenv("GOCACHE", (folder + "/.cache").c_str(), 1);
  ::setenv("TMPDIR", folder.c_str(), 1);
  std::vector<std::string> lines = start_lines(folder);
  if (lines.empty()) {
    return fail(Errc::InvalidArgument,
                "the submission's file `start` must contain the command that starts a member, such "
                "as: python3 node.py");
  }
  LanguageRuntimes runtimes;
  for (const std::string& line : lines) runtimes.allow_command(line);
  const std::string program = lines.back();
  lines.pop_back();
  for (const std::string& line : lines) {
    const std::string error = run_build_command(line, folder, runtimes);
    if (!error.empty()) return fail(Errc::InvalidArgument, error);
  }
  // Every process started from here on inherits these limits: 120 s of CPU time in total, and 2 GiB of data.
  platform::set_limit(RLIMIT_CPU, 120);
  platform::limit_own_memory(RLIMIT_DATA, std::uint64_t{2} << 30U);
  Result<course::function_grader::CodeGrade> out;
  const auto confined = platform::do_within(node_sandbox_paths(folder, runtimes), [&] {
    out = course::raft_grader::grade_program(stage, program);
  });
  return confined ? out : fail(confined.error());
}

}  // namespace

std::vector<std::string> start_lines(const std::string& folder) {
  // Error messages quote these lines, so a symbolic link out of the folder could leak one of the teacher's files.
  const std::string file = platform::real_path(folder + "/start");
  if (!file.starts_with(platform::real_path(folder) + "/")) return {};
  return command_lines_in(platform::read_file(file).value_or(""));
}

bool is_hand_in(const std::string& folder) {
  return platform::file_exists(folder + "/start");
}

Result<course::function_grader::CodeGrade> grade_hand_in(const course::raft_grader::Stage& stage,
                                                         const std::string& submission) {
  if (const auto confined = platform::check_confinement(); !confined) return fail(confined.error());
  std::error_code error;
  const fs::path before = fs::current_path(error);
  const platform::TempDirectory scratch;
  const std::string folder = scratch.folder() + "/own";
  // Links stay links, so that the sandbox decides whether their targets may be read.
  if (const auto copied = platform::copy_to_own(platform::real_path(submission), folder); !copied)
    return fail(Errc::Io, text("Cannot copy the submission: {}", copied.error().detail));
  fs::current_path(folder, error);
  if (error) return fail(Errc::Io, text("Cannot copy the submission: {}", error.message()));
  auto out = build_and_grade(stage, folder);
  fs::current_path(before, error);
  return out;
}

}  // namespace orrery::cli
