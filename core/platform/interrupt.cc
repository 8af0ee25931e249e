#include "platform/interrupt.h"

#include <sys/time.h>

namespace orrery::platform {

namespace {

volatile std::sig_atomic_t interrupted = 0;
volatile std::sig_atomic_t ends_waiting = 0;

void set_alarm(suseconds_t period) {
  const itimerval times{.it_interval = {.tv_sec = 0, .tv_usec = period},
                        .it_value = {.tv_sec = 0, .tv_usec = period}};
  (void)::setitimer(ITIMER_REAL, &times, nullptr);
}

// A Ctrl-C that arrives just before a blocking call would not interrupt it, so an alarm repeats until the flag has
// been read.
void note_interrupt(int /*signal*/) {
  constexpr suseconds_t kPeriod = 10'000;  // units: microseconds
  interrupted = 1;
  if (ends_waiting != 0) set_alarm(kPeriod);
}

void end_the_call(int /*signal*/) {}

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
  return interrupted != 0;
}

}  // namespace orrery::platform
