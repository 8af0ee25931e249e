#include "cli/course/raft_submission.h"

#include <cstdlib>
#include <filesystem>
#include <sys/resource.h>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/sandbox/interpreter_shims.h"
#include "platform/sandbox/sandbox.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "tools/node_runner/node_process_pool.h"

namespace orrery::cli {

namespace {

namespace fs = std::filesystem;

std::vector<std::string> lines_that_say(const std::string& bytes) {
  std::vector<std::string> out;
  for (std::string_view line : lines_in(bytes)) {
    while (line.ends_with('\r') || line.ends_with(' ')) line.remove_suffix(1);
    if (!line.empty() && !line.starts_with('#')) out.emplace_back(line);
  }
  return out;
}

// The installation to allow: "/opt/go/bin/go" -> "/opt/go". Only the program itself if that folder has personal files
// too.
std::string home_of(const std::string& language) {
  const fs::path home = fs::path(language).parent_path().parent_path();
  const std::string below = home == "/" ? "/" : home.string() + "/";
  return (platform::data_home() + "/").starts_with(below) ? language : home.string();
}

// Resolves compilers and interpreters to their real paths, because the shims of pyenv and rustup go through files
// that a student's program must not read.
class Languages {
 public:
  void need(const std::string& line) {
    const std::vector<std::string> words = programs::words_of(line);
    // A program given with a path is the student's own, or is outside the student's control.
    if (words.empty() || words.front().find('/') != std::string::npos) return;
    const std::string found = platform::behind_shim(words.front());
    if (!found.starts_with('/')) return;
    runnable_.push_back(home_of(found));
    const std::string first = fs::path(found).parent_path();
    ::setenv("PATH", text("{}:{}", first, platform::variable("PATH")).c_str(), 1);
  }

  std::vector<std::string> runnable() const { return runnable_; }

 private:
  std::vector<std::string> runnable_{"/usr", "/bin", "/lib", "/lib64"};
};

// Returns the compiler's errors or the reason why it was stopped, or an empty string on success.
std::string make_program(const std::string& line, const std::string& folder,
                         const Languages& languages) {
  constexpr platform::Limits kLimits{
      .cpu_ms = 60'000, .idle_ms = 30'000, .memory = std::uint64_t{8} << 30U};
  const platform::SandboxPaths rooms{
      .own = folder, .readable = {"/etc", "/dev/null"}, .runnable = languages.runnable()};
  const auto ended = platform::run_limited(programs::words_of(line), kLimits, rooms);
  if (!ended) return text("{}: {}\n", line, ended.error().detail);
  if (ended->how == platform::ProcessEnd::Exited && ended->status == 0) return "";
  return text("{} failed: {}\n", line, ended->printed.substr(0, 2'000));
}

// These paths contain no personal files and no other student's work.
platform::SandboxPaths rooms_of_member(const std::string& folder, const std::string& stories,
                                       const Languages& languages) {
  platform::SandboxPaths out{
      .own = {}, .readable = platform::system_folders(), .runnable = languages.runnable()};
  out.readable.insert(out.readable.end(), {stories, "/dev/null", "/dev/urandom", "/etc/ssl"});
  for (const std::string& name : platform::names_in("/etc")) {
    if (name.starts_with("java")) out.readable.push_back("/etc/" + name);
  }
  out.runnable.push_back(folder);
  return out;
}

// Applies lifetime limits to every process started from here on.
void take_whole_limits() {
  constexpr rlimit kSeconds{.rlim_cur = 120, .rlim_max = 120};
  constexpr rlim_t kMemory = rlim_t{2} << 30U;
  constexpr rlimit kBytes{.rlim_cur = kMemory, .rlim_max = kMemory};
  ::setrlimit(RLIMIT_CPU, &kSeconds);
  ::setrlimit(RLIMIT_DATA, &kBytes);
}

Result<lab::code::CodeGrade> grade_here(const lab::Lab& lab, const lab::raft_grader::Stage& stage,
                                        const std::string& folder) {
  // Compilers need a writable location, such as Go's build cache.
  ::setenv("GOCACHE", (folder + "/.cache").c_str(), 1);
  ::setenv("TMPDIR", folder.c_str(), 1);
  std::vector<std::string> lines =
      lines_that_say(platform::read_file(folder + "/start").value_or(""));
  if (lines.empty()) {
    return fail(Errc::WrongUse,
                "start: expected the command that starts a member, such as: python3 node.py");
  }
  Languages languages;
  for (const std::string& line : lines) languages.need(line);
  const std::string program = lines.back();
  lines.pop_back();
  for (const std::string& line : lines) {
    const std::string trouble = make_program(line, folder, languages);
    if (!trouble.empty()) return fail(Errc::WrongUse, trouble);
  }
  take_whole_limits();
  Result<lab::code::CodeGrade> out;
  platform::do_within(rooms_of_member(folder, lab.folder + "/stories", languages),
                      [&] { out = lab::raft_grader::grade_program(lab, stage, program); });
  return out;
}

}  // namespace

bool is_hand_in(const std::string& folder) {
  return platform::file_exists(folder + "/start");
}

Result<lab::code::CodeGrade> grade_hand_in(const lab::Lab& found,
                                           const lab::raft_grader::Stage& stage,
                                           const std::string& handed_in) {
  std::error_code error;
  const fs::path before = fs::current_path(error);
  lab::Lab lab = found;
  lab.folder = fs::absolute(found.folder);
  const platform::TempDirectory scratch;
  const std::string folder = scratch.folder() + "/own";
  fs::copy(handed_in, folder, fs::copy_options::recursive, error);
  if (!error) fs::current_path(folder, error);
  if (error) return fail(Errc::Io, text("Cannot copy the submission: {}", error.message()));
  auto out = grade_here(lab, stage, folder);
  fs::current_path(before, error);
  return out;
}

}  // namespace orrery::cli
