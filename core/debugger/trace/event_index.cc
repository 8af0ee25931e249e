#include "trace/event_index.h"

#include <algorithm>
#include <utility>

#include "sim/branches.h"

namespace orrery::trace {

bool EventIndex::follow(const sim::Timeline& timeline, std::size_t max_steps) {
  if (!world_) {
    forget_after(timeline, 0);
  } else if (branch_ != timeline.branch()) {
    const std::size_t shared = sim::common_past(timeline, branch_, timeline.branch());
    if (shared < steps_) forget_after(timeline, shared);
  }
  branch_ = timeline.branch();
  const std::size_t length = timeline.branches()[branch_].length();
  for (; max_steps > 0 && steps_ < length; --max_steps) add_step(timeline);
  if (steps_ < length) return false;
  // The worlds are equal. Adopting the timeline's copy lets the two share memory.
  if (timeline.position() == length) world_ = timeline.world();
  return true;
}

bool EventIndex::follow_to(const sim::Timeline& timeline, std::size_t position,
                           const ProgressCallback& progress_callback) {
  constexpr std::size_t kStepsPerReport = 256;
  do {
    if (!progress_callback.lasts(steps_, position)) return false;
    follow(timeline, std::min(kStepsPerReport, position - steps_));
  } while (steps_ < position);
  return true;
}

std::size_t EventIndex::count(std::size_t position) const {
  const auto next = std::ranges::upper_bound(events_, position, {}, &TraceEvent::step);
  return static_cast<std::size_t>(next - events_.begin());
}

RequestNumber EventIndex::request_at(std::size_t step) const {
  const auto first = std::ranges::lower_bound(events_, step, {}, &TraceEvent::step);
  return first == events_.end() || first->step != step ? 0 : first->request;
}

void EventIndex::forget_after(const sim::Timeline& timeline, std::size_t position) {
  world_ = sim::Timeline(timeline).world_at(position);
  steps_ = position;
  events_.resize(count(position));
  requests_.forget_after(position, *world_);
}

void EventIndex::add_step(const sim::Timeline& timeline) {
  const sim::World before = *world_;
  TraceEvent event = replay_step(timeline, ++steps_, *world_);
  const sim::Action action = timeline.action_before(steps_);
  const narration::StepScene scene(before, action, *world_);
  const std::size_t known = requests_.all().size();
  event.request = requests_.observe(scene, steps_);
  if (event.at.no == 0 && scene.member != 0) event.at = server::member_address(scene.member);
  const bool only_begins = holds_alternative<sim::Submit>(action) && requests_.all().size() > known;
  if (!only_begins) events_.push_back(std::move(event));
  for (std::size_t i = known; i < requests_.all().size(); ++i) {
    const TracedRequest& request = requests_.all()[i];
    const std::uint32_t member = request.attempts.empty() ? 0 : request.attempts.front().member;
    events_.push_back({.step = steps_,
                       .when = request.began,
                       .kind = EventKind::Request,
                       .at = server::member_address(member),
                       .from = server::client_address(request.client),
                       .request = request.no});
  }
}

}  // namespace orrery::trace
