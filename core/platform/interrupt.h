// Interrupt: Ctrl-C while something runs is noted, not obeyed, so that whoever runs it can stop and keep what there is.
//   used by: cli (console, lab)    uses: signals
//   ideas:   one flag for the process, as there is one keyboard. Outside of such a time Ctrl-C ends the program as
//            usual.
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
