#include "script/scenario/wait_events.h"

#include <utility>

namespace orrery::scenario {

const std::vector<script::StepEvent>& WaitEvents::at(const sim::Timeline& timeline,
                                                     std::size_t begin, std::size_t end) {
  if (std::exchange(branch_, timeline.branch()) != timeline.branch()) at_begin_.reset();
  if (!at_begin_ || at_begin_->position() != begin) {
    if (!at_begin_ || !at_begin_->count_from(timeline, begin)) at_begin_.emplace(timeline, begin);
    at_end_.reset();
  }
  if (!at_end_ || at_end_->position() > end) at_end_ = at_begin_;
  while (at_end_->position() < end) events_ = at_end_->step(timeline);
  return events_;
}

}  // namespace orrery::scenario
