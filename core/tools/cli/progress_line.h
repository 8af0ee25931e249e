// ProgressLine shows on standard error that a long operation is still working. A terminal gets one line that is
// rewritten, and a log file gets a new line now and then. A short operation prints nothing.
#pragma once

#include <chrono>
#include <string>

#include "cli/print.h"
#include "platform/terminal.h"

namespace orrery::cli {

class ProgressLine {
 public:
  ProgressLine() = default;
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine() { clear(); }

  double seconds() const { return std::chrono::duration<double>(Clock::now() - began_).count(); }
  bool is_due() const { return Clock::now() >= shown_ + std::chrono::seconds(is_watched_ ? 1 : 5); }
  void show(const std::string& words) {
    clear();
    err(is_watched_ ? words : words + "\n");
    width_ = is_watched_ ? words.size() : 0;
    shown_ = Clock::now();
  }
  // Call it before printing anything else.
  void clear() {
    if (width_ > 0) err("\r" + std::string(width_, ' ') + "\r");
    width_ = 0;
  }

 private:
  using Clock = std::chrono::steady_clock;

  bool is_watched_ = platform::is_terminal(platform::StandardStream::Err);
  Clock::time_point began_ = Clock::now();
  Clock::time_point shown_ = began_;
  std::size_t width_ = 0;
};

}  // namespace orrery::cli
