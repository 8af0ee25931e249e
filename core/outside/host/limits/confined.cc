#include "host/limits/confined.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <ctime>
#include <fcntl.h>
#include <optional>
#include <poll.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/text.h"
#include "host/descriptor.h"
#include "host/limits/walls.h"

namespace orrery::host {

namespace {

std::uint64_t milliseconds(clockid_t clock) {
  timespec now{};
  if (::clock_gettime(clock, &now) != 0) return 0;
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 +
         static_cast<std::uint64_t>(now.tv_nsec) / 1'000'000;
}

void limit(decltype(RLIMIT_CPU) what, std::uint64_t most) {
  const rlimit both{most, most};
  ::setrlimit(what, &both);
}

// In the new process, before the program: nothing here may fail halfway.
void take_limits(const Limits& limits, bool is_confined) {
  limit(RLIMIT_CORE, 0);
  limit(RLIMIT_CPU, limits.cpu_ms / 1000 + 2);
  limit(RLIMIT_FSIZE, is_confined ? 0 : limits.written);
#ifndef __SANITIZE_ADDRESS__
  limit(RLIMIT_AS, limits.memory);
#endif
}

class Pipe {
 public:
  Pipe() : is_open_(::pipe2(ends_.data(), O_CLOEXEC) == 0), read_(ends_[0]), write_(ends_[1]) {}

  bool is_open() const { return is_open_; }

  int read_end() const { return read_.number(); }

  int write_end() const { return write_.number(); }

  void close_write_end() { write_.close(); }

 private:
  std::array<int, 2> ends_{-1, -1};
  bool is_open_;
  Descriptor read_;
  Descriptor write_;
};

std::vector<char*> arguments_of(const std::vector<std::string>& words) {
  std::vector<char*> out;
  for (const std::string& word : words) out.push_back(const_cast<char*>(word.c_str()));
  out.push_back(nullptr);
  return out;
}

// What can be read now is added. False = there will be nothing more.
bool read_into(int descriptor, std::string& out) {
  std::array<char, 16 * 1024> bytes{};
  const ssize_t count = ::read(descriptor, bytes.data(), bytes.size());
  if (count > 0) out.append(bytes.data(), static_cast<std::size_t>(count));
  return count > 0 || (count < 0 && errno == EINTR);
}

// Watches over a process until it ends; the first limit that it passes ends it.
class Watch {
 public:
  Watch(pid_t process, const Limits& limits, int printed, int told)
      : process_(process), limits_(limits), alive_(milliseconds(CLOCK_MONOTONIC)) {
    streams_ = {pollfd{printed, POLLIN, 0}, pollfd{told, POLLIN, 0}};
    if (::clock_getcpuclockid(process, &clock_) != 0) clock_ = CLOCK_MONOTONIC;
  }

  Ended until_the_end() {
    constexpr int kPatience = 20;  // units: ms
    int status = 0;
    while (streams_[0].fd >= 0 || streams_[1].fd >= 0) {
      ::poll(streams_.data(), streams_.size(), kPatience);
      listen(streams_[0], out_.printed);
      listen(streams_[1], out_.told);
      if (const auto passed = passed_limit()) return end(*passed);
    }
    while (::waitpid(process_, &status, WNOHANG) == 0) {
      if (const auto passed = passed_limit()) return end(*passed);
      ::poll(nullptr, 0, 1);
    }
    return judge(status);
  }

 private:
  static void listen(pollfd& stream, std::string& out) {
    if (stream.fd < 0 || stream.revents == 0) return;
    if (!read_into(stream.fd, out)) stream.fd = -1;
  }

  // Only what it has computed counts: on a busy machine it may have had to stand in line.
  std::optional<ProcessEnd> passed_limit() {
    constexpr std::size_t kTold = 1U << 24U;
    if (out_.printed.size() > limits_.printed || out_.told.size() > kTold)
      return ProcessEnd::Talked;
    const std::uint64_t now = milliseconds(CLOCK_MONOTONIC);
    const std::uint64_t computed = clock_ == CLOCK_MONOTONIC ? 0 : milliseconds(clock_);
    if (computed != computed_) alive_ = now;
    computed_ = computed;
    if (computed > limits_.cpu_ms) return ProcessEnd::OutOfTime;
    if (now - alive_ > limits_.idle_ms) return ProcessEnd::Waited;
    return std::nullopt;
  }

  // With all that it has started.
  Ended end(ProcessEnd how) {
    ::kill(-process_, SIGKILL);
    ::kill(process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
    out_.how = how;
    out_.printed.resize(std::min<std::size_t>(out_.printed.size(), limits_.printed));
    return std::move(out_);
  }

  Ended judge(int status) {
    if (WIFSIGNALED(status)) {
      out_.status = WTERMSIG(status);
      out_.how = out_.status == SIGXCPU ? ProcessEnd::OutOfTime : ProcessEnd::Crashed;
    } else {
      out_.status = WEXITSTATUS(status);
      if (out_.status == kOverstepped) out_.how = ProcessEnd::Overstepped;
    }
    return std::move(out_);
  }

  pid_t process_;
  const Limits& limits_;
  std::uint64_t alive_;         // when it was last seen computing
  std::uint64_t computed_ = 0;  // units: ms
  clockid_t clock_ = CLOCK_MONOTONIC;
  std::array<pollfd, 2> streams_{};
  Ended out_;
};

// In the new process. False = one could not be built.
bool stand_behind_walls(int rules, bool is_confined) {
  if (rules >= 0 && !enter(rules)) return false;
  return is_confined ? stand_behind_first_wall() : stand_alone(true);
}

Result<Ended> run(const std::vector<std::string>& words, const Limits& limits, const Rooms& rooms,
                  bool is_confined) {
  Pipe printed;
  Pipe told;
  if (!printed.is_open() || !told.is_open()) return failed("be given a pipe", words.front());
  const Descriptor rules(rules_or_none(rooms));
  std::vector<char*> arguments = arguments_of(words);
  const pid_t process = ::fork();
  if (process < 0) return failed("start", words.front());
  if (process == 0) {
    // Without a terminal of its own, and with all that it starts in one group.
    ::setsid();
    const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
    ::dup2(nothing, STDIN_FILENO);
    ::dup2(printed.write_end(), STDOUT_FILENO);
    ::dup2(printed.write_end(), STDERR_FILENO);
    // The number may be taken by one of the pipes' other ends, which the new process does not need.
    ::dup2(told.write_end(), kTells);
    if (told.write_end() == kTells) ::fcntl(kTells, F_SETFD, 0);
    take_limits(limits, is_confined);
    if (!stand_behind_walls(rules.number(), is_confined)) ::_exit(126);
    ::execvp(arguments[0], arguments.data());
    ::_exit(127);
  }
  printed.close_write_end();
  told.close_write_end();
  Watch watch(process, limits, printed.read_end(), told.read_end());
  Ended ended = watch.until_the_end();
  if (ended.how == ProcessEnd::Exited && (ended.status == 126 || ended.status == 127)) {
    return fail(Errc::Io, words.front() + (ended.status == 127 ? ": there is no such program"
                                                               : ": cannot be confined"));
  }
  return ended;
}

}  // namespace

Result<Ended> run_confined(const std::vector<std::string>& words, const Limits& limits,
                           const Rooms& rooms) {
  const std::string why = why_not_confined();
  if (!why.empty()) return fail(Errc::WrongUse, why);
  return run(words, limits, rooms, true);
}

Result<Ended> run_limited(const std::vector<std::string>& words, const Limits& limits,
                          const Rooms& rooms) {
  return run(words, limits, rooms, false);
}

Result<int> run_at_terminal(const std::vector<std::string>& words) {
  const std::string why = why_not_confined();
  if (!why.empty()) return fail(Errc::WrongUse, why);
  std::vector<char*> arguments = arguments_of(words);
  const pid_t process = ::fork();
  if (process < 0) return failed("start", words.front());
  if (process == 0) {
    limit(RLIMIT_CORE, 0);
    if (!stand_behind_first_wall()) ::_exit(126);
    ::execvp(arguments[0], arguments.data());
    ::_exit(127);
  }
  // Ctrl-C is for the one at the prompt.
  const auto before = ::signal(SIGINT, SIG_IGN);
  int status = 0;
  while (::waitpid(process, &status, 0) < 0 && errno == EINTR) {
  }
  ::signal(SIGINT, before);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 1;
}

}  // namespace orrery::host
