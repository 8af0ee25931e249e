#include "platform/sandbox/sandbox.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/text.h"
#include "platform/sandbox/child_process.h"
#include "platform/sandbox/resource_limits.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

// In the new process, before the program: nothing here may fail halfway.
void take_limits(const Limits& limits, bool is_sandboxed) {
  set_limit(RLIMIT_CPU,
            (limits.process_cpu_ms > 0 ? limits.process_cpu_ms : limits.cpu_ms) / 1000 + 2);
  set_limit(RLIMIT_FSIZE, is_sandboxed ? 0 : limits.written);
  if (!limits.counts_resident_memory) set_limit(RLIMIT_AS, limits.memory);
}

// Watches over a process until it ends; the first limit that it passes ends it.
class Watch {
 public:
  Watch(Child process, const Limits& limits, bool has_children, int printed, int report_fd)
      : process_(std::move(process)),
        limits_(limits),
        has_children_(has_children),
        streams_{pollfd{printed, POLLIN, 0}, pollfd{report_fd, POLLIN, 0}} {}

  Ended until_the_end() {
    constexpr int kPollInterval = 20;  // units: ms
    while (streams_[0].fd >= 0 || streams_[1].fd >= 0) {
      ::poll(streams_.data(), streams_.size(), kPollInterval);
      listen(streams_[0], out_.printed);
      listen(streams_[1], out_.report);
      if (const auto passed = passed_limit()) return end(*passed);
    }
    for (;; ::poll(nullptr, 0, 1)) {
      if (const auto status = process_.status()) return classify_exit(*status);
      if (const auto passed = passed_limit()) return end(*passed);
    }
  }

 private:
  static void listen(pollfd& stream, std::string& out) {
    if (stream.fd < 0 || stream.revents == 0) return;
    if (!read_some(stream.fd, out)) stream.fd = -1;
  }

  // A compiler driver only waits while its children compute, so their time is what shows that it is alive.
  std::uint64_t cpu_time(std::uint64_t now) {
    constexpr std::uint64_t kScanInterval = 100;  // units: ms
    if (has_children_ && now - scanned_at_ >= kScanInterval) {
      // The sum drops when an orphan ends, so only its increases are added up.
      const std::uint64_t sum = process_.computed_by_group();
      of_group_ += sum - std::min(sum, last_sum_);
      last_sum_ = sum;
      scanned_at_ = now;
      processes_ = size_of_group(process_.id());
    }
    return std::max(process_.computed(), of_group_);
  }

  // Count only CPU time, because on a busy machine the process may have waited to be scheduled.
  std::optional<ProcessEnd> passed_limit() {
    constexpr std::size_t kMaxReportBytes = 1U << 24U;
    if (out_.printed.size() > limits_.printed || out_.report.size() > kMaxReportBytes)
      return ProcessEnd::Talked;
    const std::uint64_t now = milliseconds_of(CLOCK_MONOTONIC);
    const std::uint64_t computed = cpu_time(now);
    if (processes_ > limits_.processes) {
      out_.report = text("run more than {} processes at once", limits_.processes);
      return ProcessEnd::Overstepped;
    }
    if (computed != computed_) alive_ = now;
    computed_ = computed;
    if (computed > limits_.cpu_ms) return ProcessEnd::OutOfTime;
    if (limits_.counts_resident_memory && process_.resident() > limits_.memory) {
      out_.report = "use more memory than its limit";
      return ProcessEnd::Overstepped;
    }
    if (now - alive_ > limits_.idle_ms) return ProcessEnd::Waited;
    return std::nullopt;
  }

  Ended end(ProcessEnd how) {
    process_.end();
    out_.how = how;
    out_.printed.resize(std::min<std::size_t>(out_.printed.size(), limits_.printed));
    return std::move(out_);
  }

  Ended classify_exit(int status) {
    if (WIFSIGNALED(status)) {
      out_.status = WTERMSIG(status);
      out_.how = out_.status == SIGXCPU ? ProcessEnd::OutOfTime : ProcessEnd::Crashed;
    } else {
      out_.status = WEXITSTATUS(status);
      if (out_.status == kOverstepped) out_.how = ProcessEnd::Overstepped;
    }
    return std::move(out_);
  }

  Child process_;
  const Limits& limits_;
  bool has_children_;
  std::uint64_t alive_ = milliseconds_of(CLOCK_MONOTONIC);  // when it was last seen computing
  std::uint64_t computed_ = 0;                              // units: ms
  std::uint64_t scanned_at_ = alive_;
  std::uint64_t last_sum_ = 0;
  std::uint64_t of_group_ = 0;
  std::uint64_t processes_ = 0;
  std::array<pollfd, 2> streams_;
  Ended out_;
};

Result<Ended> run(const std::vector<std::string>& argv, const Limits& limits,
                  const SandboxPaths& paths, bool is_sandboxed) {
  Pipe printed(O_CLOEXEC);
  Pipe report_pipe(O_CLOEXEC);
  if (!printed.to.is_open() || !report_pipe.to.is_open())
    return failed("be given a pipe", argv.front());
  using Policy = SyscallFilter::Policy;
  auto filter = SyscallFilter::of(is_sandboxed ? Policy::SingleThreaded : Policy::Build);
  if (!filter) return fail(filter.error());
  const auto rules = rules_or_none(paths);
  if (!rules) return fail(rules.error());
  ChildEnvironment environment(limits.variables, paths.own);
  const std::uint64_t max_tasks = task_limit();
  auto process = Child::start(argv, [&] {
    environment.install();
    // The watch counts processes only now and then. In between, the kernel holds back a flood of them.
    set_limit(RLIMIT_NPROC, max_tasks);
    // Without a terminal of its own, and with all that it starts in one group.
    ::setsid();
    ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    ::dup2(printed.to.number(), STDOUT_FILENO);
    ::dup2(printed.to.number(), STDERR_FILENO);
    // The rules, or one of the pipes' other ends, may have the report's number. Neither is needed after this.
    if (rules->is_open() && !enter(rules->number())) return false;
    ::dup2(report_pipe.to.number(), kTells);
    if (report_pipe.to.number() == kTells) ::fcntl(kTells, F_SETFD, 0);
    take_limits(limits, is_sandboxed);
    return filter->install();
  });
  if (!process) return fail(process.error());
  printed.to.close();
  report_pipe.to.close();
  Ended ended = Watch(std::move(*process), limits, !is_sandboxed, printed.from.number(),
                      report_pipe.from.number())
                    .until_the_end();
  if (ended.how != ProcessEnd::Exited) return ended;
  if (ended.status == Child::kNoWall) {
    return fail(Errc::Io, argv.front() +
                              ": the program was not started, because its sandbox (Landlock rules "
                              "and seccomp filter) could not be set up" +
                              (ended.printed.empty() ? "" : ": ") + ended.printed);
  }
  if (ended.status == Child::kNoProgram)
    return fail(Errc::Io, argv.front() + ": there is no such program");
  return ended;
}

void make_files_executable(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::recursive_directory_iterator one(folder, error), end; one != end; one.increment(error)) {
    if (!fs::is_regular_file(one->symlink_status(error))) continue;
    fs::permissions(one->path(), fs::perms::owner_exec, fs::perm_options::add, error);
  }
}

}  // namespace

Result<Ended> run_sandboxed(const std::vector<std::string>& argv, const Limits& limits,
                            const SandboxPaths& paths) {
  return run(argv, limits, paths, true);
}

Result<Ended> run_limited(const std::vector<std::string>& argv, const Limits& limits,
                          const SandboxPaths& paths) {
  auto ended = run(argv, limits, paths, false);
  if (!paths.own.empty()) make_files_executable(paths.own);
  return ended;
}

}  // namespace orrery::platform
