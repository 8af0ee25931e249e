#include "platform/sandbox/child_process.h"

#include <csignal>
#include <fstream>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

#include "platform/sandbox/resource_limits.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

const std::thread::id main_thread = std::this_thread::get_id();

}  // namespace

Result<Child> Child::start(const std::vector<std::string>& argv,
                           const std::function<bool()>& prepare) {
  std::vector<char*> arguments;
  arguments.reserve(argv.size() + 1);
  for (const std::string& word : argv) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  // The kernel ties a child to the thread that started it, and any other thread may end before the child should.
  const bool is_tied = std::this_thread::get_id() == main_thread;
  const pid_t parent = ::getpid();
  const pid_t process = ::fork();
  if (process < 0) return failed("start", argv.front());
  if (process > 0) return Child(process);
  if (is_tied && !end_with_parent(parent)) ::_exit(kNoProgram);
  set_limit(RLIMIT_CORE, 0);
  // A descriptor that the user's shell left open would bypass every check on paths.
  close_inherited_on_exec();
  if (!prepare()) ::_exit(kNoWall);
  ::execvp(arguments[0], arguments.data());
  ::_exit(kNoProgram);
}

void Child::end() {
  if (process_ <= 0) return;
  ::kill(-process_, SIGKILL);
  ::kill(process_, SIGKILL);
  (void)wait();
}

void Child::set_paused(bool is_paused) const {
  if (process_ > 0) ::kill(process_, is_paused ? SIGSTOP : SIGCONT);
}

int Child::wait() {
  return status_of(std::exchange(process_, -1));
}

std::optional<int> Child::status() {
  siginfo_t ended = {};
  const int looked =
      ::waitid(P_PID, static_cast<id_t>(process_), &ended, WEXITED | WNOHANG | WNOWAIT);
  if (looked == 0 && ended.si_pid == 0) return std::nullopt;
  // Ends what it left running, while the zombie still keeps the group's ID from being reused.
  if (looked == 0) ::kill(-process_, SIGKILL);
  return wait();
}

std::uint64_t Child::computed() const {
  return cpu_ms_of_process(process_);
}

std::uint64_t Child::computed_by_group() const {
  return cpu_ms_of_group(process_);
}

std::uint64_t Child::resident() const {
  std::ifstream sizes("/proc/" + std::to_string(process_) + "/statm");
  std::uint64_t reserved = 0;
  std::uint64_t pages = 0;
  sizes >> reserved >> pages;
  return pages * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

std::uint64_t milliseconds_of(clockid_t clock) {
  timespec now{};
  if (::clock_gettime(clock, &now) != 0) return 0;
  return static_cast<std::uint64_t>(now.tv_sec) * 1000 +
         static_cast<std::uint64_t>(now.tv_nsec) / 1'000'000;
}

}  // namespace orrery::platform
