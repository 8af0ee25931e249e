#include "platform/interrupt.h"

#include <atomic>
#include <cerrno>
#include <fcntl.h>
#include <sys/time.h>
#include <unistd.h>

namespace orrery::platform {

namespace {

// Any thread may run a handler or read these flags. Lock-free atomics are safe for both.
static_assert(std::atomic<int>::is_always_lock_free);
std::atomic<int> interrupted = 0;
std::atomic<int> ends_waiting = 0;

void set_alarm(suseconds_t period) {
  const itimerval times{.it_interval = {.tv_sec = 0, .tv_usec = period},
                        .it_value = {.tv_sec = 0, .tv_usec = period}};
  (void)::setitimer(ITIMER_REAL, &times, nullptr);
}

// A Ctrl-C that arrives just before a blocking call would not interrupt it, so an alarm repeats until the flag has
// been read.
void note_interrupt(int /*signal*/) {
  constexpr suseconds_t kPeriod = 10'000;  // units: microseconds
  const int before = errno;
  interrupted = 1;
  if (ends_waiting != 0) set_alarm(kPeriod);
  errno = before;
}

void end_the_call(int /*signal*/) {}

std::atomic<int> deferred_signal = 0;

// Replacing the descriptor ends the input even if the signal arrives just before a read.
void note_hangup(int signal) {
  const int before = errno;
  deferred_signal = signal;
  const int nothing = ::open("/dev/null", O_RDONLY);
  ::dup2(nothing, STDIN_FILENO);
  ::close(nothing);
  errno = before;
}

// `nohup` ignores the signal, and that must stay so.
void defer_signal(int signal, DeferredHangup::SecondSignal second, struct sigaction& before) {
  ::sigaction(signal, nullptr, &before);
  if (before.sa_handler == SIG_IGN) return;
  struct sigaction noted = {};
  noted.sa_handler = note_hangup;
  const bool is_reset = second == DeferredHangup::SecondSignal::Ends;
  noted.sa_flags = is_reset ? static_cast<int>(SA_RESTART | SA_RESETHAND) : SA_RESTART;
  ::sigaction(signal, &noted, nullptr);
}

}  // namespace

Interrupt::Interrupt(Waiting waiting) : waiting_(waiting) {
  interrupted = 0;
  if (waiting_ == Waiting::Ends) {
    struct sigaction ends = {};  // without SA_RESTART
    ends.sa_handler = end_the_call;
    ::sigaction(SIGALRM, &ends, &alarm_before_);
    ends_waiting = 1;
  }
  struct sigaction noted = {};
  noted.sa_handler = note_interrupt;
  noted.sa_flags = SA_RESTART;
  ::sigaction(SIGINT, &noted, &before_);
}

Interrupt::~Interrupt() {
  ::sigaction(SIGINT, &before_, nullptr);
  if (waiting_ != Waiting::Ends) return;
  ends_waiting = 0;
  set_alarm(0);
  ::sigaction(SIGALRM, &alarm_before_, nullptr);
}

bool Interrupt::came() {
  return interrupted != 0 || deferred_signal != 0;
}

bool DeferredHangup::came() {
  return deferred_signal != 0;
}

DeferredHangup::DeferredHangup(SecondSignal second) {
  // A closing terminal sends SIGHUP twice, through the shell and from the kernel.
  defer_signal(SIGHUP, SecondSignal::IsIgnored, hangup_before_);
  defer_signal(SIGTERM, second, terminate_before_);
}

DeferredHangup::~DeferredHangup() {
  ::sigaction(SIGHUP, &hangup_before_, nullptr);
  ::sigaction(SIGTERM, &terminate_before_, nullptr);
  if (deferred_signal != 0) (void)std::raise(deferred_signal);
}

}  // namespace orrery::platform
