#include "host/limits/companion.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <fcntl.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

#include "base/text.h"
#include "host/descriptor.h"
#include "host/limits/walls.h"

namespace orrery::host {
namespace {

// How it ended before the program began.
constexpr int kNoWall = 126;
constexpr int kNoProgram = 127;
// What is kept of what it writes on standard error.
constexpr std::size_t kBeside = std::size_t{64} * 1024;

std::uint64_t milliseconds_of(clockid_t clock) {
  timespec now{};
  if (::clock_gettime(clock, &now) != 0) return 0;
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 +
         static_cast<std::uint64_t>(now.tv_nsec) / 1'000'000;
}

// Whoever starts this may have a tighter one.
void set_limit(decltype(RLIMIT_CPU) what, std::uint64_t most) {
  rlimit known{};
  if (::getrlimit(what, &known) == 0) most = std::min<std::uint64_t>(most, known.rlim_max);
  const rlimit both{most, most};
  ::setrlimit(what, &both);
}

// In the new process. Virtual memory is not what is used: some runtimes reserve far more than they ever touch.
[[noreturn]] void become(const std::array<int, 3>& streams, const Companion::Limits& limits,
                         std::vector<char*>& arguments) {
  ::setsid();
  for (int i = 0; i < 3; ++i) ::dup2(streams[static_cast<std::size_t>(i)], i);
  set_limit(RLIMIT_CORE, 0);
  set_limit(RLIMIT_FSIZE, 0);
  set_limit(RLIMIT_DATA, limits.memory);
  if (!stand_behind_first_wall_with_threads()) ::_exit(kNoWall);
  ::execvp(arguments[0], arguments.data());
  ::_exit(kNoProgram);
}

void close_all(std::initializer_list<int> numbers) {
  for (const int number : numbers) {
    if (number >= 0) ::close(number);
  }
}

}  // namespace

Result<Companion> Companion::start(const std::vector<std::string>& words, const Limits& limits) {
  const std::string why = why_not_confined();
  if (!why.empty()) return fail(Errc::WrongUse, why);
  std::vector<char*> arguments;
  for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  // Numbers from 3 on, so that none is in another's way in the new process.
  std::array<std::array<int, 2>, 3> pipes{};
  for (auto& pipe : pipes) {
    if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return failed("be given a pipe", words.front());
  }
  const std::array<int, 3> theirs{pipes[0][0], pipes[1][1], pipes[2][1]};
  Companion out;
  out.limits_ = limits;
  out.process_ = ::fork();
  if (out.process_ == 0) become(theirs, limits, arguments);
  close_all({theirs[0], theirs[1], theirs[2]});
  out.to_ = pipes[0][1];
  out.from_ = pipes[1][0];
  out.beside_ = pipes[2][0];
  if (out.process_ < 0) return failed("start", words.front());
  ::fcntl(out.to_, F_SETFL, O_NONBLOCK);
  ::fcntl(out.beside_, F_SETFL, O_NONBLOCK);
  ::fcntl(out.from_, F_SETFL, O_NONBLOCK);
  return out;
}

Companion::Companion(Companion&& other) noexcept
    : process_(std::exchange(other.process_, -1)),
      to_(std::exchange(other.to_, -1)),
      from_(std::exchange(other.from_, -1)),
      beside_(std::exchange(other.beside_, -1)),
      limits_(other.limits_),
      unread_(std::move(other.unread_)),
      has_answered_(other.has_answered_) {}

Companion& Companion::operator=(Companion&& other) noexcept {
  std::swap(process_, other.process_);
  std::swap(to_, other.to_);
  std::swap(from_, other.from_);
  std::swap(beside_, other.beside_);
  std::swap(limits_, other.limits_);
  std::swap(unread_, other.unread_);
  std::swap(has_answered_, other.has_answered_);
  return *this;
}

Companion::~Companion() {
  end();
  close_all({to_, from_, beside_});
}

// With all that it has started.
void Companion::end() {
  if (process_ <= 0) return;
  ::kill(-process_, SIGKILL);
  ::kill(process_, SIGKILL);
  ::waitpid(process_, nullptr, 0);
  process_ = -1;
}

std::uint64_t Companion::computed() const {
  clockid_t clock{};
  return ::clock_getcpuclockid(process_, &clock) == 0 ? milliseconds_of(clock) : 0;
}

namespace {

// False = there will be nothing more.
bool read_more(int from, std::string& out) {
  std::array<char, 16 * 1024> bytes{};
  for (;;) {
    const ssize_t count = ::read(from, bytes.data(), bytes.size());
    if (count == 0) return false;
    if (count < 0) return errno == EAGAIN || errno == EINTR;
    out.append(bytes.data(), static_cast<std::size_t>(count));
    if (static_cast<std::size_t>(count) < bytes.size()) return true;
  }
}

}  // namespace

bool Companion::take_lines(Answers& out, std::size_t count) {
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

Companion::Answers Companion::ended(Answers out, ProcessEnd how) {
  out.has_ended = true;
  out.how = how;
  int status = 0;
  if (how == ProcessEnd::Exited && ::waitpid(process_, &status, 0) == process_) {
    process_ = -1;
    out.how = WIFSIGNALED(status) ? ProcessEnd::Crashed : ProcessEnd::Exited;
    out.status = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
  }
  end();
  (void)read_more(beside_, out.beside);
  if (out.beside.size() > kBeside) out.beside.erase(0, out.beside.size() - kBeside);
  return out;
}

// While it has not taken all the questions, it may already say more than fits into the pipe.
Companion::Answers Companion::ask(std::string_view lines, std::size_t count) {
  constexpr int kPatience = 20;  // units: ms
  Answers out;
  std::uint64_t alive = milliseconds_of(CLOCK_MONOTONIC);
  std::uint64_t before = 0;  // what it had computed when the last answer came
  std::uint64_t known = 0;
  bool has_waited = false;
  std::size_t had = 0;
  const std::uint64_t more = has_answered_ ? 1 : 5;
  while (!take_lines(out, count)) {
    if (unread_.size() > limits_.line) return ended(std::move(out), ProcessEnd::Talked);
    if (!lines.empty()) {
      const ssize_t written = ::write(to_, lines.data(), lines.size());
      if (written > 0) lines.remove_prefix(static_cast<std::size_t>(written));
    }
    std::array<pollfd, 3> streams{pollfd{from_, POLLIN, 0}, pollfd{beside_, POLLIN, 0},
                                  pollfd{to_, POLLOUT, 0}};
    const int ready = ::poll(streams.data(), lines.empty() ? 2 : 3, kPatience);
    if (streams[1].revents != 0) {
      (void)read_more(beside_, out.beside);
      if (out.beside.size() > 2 * kBeside) out.beside.erase(0, out.beside.size() - kBeside);
    }
    if (streams[0].revents != 0 && !read_more(from_, unread_)) {
      (void)take_lines(out, count);
      return ended(std::move(out), ProcessEnd::Exited);
    }
    if (ready > 0 && out.lines.size() == had) continue;
    // Only what it computes counts: on a busy machine it may have had to stand in line.
    const std::uint64_t now = milliseconds_of(CLOCK_MONOTONIC);
    const std::uint64_t spent = computed();
    if (!has_waited || out.lines.size() != had) before = spent;
    if (spent != known || out.lines.size() != had) alive = now;
    has_waited = true, known = spent, had = out.lines.size();
    if (spent - before > limits_.cpu_ms * more) return ended(std::move(out), ProcessEnd::OutOfTime);
    if (now - alive > limits_.idle_ms * more) return ended(std::move(out), ProcessEnd::Waited);
  }
  // What it had written beside the answer, poll() told together with it.
  has_answered_ = true;
  return out;
}

std::string Companion::left_over() {
  (void)read_more(from_, unread_);
  return std::exchange(unread_, {});
}

}  // namespace orrery::host
