#include "gui/session/long_work.h"

#include "base/text.h"

namespace orrery::gui {

void LongWork::begin(std::string description) {
  is_running_ = true;
  is_stopped_ = false;
  description_ = std::move(description);
  percent_done_ = 0;
}

void LongWork::end() {
  is_running_ = false;
  description_.clear();
}

std::string LongWork::description() const {
  if (percent_done_ == 0 || description_.empty()) return description_;
  return text("{} {} % done.", description_, percent_done_);
}

ProgressCallback LongWork::progress_callback() {
  return {[this](std::uint64_t done, std::uint64_t all) {
    percent_done_ = all == 0 ? 0 : done * 100 / all;
    poll_(done, all);
    return !is_stopped_;
  }};
}

std::function<bool()> LongWork::look_up() {
  return [this] {
    poll_(0, 0);
    return !is_stopped_;
  };
}

std::unexpected<Error> LongWork::refusal() {
  return fail(Errc::InvalidState, "a command is still running; Escape stops it");
}

}  // namespace orrery::gui
