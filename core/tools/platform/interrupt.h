// Catches Ctrl-C during a long operation and sets a process-wide flag, so that the operation can stop cleanly and
// keep its partial results. At other times Ctrl-C ends the program as usual.
#pragma once

#include <csignal>
#include <cstdint>

namespace orrery::platform {

// Whether an interrupt ends this thread's blocking wait for input.
enum class Waiting : std::uint8_t { GoesOn, Ends };

class Interrupt {
 public:
  // Catches Ctrl-C for the lifetime of this object.
  explicit Interrupt(Waiting waiting = Waiting::GoesOn);
  Interrupt(const Interrupt&) = delete;
  Interrupt& operator=(const Interrupt&) = delete;
  ~Interrupt();

  // Reports whether Ctrl-C was pressed since the latest Interrupt was created, or a deferred signal has arrived.
  static bool came();

 private:
  Waiting waiting_;
  struct sigaction before_ = {};
  struct sigaction alarm_before_ = {};
};

// Delays the end of the program when its terminal is closed (SIGHUP) or it is told to end (SIGTERM), so that a session
// can save its work. The signal interrupts the running command and ends standard input. The destructor then lets the
// signal take its usual effect.
class DeferredHangup {
 public:
  // timeout(1) sends its SIGTERM twice, so work that always stops promptly should ignore the second.
  enum class SecondSignal : std::uint8_t { Ends, IsIgnored };
  explicit DeferredHangup(SecondSignal second = SecondSignal::Ends);
  DeferredHangup(const DeferredHangup&) = delete;
  DeferredHangup& operator=(const DeferredHangup&) = delete;
  ~DeferredHangup();

  static bool came();

 private:
  struct sigaction hangup_before_ = {};
  struct sigaction terminate_before_ = {};
};

}  // namespace orrery::platform
