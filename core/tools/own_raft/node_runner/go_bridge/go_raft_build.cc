#include "own_raft/node_runner/go_bridge/go_raft_build.h"

#include <filesystem>
#include <sys/wait.h>
#include <unistd.h>

#include "base/digest.h"
#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/appended_file.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/sandbox/child_process.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "sim/external_node/go_raft_reports.h"

namespace orrery::node_runner {
namespace {

struct ToolOutput {
  int status = 0;
  std::string out;
  std::string err;
};

// The Go tools run outside the sandbox, because they download modules. They run none of the student's code.
Result<ToolOutput> run_go_tool(const std::vector<std::string>& argv, const std::string& scratch,
                               const ProgressCallback& progress_callback = {}) {
  const std::string out_file = scratch + "/out";
  const std::string err_file = scratch + "/err";
  const auto fresh = [](const std::string& file) {
    return platform::remove_own(file).and_then([&] { return platform::AppendedFile::open(file); });
  };
  const auto out = fresh(out_file);
  const auto err = fresh(err_file);
  if (!out || !err) return fail(out ? err.error() : out.error());
  auto child = platform::Child::start(argv, [&] {
    return ::dup2(out->descriptor(), STDOUT_FILENO) >= 0 &&
           ::dup2(err->descriptor(), STDERR_FILENO) >= 0;
  });
  if (!child) return fail(child.error());
  constexpr useconds_t kPollMicros = 10'000;
  std::optional<int> ended;
  for (; !ended; ended = child->status()) {
    if (!progress_callback.lasts(0, 0)) return fail(Errc::Budget, "the build was canceled");
    ::usleep(kPollMicros);
  }
  const int status = *ended;
  if (!WIFEXITED(status)) return fail(Errc::Budget, "the build was interrupted");
  return ToolOutput{.status = WEXITSTATUS(status),
                    .out = platform::read_file(out_file).value_or(""),
                    .err = std::string(trimmed(platform::read_file(err_file).value_or("")))};
}

Digest digest_of_tree(const std::string& folder) {
  Digest out = 0;
  for (const std::string& name : platform::names_in(folder)) {
    if (name == "testdata" || name.ends_with("_test.go")) continue;
    const std::string path = text("{}/{}", folder, name);
    out =
        combine(combine(out, digest_of(name)),
                platform::folder_exists(path) ? digest_of_tree(path)
                                              : digest_of(platform::read_file(path).value_or("")));
  }
  return out;
}

Result<std::string> built_bridge(const std::string& cache, const std::string& scratch,
                                 const ProgressCallback& progress_callback) {
  const std::string sources = platform::share_folder() + "/core/tools/own_raft/go_raft";
  if (!platform::file_exists(sources + "/go.mod")) {
    return fail(Errc::Io,
                text("{}: the sources of the Go bridge are missing; reinstall Orrery", sources));
  }
  const std::string bridge = text("{}/bridge-{:016x}", cache, digest_of_tree(sources));
  if (platform::file_exists(bridge)) return bridge;
  const std::string chosen = platform::variable("ORRERY_GO");
  const std::string go = chosen.empty() ? "go" : chosen;
  const std::string fresh = scratch + "/bridge";
  const auto built =
      run_go_tool({"env", "CGO_ENABLED=0", "GOWORK=off", "GOFLAGS=", "GOOS=", "GOARCH=", go,
                   "build", "-C", sources, "-buildvcs=false", "-trimpath", "-o", fresh, "."},
                  scratch, progress_callback);
  if (!built) return fail(built.error());
  if (built->status == platform::Child::kNoProgram) {
    return fail(Errc::NotFound,
                text("--go-raft needs Go 1.27 or later, but the program `{}` was not "
                     "found. Install Go, or set ORRERY_GO to its path",
                     go));
  }
  if (built->status != 0) {
    return fail(Errc::InvalidArgument,
                text("Orrery's Go bridge could not be built. It needs Go 1.27 or later, "
                     "and the first build downloads the module wazero.\n{}",
                     built->err));
  }
  // Another process may be building it too, so it appears under its name only when it is whole.
  if (const auto moved = platform::move_own(fresh, bridge); !moved) return fail(moved.error());
  return bridge;
}

std::string read_copies_folder() {
  const std::string home = platform::data_home();
  return (home.empty() ? platform::cache_home() : home) + "/orrery/go-raft-reads";
}

}  // namespace

Result<std::vector<std::string>> build_go_raft(const external_node::GoRaft& raft,
                                               const ProgressCallback& progress_callback) {
  if (!platform::folder_exists(raft.folder)) {
    return fail(Errc::NotFound,
                text("--go-raft {}: there is no such folder; expected the folder of "
                     "your 6.5840 labs, or its src/raft1",
                     raft.folder));
  }
  std::error_code ignored;
  const std::string cache =
      std::filesystem::absolute(platform::cache_home() + "/orrery/go-raft", ignored);
  if (const auto made = platform::make_own_folder(cache); !made) return fail(made.error());
  const platform::TempDirectory scratch(cache);
  if (scratch.folder().empty()) return platform::failed("write in", cache);
  const auto bridge = built_bridge(cache, scratch.folder(), progress_callback);
  if (!bridge) return fail(bridge.error());
  const std::string folder = std::filesystem::absolute(raft.folder, ignored);
  const auto built =
      run_go_tool({*bridge, "build", folder, cache}, scratch.folder(), progress_callback);
  if (!built) return fail(built.error());
  const Json result = parse_json(built->out);
  const std::string program = json_string_field(result, "program");
  if (built->status != 0 || program.empty()) {
    return fail(Errc::InvalidArgument,
                built->err.empty()
                    ? text("{} failed without a message; delete it and try again", *bridge)
                    : built->err);
  }
  return std::vector<std::string>{*bridge,
                                  "run",
                                  program,
                                  "part=" + to_text(raft.part),
                                  "package=" + json_string_field(result, "package"),
                                  "root=" + json_string_field(result, "root"),
                                  "copies=" + read_copies_folder()};
}

void keep_go_raft_reads(const std::vector<std::string>& command, const std::string& reply) {
  constexpr std::string_view kCopy = "copy ";
  for (const auto& [name, record] : external_node::external_reads_in(reply)) {
    if (!record.starts_with(kCopy) ||
        platform::file_exists(text("{}/{}", read_copies_folder(), record.substr(kCopy.size())))) {
      continue;
    }
    std::vector<std::string> keep = command;
    keep[1] = "keep";
    keep[2] = name;
    const platform::TempDirectory scratch(platform::folder_of(command.front()));
    if (!scratch.folder().empty()) (void)run_go_tool(keep, scratch.folder());
  }
}

}  // namespace orrery::node_runner
