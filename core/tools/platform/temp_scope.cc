#include "platform/temp_scope.h"

#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <poll.h>
#include <unistd.h>

namespace orrery::platform {

namespace {

[[noreturn]] void remove_when_closed(int alive, const std::string& folder) {
  // Leaves the terminal's process group, which Ctrl-C ends, and does not keep a caller's pipes open.
  ::setsid();
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (stream != alive) ::close(stream);
  }
  for (std::string ignored; read_some(alive, ignored);) ignored.clear();
  // A compiler that is still ending can add a file meanwhile.
  constexpr int kTries = 20;
  constexpr int kPause = 100;  // units: ms
  for (int i = 0; i < kTries; ++i, ::poll(nullptr, 0, kPause)) {
    std::error_code error;
    std::filesystem::remove_all(folder, error);
    if (!error) break;
  }
  ::_exit(0);
}

}  // namespace

TempScope::TempScope() : before_(variable("TMPDIR")), alive_(O_CLOEXEC) {
  if (directory_.folder().empty() || !alive_.to.is_open()) return;
  // On a busy machine, Ctrl-C can come before the cleaner has run far enough to leave the process group.
  sigset_t from_terminal;
  sigset_t blocked_before;
  sigemptyset(&from_terminal);
  for (const int signal : {SIGINT, SIGQUIT, SIGHUP}) sigaddset(&from_terminal, signal);
  ::pthread_sigmask(SIG_BLOCK, &from_terminal, &blocked_before);
  cleaner_ = ::fork();
  if (cleaner_ == 0) {
    alive_.to.close();
    remove_when_closed(alive_.from.number(), directory_.folder());
  }
  ::pthread_sigmask(SIG_SETMASK, &blocked_before, nullptr);
  ::setenv("TMPDIR", directory_.folder().c_str(), 1);
}

TempScope::~TempScope() {
  if (before_.empty()) {
    ::unsetenv("TMPDIR");
  } else {
    ::setenv("TMPDIR", before_.c_str(), 1);
  }
  if (cleaner_ <= 0) return;
  ::kill(cleaner_, SIGKILL);
  (void)status_of(cleaner_);
}

}  // namespace orrery::platform
