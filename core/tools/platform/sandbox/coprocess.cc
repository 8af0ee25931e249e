#include "platform/sandbox/coprocess.h"

#include <array>
#include <cerrno>
#include <fcntl.h>
#include <optional>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

#include "platform/sandbox/environment.h"
#include "platform/sandbox/resource_limits.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"

namespace orrery::platform {
namespace {

// How much of the program's standard error is kept.
constexpr std::size_t kMaxStderrBytes = std::size_t{64} * 1024;
constexpr int kPollMs = 20;

// Appends the available bytes to `out`. Returns false at the end of the input or on an error.
bool read_more(const Descriptor& from, std::string& out) {
  std::array<char, std::size_t{16} * 1024> bytes{};
  for (;;) {
    const ssize_t count = ::read(from.number(), bytes.data(), bytes.size());
    if (count == 0) return false;
    if (count < 0) return errno == EAGAIN || errno == EINTR;
    out.append(bytes.data(), static_cast<std::size_t>(count));
    if (static_cast<std::size_t>(count) < bytes.size()) return true;
  }
}

// Removes what was written from `lines`.
void write_what_fits(const Descriptor& to, std::string_view& lines) {
  if (lines.empty()) return;
  const ssize_t written = ::write(to.number(), lines.data(), lines.size());
  if (written > 0) lines.remove_prefix(static_cast<std::size_t>(written));
}

void read_standard_error(Descriptor& from, std::string& out) {
  if (!read_more(from, out)) from.close();
  if (out.size() > 2 * kMaxStderrBytes) out.erase(0, out.size() - kMaxStderrBytes);
}

// Measures the time since a program's last answer against its limits. units: ms
class AnswerClock {
 public:
  AnswerClock(const Coprocess::Limits& limits, std::uint64_t factor)
      : max_cpu_ms_(limits.cpu_ms * factor), max_idle_ms_(limits.idle_ms * factor) {}

  bool is_due(std::uint64_t now, std::size_t answers) const {
    return answers != answers_ || now - looked_ >= kPollMs;
  }

  // Counts only CPU time (`spent`), because on a busy machine the process may have waited to be scheduled.
  std::optional<ProcessEnd> exceeded(std::uint64_t now, std::size_t answers, std::uint64_t spent) {
    if (!has_looked_ || answers != answers_) spent_at_answer_ = spent;
    if (spent != spent_ || answers != answers_) alive_ = now;
    has_looked_ = true;
    looked_ = now;
    spent_ = spent;
    answers_ = answers;
    if (spent - spent_at_answer_ > max_cpu_ms_) return ProcessEnd::OutOfTime;
    if (now - alive_ > max_idle_ms_) return ProcessEnd::Waited;
    return std::nullopt;
  }

 private:
  std::uint64_t max_cpu_ms_;
  std::uint64_t max_idle_ms_;
  std::uint64_t alive_ = milliseconds_of(CLOCK_MONOTONIC);
  std::uint64_t looked_ = alive_;
  std::uint64_t spent_at_answer_ = 0;
  std::uint64_t spent_ = 0;
  std::size_t answers_ = 0;
  bool has_looked_ = false;
};

// Waits for the program's output, for its standard error, or for room to write `lines`. False = none came.
bool poll_coprocess(std::array<pollfd, 3>& streams, std::string_view lines, bool has_output) {
  return ::poll(streams.data(), lines.empty() ? 2 : 3, has_output ? kPollMs : 1) > 0;
}

}  // namespace

Result<Coprocess> Coprocess::start(const std::vector<std::string>& argv, const Limits& limits,
                                   const SandboxPaths& paths) {
  using Policy = SyscallFilter::Policy;
  auto filter = SyscallFilter::of(paths.is_anywhere() ? Policy::Threaded : Policy::SingleThreaded);
  if (!filter) return fail(filter.error());
  const auto rules = rules_or_none(paths);
  if (!rules) return fail(rules.error());
  // Use descriptors from 3 on, so that none collides with a standard stream in the new process.
  Pipe input_pipe(O_CLOEXEC);
  Pipe output_pipe(O_CLOEXEC);
  Pipe beside(O_CLOEXEC);
  if (!input_pipe.to.is_open() || !output_pipe.to.is_open() || !beside.to.is_open()) {
    return failed("create a pipe for", argv.front());
  }
  // A forgotten breakpoint() would read the requests as debugger commands.
  ChildEnvironment environment(paths.is_anywhere() ? Inherited::All : Inherited::Listed, paths.own,
                               {"PYTHONBREAKPOINT=0"});
  const std::uint64_t max_tasks = task_limit();
  auto process = Child::start(argv, [&] {
    environment.install();
    set_limit(RLIMIT_NPROC, max_tasks);
    ::setsid();
    ::dup2(input_pipe.from.number(), STDIN_FILENO);
    ::dup2(output_pipe.to.number(), STDOUT_FILENO);
    ::dup2(beside.to.number(), STDERR_FILENO);
    set_limit(RLIMIT_FSIZE, 0);
    // Virtual memory is not what is used: some runtimes reserve far more than they ever touch.
    set_limit(RLIMIT_DATA, limits.memory);
    return (!rules->is_open() || enter(rules->number())) && filter->install();
  });
  if (!process) return fail(process.error());
  Coprocess out(std::move(*process), limits);
  out.to_ = std::move(input_pipe.to);
  out.its_input_ = std::move(input_pipe.from);
  out.from_ = std::move(output_pipe.from);
  out.beside_ = std::move(beside.from);
  for (const Descriptor* end : {&out.to_, &out.from_, &out.beside_})
    ::fcntl(end->number(), F_SETFL, O_NONBLOCK);
  return out;
}

bool Coprocess::take_lines(Answers& out, std::size_t count) {
  std::size_t begin = 0;
  for (; out.lines.size() < count; ++begin) {
    const std::size_t end = unread_.find('\n', begin);
    if (end == std::string::npos) break;
    out.lines.push_back(unread_.substr(begin, end - begin));
    begin = end;
  }
  unread_.erase(0, begin);
  return out.lines.size() == count;
}

Coprocess::Answers Coprocess::ended(Answers out, ProcessEnd how, int status) {
  out.has_ended = true;
  out.how = how;
  if (how == ProcessEnd::Exited) {
    out.how = WIFSIGNALED(status) ? ProcessEnd::Crashed : ProcessEnd::Exited;
    out.status = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
  }
  process_.end();
  (void)read_more(beside_, out.beside);
  if (out.beside.size() > kMaxStderrBytes) out.beside.erase(0, out.beside.size() - kMaxStderrBytes);
  return out;
}

// Reads while writing, because the program may fill its output pipe before it has read all requests.
Coprocess::Answers Coprocess::ask(std::string_view lines, std::size_t count) {
  Answers out;
  AnswerClock answer_clock(limits_, has_answered_ ? 1U : 5U);
  while (!take_lines(out, count)) {
    if (unread_.size() > limits_.line) return ended(std::move(out), ProcessEnd::Talked);
    write_what_fits(to_, lines);
    std::array<pollfd, 3> streams{pollfd{from_.number(), POLLIN, 0},
                                  pollfd{beside_.number(), POLLIN, 0},
                                  pollfd{to_.number(), POLLOUT, 0}};
    const bool is_ready = poll_coprocess(streams, lines, from_.is_open());
    if (streams[1].revents != 0) read_standard_error(beside_, out.beside);
    if (streams[0].revents != 0 && !read_more(from_, unread_)) from_.close();
    // A process may keep running after it closes its output.
    if (const auto status = from_.is_open() ? std::nullopt : process_.status()) {
      (void)take_lines(out, count);
      return ended(std::move(out), ProcessEnd::Exited, *status);
    }
    const std::uint64_t now = milliseconds_of(CLOCK_MONOTONIC);
    if (is_ready && !answer_clock.is_due(now, out.lines.size())) continue;
    if (const auto how = answer_clock.exceeded(now, out.lines.size(), process_.computed())) {
      return ended(std::move(out), *how);
    }
  }
  // The program may have written to both streams after the last poll().
  if (beside_.is_open()) read_standard_error(beside_, out.beside);
  has_answered_ = true;
  return out;
}

}  // namespace orrery::platform
