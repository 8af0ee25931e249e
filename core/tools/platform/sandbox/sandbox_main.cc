// The program orrery-sandbox, with which labs/projects/check builds and runs a submission in the graders' sandbox. It
// is separate from `orrery`, because a project's `orrery` is linked with the submitted code.
//
//   orrery-sandbox CPU_SECONDS MEMORY_BYTES FILE_BYTES WRITABLE [--read PATH | --run PATH]... -- COMMAND...
//
// It prints the command's output, and ends with the command's status or signal. A limit ends it with the signal that
// setrlimit() would have used.
#include <csignal>
#include <string>
#include <sys/resource.h>
#include <unistd.h>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/sandbox/resource_limits.h"
#include "platform/sandbox/sandbox.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"

namespace orrery::platform {
namespace {

constexpr int kNotStarted = 125;

struct SandboxedCommand {
  Limits limits;
  SandboxPaths paths;
  std::vector<std::string> argv;
};

Result<SandboxedCommand> sandboxed_command(const std::vector<std::string>& words) {
  constexpr std::size_t kFixedWords = 4;
  constexpr std::uint64_t kIdlePerCpu = 60;
  const auto misuse = fail(Errc::InvalidArgument, "labs/projects/check runs this program");
  if (words.size() < kFixedWords || words[3].empty()) return misuse;
  const auto seconds = whole_number(words[0]);
  const auto memory = whole_number(words[1]);
  const auto bytes = whole_number(words[2]);
  if (!seconds || !memory || !bytes) return misuse;
  SandboxedCommand out{.limits = {.cpu_ms = *seconds * 1000,
                                  .idle_ms = *seconds * 1000 * kIdlePerCpu,
                                  .memory = *memory,
                                  .written = *bytes,
                                  .printed = *bytes},
                       .paths = {.own = words[3]},
                       .argv = {}};
  auto word = words.begin() + kFixedWords;
  for (; words.end() - word > 1 && (*word == "--read" || *word == "--run"); word += 2)
    (*word == "--read" ? out.paths.readable : out.paths.runnable).push_back(word[1]);
  if (words.end() - word < 2 || *word != "--") return misuse;
  out.argv.assign(word + 1, words.end());
  return out;
}

int end_with_signal(int signal) {
  set_limit(RLIMIT_CORE, 0);
  (void)std::signal(signal, SIG_DFL);
  (void)std::raise(signal);
  return 1;
}

int end_like(const Ended& ended) {
  (void)write_all(STDOUT_FILENO, ended.printed);
  switch (ended.how) {
    case ProcessEnd::Exited: return ended.status;
    case ProcessEnd::Crashed: return end_with_signal(ended.status);
    case ProcessEnd::OutOfTime: return end_with_signal(SIGXCPU);
    case ProcessEnd::Talked: return end_with_signal(SIGXFSZ);
    case ProcessEnd::Waited: return end_with_signal(SIGALRM);
    case ProcessEnd::Overstepped: break;
  }
  if (!ended.report.empty())
    (void)write_all(STDOUT_FILENO, text("\nIt tried to {}.\n", ended.report.substr(0, 200)));
  return kOverstepped;
}

}  // namespace
}  // namespace orrery::platform

int main(int argc, char** argv) {
  using namespace orrery::platform;
  const auto ended =
      sandboxed_command({argv + 1, argv + argc}).and_then([](const SandboxedCommand& command) {
        return run_limited(command.argv, command.limits, command.paths);
      });
  if (ended) return end_like(*ended);
  (void)write_all(STDERR_FILENO, ended.error().detail + "\n");
  return kNotStarted;
}
