#include "real_etcd/confirm/processes.h"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <fcntl.h>
#include <optional>
#include <string_view>
#include <thread>
#include <unistd.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/appended_file.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/system_layer.h"
#include "platform/temp_directory.h"

// POSIX has no header that declares it.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace orrery::real_etcd {
namespace {

bool is_withheld(std::string_view name) {
  return (name.starts_with("ETCD_") && name != "ETCD_VERIFY") || name.starts_with("GOFAIL_");
}

std::vector<char*> environment_with(const std::vector<std::string>& variables) {
  std::vector<char*> all;
  all.reserve(variables.size());
  for (const std::string& one : variables) all.push_back(const_cast<char*>(one.c_str()));
  for (char** one = environ; *one != nullptr; ++one) {
    const std::string_view entry = *one;
    const std::string_view name = entry.substr(0, entry.find('=') + 1);
    const bool is_replaced = std::ranges::any_of(
        variables, [&](const std::string& own) { return own.starts_with(name); });
    if (!is_replaced && !is_withheld(entry.substr(0, entry.find('=')))) all.push_back(*one);
  }
  all.push_back(nullptr);
  return all;
}

}  // namespace

Result<platform::Child> launch(const Launch& what) {
  const auto log = platform::AppendedFile::open(what.log);
  if (!log) return fail(log.error());
  const platform::Descriptor nothing(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  std::vector<std::string> variables = what.variables;
#if defined(__aarch64__)
  // Without it, etcd before 3.5 exits at once, even when it is asked for its version.
  variables.emplace_back("ETCD_UNSUPPORTED_ARCH=arm64");
#endif
  std::vector<char*> environment = environment_with(variables);
  const pid_t parent = ::getpid();
  return platform::Child::start(what.argv, [&] {
    environ = environment.data();
    return ::setpgid(0, 0) == 0 && platform::end_with_parent(parent) &&
           ::dup2(nothing.number(), STDIN_FILENO) >= 0 &&
           ::dup2(log->descriptor(), STDOUT_FILENO) >= 0 &&
           ::dup2(log->descriptor(), STDERR_FILENO) >= 0 &&
           (what.folder.empty() || ::chdir(what.folder.c_str()) == 0);
  });
}

Result<bool> run_to_end(const Launch& what) {
  auto child = launch(what);
  if (!child) return fail(child.error());
  std::optional<int> status;
  const bool ended = poll_until(seconds(3600), [&] {
    status = child->status();
    return status.has_value();
  });
  if (!ended) return fail(Errc::Budget, what.argv.front() + " was stopped before it finished");
  return status == 0;
}

Result<std::string> output_of(const std::vector<std::string>& argv, const std::string& folder) {
  const platform::TempDirectory place(folder);
  const std::string log = place.folder() + "/output";
  const auto passed = run_to_end(
      {.argv = argv, .log = log, .folder = folder, .variables = {"CGO_ENABLED=0", "GOWORK=off"}});
  if (!passed) return fail(passed.error());
  const std::string output(trimmed(platform::read_file(log).value_or("")));
  if (*passed) return output;
  constexpr std::size_t kTail = 1000;
  return fail(Errc::Unavailable,
              text("`{}` failed: {}", joined(argv, " "),
                   output.empty() ? "is the program installed and executable?"
                                  : output.substr(output.size() - std::min(output.size(), kTail))));
}

Nanos steady_time() {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return Nanos(std::chrono::duration_cast<std::chrono::nanoseconds>(now).count());
}

std::vector<std::string> ignored_etcd_variables() {
  std::vector<std::string> names;
  for (char** one = environ; *one != nullptr; ++one) {
    const std::string_view entry = *one;
    const std::string_view name = entry.substr(0, entry.find('='));
    if (is_withheld(name) && name != "ETCD_UNSUPPORTED_ARCH") names.emplace_back(name);
  }
  return names;
}

bool poll_until(Nanos limit, const std::function<bool()>& condition) {
  using Steady = std::chrono::steady_clock;
  const auto end = Steady::now() + std::chrono::nanoseconds(limit.value());
  while (!platform::Interrupt::came()) {
    if (condition()) return true;
    if (Steady::now() >= end) break;
    std::this_thread::sleep_for(std::chrono::milliseconds(25));
  }
  return false;
}

}  // namespace orrery::real_etcd
