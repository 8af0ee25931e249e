// LongWork tracks the command or other long work that is running: whether there is any, how far it has come, and
// whether the user has asked it to stop.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "base/progress_callback.h"
#include "base/result.h"

namespace orrery::gui {

class LongWork {
 public:
  // Called often, between two steps. It may repaint or call stop(). `all` is 0 if the total is unknown.
  using Poll = std::function<void(std::uint64_t done, std::uint64_t all)>;

  explicit LongWork(Poll poll) : poll_(std::move(poll)) {}

  // A command has no description.
  void begin(std::string description = {});
  void end();
  // Ends the work before its next step.
  void stop() { is_stopped_ = is_running_; }

  bool is_running() const { return is_running_; }
  // Whether the running work, or else the last one, was stopped.
  bool is_stopped() const { return is_stopped_; }
  // With the percentage done, if that is known.
  std::string description() const;

  ProgressCallback progress_callback();
  // The interpreter's look-up function.
  std::function<bool()> look_up();
  // The error of an action that must wait for the work to end.
  static std::unexpected<Error> refusal();

 private:
  Poll poll_;
  bool is_running_ = false;
  bool is_stopped_ = false;
  std::string description_;
  std::uint64_t percent_done_ = 0;  // 0 if unknown
};

}  // namespace orrery::gui
