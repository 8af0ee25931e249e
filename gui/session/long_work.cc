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
  const auto go_on = [](void* work, std::uint64_t done, std::uint64_t all) {
    auto& self = *static_cast<LongWork*>(work);
    self.percent_done_ = all == 0 ? 0 : done * 100 / all;
    self.poll_(done, all);
    return !self.is_stopped_;
  };
  return {.go_on = go_on, .whose = this};
}

bool LongWork::keeps_going(void* work) {
  auto& self = *static_cast<LongWork*>(work);
  self.poll_(0, 0);
  return !self.is_stopped_;
}

tl::unexpected<Error> LongWork::refusal() {
  return fail(Errc::InvalidState, "a command is still running; Escape stops it");
}

}  // namespace orrery::gui
