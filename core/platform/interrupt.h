// Catches Ctrl-C during a long operation and sets a process-wide flag, so that the operation can stop cleanly and
// keep its partial results. At other times Ctrl-C ends the program as usual.
#pragma once

#include <csignal>
#include <cstdint>

namespace orrery::platform {

// What it means for a call that waits for input, of this thread.
enum class Waiting : std::uint8_t { GoesOn, Ends };

class Interrupt {
 public:
  // From here on, until it is destroyed.
  explicit Interrupt(Waiting waiting = Waiting::GoesOn);
  Interrupt(const Interrupt&) = delete;
  Interrupt& operator=(const Interrupt&) = delete;
  ~Interrupt();

  // Since the last one began.
  static bool came();

 private:
  Waiting waiting_;
  struct sigaction before_ = {};
  struct sigaction alarm_before_ = {};
};

}  // namespace orrery::platform
